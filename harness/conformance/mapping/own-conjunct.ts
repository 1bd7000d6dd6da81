/**
 * States a false formula at the level at which its author wrote it. The engine descends to the
 * innermost false conjunct, but `DecisionSent(rm2, "aborted")` says more than the test of set
 * membership in which that definition ends.
 */
import type { Falsehood, Spec, State } from '../../tla/spec.ts';
import { show } from '../../tla/values/print.ts';
import type { Value } from '../../tla/values/value.ts';
import { comparedLines, cut, oneLine } from '../lib/text.ts';
import { placesApart, withoutCommon } from './difference.ts';

/** Longer arguments are cut. */
const valueMax = 30;

/**
 * The conjunct of `action` that is false, if it is the call of a definition:
 * `DecisionSent(rm2, "aborted")`. If a guard is false, the actions that `action` is composed of are
 * looked into.
 */
export function ownConjunct(spec: Spec, falsehood: Falsehood, action: string): string | undefined {
  const { path, inNext } = falsehood;
  const actionDepth = path.findIndex(({ name }) => name === action);
  if (actionDepth < 0 || inNext !== undefined) return undefined;
  const call = path
    .slice(actionDepth + 1)
    .find(({ name }) => isUpdate(falsehood) || !spec.actions.has(name));
  if (call === undefined) return undefined;
  const args = (call.args ?? []).map((text) => cut(oneLine(text), valueMax));
  return args.length === 0 ? call.name : `${call.name}(${args.join(', ')})`;
}

/** Whether the conjunct says what a variable becomes. */
function isUpdate({ text, left }: Falsehood): boolean {
  return left !== undefined && /^(UNCHANGED\b|\w+'\s*=)/.test(text);
}

/**
 * The values that make the conjunct false, one on each line. `state` gives the unprimed variables.
 * With `isInside`, the conjunct itself is not shown, so only what it reads from the state is
 * listed.
 */
export function valueLines(
  spec: Spec,
  falsehood: Falsehood,
  { state, isInside }: { readonly state: State; readonly isInside: boolean },
): readonly string[] {
  const { text, left, right, bindings } = falsehood;
  if (left !== undefined && right !== undefined && isUpdate(falsehood)) {
    return placesApart(right.value, left.value, withoutCommon).flatMap(
      ({ path, values: [wanted, got] }) =>
        comparedLines(`${left.text}${path}`, [
          ['in the specification', wanted as string],
          ['in the code', got as string],
        ]),
    );
  }
  const bound = new Map(bindings.map(({ name, value }) => [name, show(value)]));
  const sides = [left, right].filter((side) => side !== undefined);
  const reads = (formula: string): boolean =>
    namesIn(formula).some((name) => spec.variables.includes(name));
  // A side that is a literal would read `3 = 3`, so it is left out.
  const ofSides = sides
    .filter((side) => !isInside || reads(side.text))
    .map((side) => [withValues(side.text, bound), show(side.value), side.text] as const)
    .filter(([, value, written]) => value !== oneLine(written))
    .map(([name, value, written]) => `${name === value ? oneLine(written) : name} = ${value}`);
  if (ofSides.length > 0) return ofSides;
  // No side has a value to show, so the parameters and variables of the conjunct are listed.
  const names = namesIn(text);
  const parameters = names.filter((name) => !isInside && bound.has(name));
  return [
    ...(parameters.length === 0
      ? []
      : [parameters.map((name) => `${name} = ${bound.get(name)}`).join(', ')]),
    ...spec.variables.flatMap((name, i) =>
      names.includes(name) ? [`${name} = ${show(state[i] as Value)}`] : [],
    ),
  ];
}

/** Matches a string, or else a name that is not the field of a record. */
const namePattern = /"[^"]*"|(?<![\w.\\])[A-Za-z_]\w*\b(?!\s*\|->)/g;

function namesIn(formula: string): readonly string[] {
  return [...new Set(formula.match(namePattern))];
}

/** `phase[rm2]` for `phase[rm]`. A name with a compound value stays. */
function withValues(formula: string, bound: ReadonlyMap<string, string>): string {
  return oneLine(formula).replace(namePattern, (name) => {
    const value = bound.get(name);
    return value !== undefined && /^[\w"-]+$/.test(value) ? value : name;
  });
}
