/**
 * Mutual exclusion without leases: a lock stays held until its holder releases it. A lock that can
 * expire violates this specification; check it against fencing-lock.ts.
 */
import type { Answer, History, Impossible, Operation, SequentialObject } from '../history.ts';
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
  const at = (index: number) => history[index]!;
  const grants = [...history.keys()].filter((index) => {
    const { input, output, outcome } = at(index);
    return input.type === 'acquire' && outcome === 'ok' && output !== false;
  });
  const heldUntil = earliestReleases(history, grants);
  const byReturn = grants.toSorted((a, b) => at(a).return - at(b).return);
  let returned = 0;
  // Of the grants that returned before the current grant began, this one is held longest.
  let longest = -1;
  for (const grant of grants.toSorted((a, b) => at(a).invoke - at(b).invoke)) {
    for (; at(byReturn[returned]!).return < at(grant).invoke; returned++) {
      const earlier = byReturn[returned]!;
      if (longest === -1 || heldUntil.get(earlier)! > heldUntil.get(longest)!) longest = earlier;
    }
    if (longest === -1 || heldUntil.get(longest)! <= at(grant).return) continue;
    const why = `${at(longest).input.owner} held the lock, and had not begun to release it`;
    return { operation: grant, together: [longest], why };
  }
  return undefined;
}

/**
 * For each grant, the earliest invocation of a release that may have ended it, or `Infinity`. Such
 * a release is by the same owner, and had not returned when the acquire began.
 */
function earliestReleases(
  history: History<LockInput, LockOutput>,
  grants: readonly number[],
): Map<number, number> {
  const releasesByOwner = possibleReleases(history);
  const byGrant = new Map<number, number>();
  // Go through the grants backwards, so that each release is examined once.
  const cursors = new Map<string, { next: number; earliest: number }>();
  for (const grant of grants.toSorted((a, b) => history[b]!.invoke - history[a]!.invoke)) {
    const { input, invoke } = history[grant]!;
    const releases = releasesByOwner.get(input.owner) ?? [];
    const cursor = cursors.get(input.owner) ?? { next: 0, earliest: Infinity };
    for (; cursor.next < releases.length && releases[cursor.next]!.return >= invoke; cursor.next++)
      cursor.earliest = Math.min(cursor.earliest, releases[cursor.next]!.invoke);
    cursors.set(input.owner, cursor);
    byGrant.set(grant, cursor.earliest);
  }
  return byGrant;
}

/** The releases of each owner that may have taken effect, from the last to return to the first. */
function possibleReleases(history: History<LockInput, LockOutput>): Map<string, Operation[]> {
  const byOwner = new Map<string, Operation[]>();
  for (const operation of history) {
    const { input, output, outcome } = operation;
    if (input.type !== 'release' || outcome === 'fail' || output === false) continue;
    const releases = byOwner.get(input.owner) ?? [];
    releases.push(operation);
    byOwner.set(input.owner, releases);
  }
  for (const releases of byOwner.values()) releases.sort((a, b) => b.return - a.return);
  return byOwner;
}
