/**
 * Mutual exclusion without leases: a lock stays held until its holder releases it. A lock that can
 * expire violates this specification; check it against fencing-lock.ts.
 */
import type { Answer, History, Impossible, SequentialObject } from '../history.ts';
import { phrase } from './value.ts';

export type LockInput =
  /** Not re-entrant: the holder's second acquire fails. A blocking acquire always returns true. */
  | { readonly type: 'acquire'; readonly owner: string }
  /** Fails unless `owner` holds the lock. */
  | { readonly type: 'release'; readonly owner: string };

/** Whether the operation succeeded. */
export type LockOutput = boolean;

/**
 * The sequential specification of a non-re-entrant lock without leases. Its inputs are
 * `{ type: 'acquire', owner }` and `{ type: 'release', owner }`; each returns whether it succeeded.
 * The state is the holder, or `null` if the lock is free.
 */
export const lock: SequentialObject<string | null, LockInput, LockOutput> = {
  name: 'lock',
  initial: null,
  apply: (holder, input) => [answer(holder, input)],
  key: (holder) => (holder === null ? 'free' : `held by ${holder}`),
  isRead: (_, output) => !output,
  impossible: (history, initial) => releasedByAnother(history, initial) ?? heldByAnother(history),
  describe: (input, output, outcome) =>
    phrase([input.type, input.owner], { output, outcome, tells: true }),
};

function answer(holder: string | null, input: LockInput): Answer<string | null, boolean> {
  const expected = input.type === 'acquire' ? null : input.owner;
  if (holder !== expected) return { state: holder, output: false };
  return { state: input.type === 'acquire' ? input.owner : null, output: true };
}

/** Finds a release by an owner that cannot have held the lock. */
function releasedByAnother(
  history: History<LockInput, LockOutput>,
  initial: string | null,
): Impossible | undefined {
  const since = new Map<string, number>();
  for (const { input, output, outcome, invoke } of history)
    if (input.type === 'acquire' && outcome !== 'fail' && output !== false)
      since.set(input.owner, Math.min(since.get(input.owner) ?? Infinity, invoke));
  const wrong = history.findIndex(
    ({ input, output, outcome, return: returned }) =>
      input.type === 'release' &&
      outcome === 'ok' &&
      output === true &&
      input.owner !== initial &&
      (since.get(input.owner) ?? Infinity) > returned,
  );
  if (wrong === -1) return undefined;
  const { owner } = history[wrong]!.input;
  const why = `${owner} had not acquired the lock, and only its holder can release it`;
  return { operation: wrong, why, initially: { what: `${owner} held it initially`, value: owner } };
}

/** Finds a grant made while another owner certainly held the lock. */
function heldByAnother(history: History<LockInput, LockOutput>): Impossible | undefined {
  const releases = new Map<string, { invoke: number; return: number }[]>();
  const grants: number[] = [];
  for (const [index, { input, output, outcome, invoke, return: returned }] of history.entries()) {
    if (outcome === 'fail' || output === false) continue;
    if (input.type === 'acquire' && outcome === 'ok') grants.push(index);
    if (input.type !== 'release') continue;
    const own = releases.get(input.owner) ?? [];
    own.push({ invoke, return: returned });
    releases.set(input.owner, own);
  }
  const firstRelease = new Map<number, number>();
  for (const own of releases.values()) own.sort((a, b) => b.return - a.return);
  // Go through the grants backwards, so that each release is examined once.
  const earliest = new Map<string, { at: number; invoke: number }>();
  const at = (index: number) => history[index]!;
  for (const grant of grants.toSorted((a, b) => at(b).invoke - at(a).invoke)) {
    const { owner } = at(grant).input;
    const own = releases.get(owner) ?? [];
    const seen = earliest.get(owner) ?? { at: 0, invoke: Infinity };
    for (; seen.at < own.length && own[seen.at]!.return >= at(grant).invoke; seen.at++)
      seen.invoke = Math.min(seen.invoke, own[seen.at]!.invoke);
    earliest.set(owner, seen);
    firstRelease.set(grant, seen.invoke);
  }
  const byReturn = grants.toSorted((a, b) => at(a).return - at(b).return);
  let returned = 0;
  let longest = -1;
  for (const grant of grants.toSorted((a, b) => at(a).invoke - at(b).invoke)) {
    for (; at(byReturn[returned]!).return < at(grant).invoke; returned++) {
      const one = byReturn[returned]!;
      if (longest === -1 || firstRelease.get(one)! > firstRelease.get(longest)!) longest = one;
    }
    if (longest === -1 || firstRelease.get(longest)! <= at(grant).return) continue;
    const why = `${at(longest).input.owner} held the lock, and had not begun to release it`;
    return { operation: grant, together: [longest], why };
  }
  return undefined;
}
