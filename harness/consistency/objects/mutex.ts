/**
 * A lock without an owner, like Knossos' mutex: any process may release it. See lock.ts for a lock
 * with an owner.
 */
import type { Answer, History, Impossible, SequentialObject } from '../history.ts';
import { lastInvoked, Sums } from '../impossible/sums.ts';
import { phrase } from './value.ts';

export interface MutexInput {
  readonly type: 'acquire' | 'release';
}

/** Whether the operation succeeded. */
export type MutexOutput = boolean;

/**
 * The sequential specification of a lock that any process may release. Its inputs are
 * `{ type: 'acquire' }` and `{ type: 'release' }`; each returns whether it succeeded. The state is
 * whether the lock is held.
 */
export const mutex: SequentialObject<boolean, MutexInput, MutexOutput> = {
  name: 'mutex',
  initial: false,
  apply: (isHeld, { type }) => [answer(isHeld, type)],
  key: (isHeld) => (isHeld ? 'held' : 'free'),
  isRead: (_, output) => !output,
  diagnose: unbalanced,
  describe: (input, output, outcome) => phrase([input.type], { output, outcome, tells: true }),
};

function answer(isHeld: boolean, type: MutexInput['type']): Answer<boolean, boolean> {
  const next = type === 'acquire';
  return isHeld === next ? { state: isHeld, output: false } : { state: next, output: true };
}

/**
 * Acquires and releases alternate, so their counts up to an operation show whether the mutex can
 * have been free or held.
 */
function unbalanced(
  history: History<MutexInput, MutexOutput>,
  isHeld: boolean,
): Impossible | undefined {
  const effective = history.map((one) =>
    one.output === false ? { ...one, outcome: 'fail' as const } : one,
  );
  const holders = new Sums(effective, ({ type }) => (type === 'acquire' ? 1 : -1));
  for (const [operation, { input, outcome, invoke }] of effective.entries()) {
    if (outcome !== 'ok') continue;
    const { least, most } = holders.around(operation);
    const isAcquire = input.type === 'acquire';
    if (isAcquire ? Number(isHeld) + least <= 0 : Number(isHeld) + most >= 1) continue;
    const last = lastInvoked(
      effective,
      (one) => one.input.type === input.type && one.return < invoke,
    );
    const why = isAcquire
      ? 'the mutex was held, and too few releases had begun to free it'
      : 'the mutex was free, as every acquire that had begun was released';
    return { operation, why, others: last === undefined ? [] : [last] };
  }
  return undefined;
}
