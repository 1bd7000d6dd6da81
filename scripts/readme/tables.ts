/** The generated tables of the manual, in Markdown. They omit times, which depend on the machine. */
import { guaranteesOf } from '../../harness/conformance/analysis/guarantees.ts';
import type { Model, RefineScope } from '../../harness/conformance/model.ts';
import type { ProtocolResult } from '../../harness/conformance/verify-result.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import { plural } from '../command/output.ts';
import { protocolCells } from '../verify/protocol-table.ts';

type Listed = Pick<Model, 'name' | 'topic' | 'book'>;

/** A protocol's result, with the model that produced it. */
export interface Verified {
  readonly model: Model;
  readonly result: ProtocolResult;
}

/** Sorted by the first section in `book`, then by name. Models without a section come last. */
export function inBookOrder<T extends Listed>(models: readonly T[]): readonly T[] {
  const { compare } = new Intl.Collator('en', { numeric: true });
  const section = ({ book }: Listed): string => book?.[0] ?? 'none';
  return models.toSorted(
    (one, other) => compare(section(one), section(other)) || compare(one.name, other.name),
  );
}

/** One row for each protocol, with its guarantee. Throws CommandError for a protocol that has none. */
export function protocolList(
  models: readonly Listed[],
  guarantees: ReadonlyMap<string, string>,
): string {
  const rows = models.map(({ name, book }) => {
    const guarantee = guarantees.get(name);
    if (guarantee === undefined) {
      const hint = 'Add one line for it to scripts/readme/guarantees.ts.';
      throw new CommandError(exitCodes.noInput, `${name} has no guarantee`, hint);
    }
    return [book?.[0] ?? '', `[${name}](../specs/${name})`, guarantee];
  });
  return markdownTable(['section', 'protocol', 'guarantee'], ['---', '---', '---'], rows);
}

/** The consistency that each model checks, and the lasting faults of its soak. */
export function guaranteesTable(models: readonly Model[]): string {
  const rows = models.map((model) => {
    const { consistency, availableDuring, recoversFrom } = guaranteesOf(model);
    const cells = [consistency, availableDuring, recoversFrom].map(
      (items) => items.join('; ').replaceAll('*', '\\*') || 'none',
    );
    return [`[${model.name}](../specs/${model.name})`, ...cells];
  });
  const head = ['protocol', 'client histories are', 'available during', 'recovers from'];
  return markdownTable(head, ['---', '---', '---', '---'], rows);
}

/** The counts of check, replay and mutants. */
export function countsTable(protocols: readonly Verified[]): string {
  const counts = ['states', 'depth', 'properties', 'histories', 'events', 'effective faults'];
  const figures = [...counts, 'operations', 'mutants killed'];
  const rows = protocols.map(({ result }) => {
    const [, states, depth, properties, histories, events, faults, operations, , , mutants] =
      protocolCells(result);
    const cells = [states, depth, properties, histories, events, faults, operations, mutants];
    return [`[${result.name}](../specs/${result.name})`, ...cells, result.verdict];
  });
  const alignments = ['---', ...figures.map(() => '---:'), '---'];
  return markdownTable(['protocol', ...figures, 'verdict'], alignments, rows);
}

/** Both ratios of refine, beside the scopes that were explored. `pathOf` gives the link to a configuration. */
export function refinementTable(
  protocols: readonly Verified[],
  pathOf: (protocol: string, config: string) => string,
): string {
  const rows = protocols.map(({ model, result }) => {
    const [, , , , , , , , steps, edges] = protocolCells(result);
    const explored = new Set((result.refine.scopes ?? [result.refine]).map(({ config }) => config));
    const scopes = [model.refine, ...(model.refineAlso ?? [])]
      .filter(({ config }) => explored.has(config))
      .map((scope) => `[${describeScope(scope)}](${pathOf(model.name, scope.config)})`);
    return [result.name, steps, edges, scopes.join('; ')];
  });
  const head = ['protocol', 'code steps allowed', 'spec edges covered', 'scopes'];
  return markdownTable(head, ['---', '---:', '---:', '---'], rows);
}

/** `3 nodes, 1 crash`. */
function describeScope({ protocol, faults, crashesMax }: RefineScope): string {
  const mayCrash = faults.some((fault) => /^crash|^disk loss|^torn write/.test(fault));
  const crashes = mayCrash && crashesMax > 0 ? plural(crashesMax, 'crash', 'crashes') : 'no crash';
  return `${plural(protocol.nodes.length, 'node')}, ${crashes}`;
}

type Row = readonly (string | undefined)[];

function markdownTable(head: Row, alignments: Row, rows: readonly Row[]): string {
  return [head, alignments, ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** Replaces the text between the markers of the named table. Throws CommandError if `file` lacks them. */
export function withTable(text: string, name: string, markdown: string, file: string): string {
  const [begin, end] = [`<!-- ${name}: npm run readme -->`, `<!-- /${name} -->`];
  const from = text.indexOf(begin);
  const to = text.indexOf(end, from);
  if (from < 0 || to < 0) {
    throw new CommandError(exitCodes.noInput, `${file} has no ${begin} ... ${end}`);
  }
  return `${text.slice(0, from + begin.length)}\n\n${markdown}\n\n${text.slice(to)}`;
}
