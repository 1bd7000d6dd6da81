/** The text report of what is not checked. */
import type { UncheckedResult, Unobserved } from '../../harness/conformance/api.ts';
import { printable } from '../../harness/printable.ts';
import { colors, duration, fraction, inLines, plural } from '../command/output.ts';

/** `margin`: the indentation that the caller adds. */
export function uncheckedLines(result: UncheckedResult, margin: number): readonly string[] {
  const { runs, roles, messages, timers, fixedNodes, modules, branches, soakBounds = [] } = result;
  const listed = (title: string, items: readonly string[]): readonly string[] =>
    items.length === 0
      ? []
      : inLines([`${title}:`, ...items.map(printable)], margin + 2).map((line, i) =>
          i === 0 ? line : `  ${line}`,
        );
  const some = (title: string, { names, of }: Unobserved) =>
    listed(`${title} (${fraction(names.length, of)})`, names);
  const lines = [
    ...roles.flatMap(({ nodes, fields }) =>
      some(`fields of ${printable(nodes.join(', '))}`, fields),
    ),
    ...some('message types', messages),
    ...some('timers', timers),
    ...some('modules that are only model-checked', modules),
    ...(fixedNodes === undefined ? [] : [`the number of nodes is always ${fixedNodes}`]),
    ...roles.flatMap(({ nodes, fixed }) =>
      listed(
        `never varies in ${printable(nodes.join(', '))}`,
        Object.entries(fixed).map(([path, value]) => `${path}=${value}`),
      ),
    ),
    ...listed('soak bounds not stated', soakBounds),
    ...branchLines(branches),
  ];
  const head = `not checked, as seen in ${plural(runs, 'run')}  ${duration(result.seconds)}`;
  return [head, ...(lines.length === 0 ? ['nothing was found'] : lines)];
}

function branchLines(coverage: UncheckedResult['branches']): readonly string[] {
  if (coverage === undefined || coverage.missed.length === 0) return [];
  const { missed, branches } = coverage;
  return [
    `branches never taken in replay, scenarios or soak (${fraction(missed.length, branches)}):`,
    ...missed.map(({ at, text }) => colors.dim(printable(`  ${at.file}:${at.line}  ${text}`))),
  ];
}
