/**
 * The phases of a migration. Each is safe because of the one before it: the log starts before the
 * first row is copied, the rows are verified before the cutover, and the cutover waits until the
 * old store has closed and the new one has its whole log.
 */

/** The old store, and the new one. */
export type Side = 'x' | 'y';

export type PhaseName =
  | 'off'
  | 'copy'
  | 'verify'
  | 'ready'
  | 'cutover'
  | 'reverse'
  | 'rollback'
  | 'done';

export interface Phase {
  /** Each phase has a larger number than the one before, also when the operator goes back. */
  readonly number: number;
  readonly name: PhaseName;
  /** The attempt: the number of the latest phase `copy`. */
  readonly copy: number;
  /** Set in `copy` and `verify` if this attempt verifies by comparing fingerprints. */
  readonly compares?: true;
}

interface PhaseRules {
  /** Absent: both are closed. */
  readonly serves?: Side;
  /** The store that applies the other's log. Absent: there is no log. */
  readonly follows?: Side;
  readonly copiesRows?: true;
  readonly onward?: PhaseName;
  readonly backward?: PhaseName;
}

const rules: { readonly [Name in PhaseName]: PhaseRules } = {
  off: { serves: 'x', onward: 'copy' },
  copy: { serves: 'x', follows: 'y', copiesRows: true, onward: 'verify', backward: 'off' },
  verify: { serves: 'x', follows: 'y', copiesRows: true, onward: 'ready', backward: 'off' },
  ready: { serves: 'x', follows: 'y', onward: 'cutover', backward: 'off' },
  cutover: { follows: 'y', onward: 'reverse', backward: 'ready' },
  reverse: { serves: 'y', follows: 'x', onward: 'done', backward: 'rollback' },
  rollback: { follows: 'x', onward: 'ready', backward: 'reverse' },
  done: { serves: 'y' },
};

export function firstPhase(name: 'off' | 'ready'): Phase {
  return { number: 1, name, copy: 1 };
}

export function rulesOf({ name }: Phase): PhaseRules {
  return rules[name];
}

export function phaseAfter({ number, copy }: Phase, name: PhaseName, compares: boolean): Phase {
  const next = number + 1;
  const phase = { number: next, name, copy: name === 'copy' ? next : copy };
  return compares && rules[name].copiesRows ? { ...phase, compares } : phase;
}

/** Whether neither store serves in the phase. */
export function isClosed(phase: Phase): boolean {
  return rulesOf(phase).serves === undefined;
}
