/** The caveats on the verdict of a check that follow from its configuration and mode. */
import { remarksOnAssignments } from './assignments/assignments.ts';
import { isRandom } from './compile/purity.ts';
import { initialOnlyWarning } from './config/ignored.ts';
import type { StateTable } from './explore/state-table.ts';
import { remarksOnJava } from './java-overrides.ts';
import type { CheckOutcome } from './outcomes.ts';
import { findAlgorithm } from './pluscal/algorithm.ts';
import type { Specification } from './specification.ts';
import { refuseMerged } from './temporal/merging.ts';

interface Search {
  readonly mode: string;
  readonly verdict: CheckOutcome['verdict'];
  /** Whether a second search has tried the state predicates under PROPERTY in all states. */
  readonly isStrict: boolean;
}

/** The remarks for every verdict, including runs that were refused or had only assumptions. */
export function remarksOn(
  spec: Specification,
  { mode, verdict, isStrict }: Search,
): readonly string[] {
  const initialOnly = isStrict ? [] : (spec.likelyInvariants ?? []).map(initialOnlyWarning);
  const remarks = [
    ...spec.remarks,
    ...initialOnly.map(({ message, hint }) => `${message}: ${hint}`),
    ...(verdict === 'ok' ? [] : (spec.remarksOnCounterexamples ?? [])),
    ...remarksOnAssignments(spec),
    ...remarksOnJava(spec),
  ];
  if (mode === 'simulate' && spec.possible.length > 0)
    remarks.push('_POSSIBLE is not checked in simulation mode');
  if (mode !== 'simulate' && [spec.init, spec.next].some((expr) => expr && isRandom(expr)))
    remarks.push('of the random values, only those drawn with this seed were explored');
  return remarks;
}

export function remarksOnMerging(
  spec: Specification,
  table: StateTable,
  unsound = false,
): readonly string[] {
  const remarks: string[] = [];
  if (spec.symmetry !== undefined && !table.isReduced)
    remarks.push(
      `SYMMETRY ${spec.symmetry.name} is not used: TLC ignores a set of permutations that is written as an enumeration or has only one element`,
    );
  if (table.hasMerged && unsound && refuseMerged(spec) !== undefined)
    remarks.push('unsound: temporal properties were checked on merged states');
  return remarks;
}

/** Without fairness a behaviour may stop anywhere, which violates most liveness properties. */
export function remarksOnStuttering(
  spec: Specification,
  { trace, loop }: Pick<CheckOutcome, 'trace' | 'loop'>,
): readonly string[] {
  if (spec.fairness.length > 0 || loop !== trace.length - 1) return [];
  const isPlusCal = [...spec.texts.values()].some((text) => findAlgorithm(text) !== undefined);
  const remedy = isPlusCal
    ? 'write `fair process` or `--fair algorithm`'
    : 'check a SPECIFICATION with fairness, such as Init /\\ [][Next]_vars /\\ WF_vars(Next)';
  return [
    `the counterexample stops and stutters forever, which is allowed without fairness; if the system must keep running, ${remedy}`,
  ];
}

/**
 * What a search that passed has left unchecked. The commands print these remarks, and a caller of
 * `check` has the same facts in the outcome's fields.
 */
export function remarksOnPassing(
  spec: Specification,
  outcome: CheckOutcome,
  offersCoverage = false,
): readonly string[] {
  if (outcome.verdict !== 'ok' || spec.init === undefined) return [];
  const remarks: string[] = [];
  // The user did not write PlusCal's `Terminating`.
  const names = outcome.neverTaken?.filter((name) => name !== 'Terminating') ?? [];
  const advice = offersCoverage ? '; --coverage shows which guards are never true' : '';
  if (names.length > 0 && outcome.coverage === undefined)
    remarks.push(`no step of the search takes ${names.join(', ')}${advice}`);
  if (checksNoProperty(spec)) remarks.push('no invariant and no property was checked');
  return remarks;
}

export function checksNoProperty({ properties, postconditions, possible }: Specification): boolean {
  return properties.length + postconditions.length + possible.length === 0;
}
