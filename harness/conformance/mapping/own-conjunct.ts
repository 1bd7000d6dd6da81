/**
 * States a false formula at the level at which its author wrote it. The engine descends to the
 * innermost false conjunct, but `DecisionSent(rm2, "aborted")` says more than the test of set
 * membership in which that definition ends.
 */
import { callText } from '../../tla/explore/ignored-condition.ts';
import type { Falsehood, Spec, State } from '../../tla/spec.ts';
import { show } from '../../tla/values/print.ts';
import type { Value } from '../../tla/values/value.ts';
import { comparedLines, oneLine } from '../lib/text.ts';
import { placesApart, withoutCommon } from './difference.ts';

/**
 * The false conjunct as `action` itself states it, if that is the call of a definition, such as
 * `DecisionSent(rm2, "aborted")`. `falsehood.path` has the calls that lead to the innermost false
 * formula, outermost first. For a false guard, calls of other actions are skipped, because
 * "`Commit` is false" would not say which guard is meant.
 */
export function ownConjunct(spec: Spec, falsehood: Falsehood, action: string): string | undefined {
  const { path, inNext } = falsehood;
  const actionDepth = path.findIndex(({ name }) => name === action);
  if (actionDepth < 0 || inNext !== undefined) return undefined;
  const call = path
    .slice(actionDepth + 1)
    .find(({ name }) => isUpdate(falsehood) || !spec.actions.has(name));
  return call && callText(call);
}

/** Whether the conjunct says what a variable becomes. */
function isUpdate({ text, left }: Falsehood): boolean {
  return left !== undefined && /^(UNCHANGED\b|\w+'\s*=)/.test(text);
}

interface Situation {
  /** The values of the unprimed variables. */
  readonly state: State;
  /**
   * Whether the summary shows an enclosing call in place of the formula. The formula is then stated
   * before its values, except for a test of membership, of which only the state is listed.
   */
  readonly isInside: boolean;
}

/** The values that make the conjunct false, one on each line. */
export function valueLines(
  spec: Spec,
  falsehood: Falsehood,
  situation: Situation,
): readonly string[] {
  const { left, right } = falsehood;
  if (left !== undefined && right !== undefined && isUpdate(falsehood)) {
    // In `x' = e`, the left side has the code's value, and the right side has the specification's.
    return placesApart(right.value, left.value, withoutCommon).flatMap(
      ({ path, values: [bySpec, byCode] }) =>
        comparedLines(`${left.text}${path}`, [
          ['in the specification', bySpec as string],
          ['in the code', byCode as string],
        ]),
    );
  }
  // A test of membership says no more than the call does, and its set is usually the network.
  const isMembership = /\\(not)?in\b/.test(falsehood.text);
  const lines = linesOfFormula(spec, falsehood, situation);
  if (!situation.isInside || (isMembership && lines.length > 0)) return lines;
  const ofFormula = linesOfFormula(spec, falsehood, { ...situation, isInside: false });
  return [`${oneLine(falsehood.text)} is false`, ...ofFormula];
}

function linesOfFormula(spec: Spec, falsehood: Falsehood, situation: Situation): readonly string[] {
  const lines = linesOfSides(spec, falsehood, situation);
  return lines.length > 0 ? lines : linesOfNames(spec, falsehood, situation);
}

/** The value of each side of a comparison, such as `phase[rm2] = "working"`. */
function linesOfSides(
  spec: Spec,
  falsehood: Falsehood,
  { isInside }: Situation,
): readonly string[] {
  const parameters = parameterTexts(falsehood);
  const readsState = (formula: string): boolean =>
    namesIn(formula).some((name) => spec.variables.includes(name));
  return [falsehood.left, falsehood.right].flatMap((side) => {
    if (side === undefined || (isInside && !readsState(side.text))) return [];
    const written = oneLine(side.text);
    const value = show(side.value);
    // A side that is a literal would read `3 = 3`, so it is left out.
    if (written.replaceAll(' ', '') === value.replaceAll(' ', '')) return [];
    // A side that is just a parameter keeps its name, or it would read `rm2 = rm2`.
    const substituted = withValues(side.text, parameters);
    return [`${substituted === value ? written : substituted} = ${value}`];
  });
}

/** For a conjunct without a side to show: the parameters on one line, and then each variable. */
function linesOfNames(
  spec: Spec,
  falsehood: Falsehood,
  { state, isInside }: Situation,
): readonly string[] {
  const names = namesIn(falsehood.text);
  const parameters = parameterTexts(falsehood);
  const ofParameters = names
    .filter((name) => !isInside && parameters.has(name))
    .map((name) => `${name} = ${parameters.get(name)}`);
  const ofVariables = spec.variables.flatMap((name, index) =>
    names.includes(name) ? [`${name} = ${show(state[index] as Value)}`] : [],
  );
  return ofParameters.length === 0 ? ofVariables : [ofParameters.join(', '), ...ofVariables];
}

/** The printed value of each parameter and bound name that is in scope at the conjunct. */
function parameterTexts({ bindings }: Falsehood): ReadonlyMap<string, string> {
  return new Map(bindings.map(({ name, value }) => [name, show(value)]));
}

/** Matches a string, or else a name that is not the field of a record. */
const namePattern = /"[^"]*"|(?<![\w.\\])[A-Za-z_]\w*\b(?!\s*\|->)/g;

function namesIn(formula: string): readonly string[] {
  return [...new Set(formula.match(namePattern))];
}

/**
 * Puts values in place of parameters, as in `phase[rm2]` for `phase[rm]`. Compound values are left
 * out.
 */
function withValues(formula: string, parameters: ReadonlyMap<string, string>): string {
  return oneLine(formula).replace(namePattern, (name) => {
    const value = parameters.get(name);
    return value !== undefined && /^[\w"-]+$/.test(value) ? value : name;
  });
}
