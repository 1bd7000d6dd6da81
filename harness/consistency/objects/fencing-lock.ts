/**
 * A lock whose lease may expire at any time, with the store it protects. Each grant carries a
 * larger token. The store must refuse a token smaller than one it has accepted (Kleppmann, How to
 * do distributed locking, 2016), and may refuse any token whose lease is over, as a store does that
 * asks the lock service (Chubby's sequencers, Burrows 2006 section 2.4).
 */
import type {
  Answer,
  History,
  Impossible,
  Observed,
  Operation,
  OutcomeType,
  SequentialObject,
} from '../history.ts';
import { firstInversion } from '../impossible/inversion.ts';
import { type Sources, withoutSource } from '../impossible/sources.ts';
import { staleOrLost } from '../impossible/stale.ts';
import { contentKey, sameContent } from '../plain.ts';
import { phrase, type Value } from './value.ts';

/**
 * An operation on a fencing lock (`acquire`, `release`) or on the store that it protects (`write`,
 * `read`).
 */
export type FencingLockInput =
  | { readonly type: 'acquire'; readonly owner: string }
  | { readonly type: 'release'; readonly owner: string; readonly token: number }
  | { readonly type: 'write'; readonly token: number; readonly value: Value }
  | { readonly type: 'read' };

/**
 * acquire: the token, or `null` if the lock is held. release: whether the owner still held the lock
 * with that token. write: whether the store accepted it. read: the stored value.
 */
export type FencingLockOutput = Value;

/** The state of a fencing lock and its store. */
export interface FencingLockState {
  readonly holder: string | null;
  /** The last token granted; 0 before the first. */
  readonly granted: number;
  /** The last grant has an unknown outcome, so its token is `granted` or any larger one. */
  readonly isTokenUnknown?: boolean;
  /** The smallest token that the store still accepts. */
  readonly seen: number;
  readonly value: Value;
}

/**
 * The sequential specification of a leased lock with fencing tokens, and the store that it
 * protects. Its inputs are `{ type: 'acquire', owner }` (returns a token, or `null` if the lock is
 * held), `{ type: 'release', owner, token }` and `{ type: 'write', token, value }` (both return
 * whether they succeeded), and `{ type: 'read' }`.
 *
 * @param tokens The only tokens that may be granted. By default any larger integer may be, because
 * etcd's revisions and ZooKeeper's zxids have gaps; `apply` then lists the observed token, or the
 * next one if none was observed.
 */
export function fencingLock(
  tokens?: readonly number[],
): SequentialObject<FencingLockState, FencingLockInput, FencingLockOutput> {
  return {
    name: 'fencing-lock',
    initial: { holder: null, granted: 0, seen: 0, value: null },
    apply(state, input, observed) {
      if (input.type === 'read') return [{ state, output: state.value }];
      if (input.type === 'write') return write(state, input);
      if (input.type === 'release') return release(state, input);
      const isTokenUnknown = tokens === undefined && observed?.outcome === 'info';
      // Unknown grants in a row share one lower bound. Counting them would make the search try each
      // of their orders.
      const least = state.granted + (isTokenUnknown && state.isTokenUnknown ? 0 : 1);
      const grants = (tokens ?? [tokenOf(observed) ?? least])
        .filter((token) => token > state.granted || token === least)
        .map((token) => ({
          state: { ...state, holder: input.owner, granted: token, isTokenUnknown },
          output: token,
        }));
      // A held lock allows two results: its lease may have expired, and no client can know.
      return state.holder === null ? grants : [{ state, output: null }, ...grants];
    },
    key: ({ holder, granted, seen, value, isTokenUnknown }) =>
      contentKey([holder, granted, seen, value, ...(isTokenUnknown ? ['or larger'] : [])]),
    isRead: (input, output) =>
      input.type === 'read' || (input.type === 'acquire' && output === null),
    impossible: (history, initial) =>
      withoutSource(history, sources(initial)) ?? staleWrite(history) ?? tokenOutOfOrder(history),
    diagnose: (history, initial) =>
      supersededRelease(history) ?? staleOrLost(history, { ...sources(initial), describe }),
    describe,
  };
}

const describe = (input: FencingLockInput, output: Value | undefined, outcome: OutcomeType) =>
  phrase(words(input), { output, outcome, tells: true });

type Replies = readonly Answer<FencingLockState, FencingLockOutput>[];

const tokenOf = (observed: Observed | undefined): number | undefined =>
  Number.isSafeInteger(observed?.output) ? (observed!.output as number) : undefined;

/** The holder's release returns false if the lease had expired. The lock is free in both cases. */
function release(state: FencingLockState, input: { owner: string; token: number }): Replies {
  const { holder, granted, isTokenUnknown } = state;
  const isCurrent = isTokenUnknown ? input.token >= granted : input.token === granted;
  if (holder !== input.owner || !isCurrent) return [{ state, output: false }];
  const free = { ...state, holder: null, granted: input.token, isTokenUnknown: false };
  return [
    { state: free, output: true },
    { state: isTokenUnknown ? state : free, output: false },
  ];
}

/** A token that was refused because its lease is over is never accepted again. */
function write(
  state: FencingLockState,
  { token, value }: { token: number; value: Value },
): Replies {
  if (token < state.seen) return [{ state, output: false }];
  const wasGranted = state.isTokenUnknown ? token < state.granted : token <= state.granted;
  const holder = token === state.granted ? null : state.holder;
  return [
    { state: { ...state, seen: token, value }, output: true },
    { state: wasGranted ? { ...state, holder, seen: token + 1 } : state, output: false },
  ];
}

function words(input: FencingLockInput): unknown[] {
  if (input.type === 'acquire') return ['acquire', input.owner];
  if (input.type === 'release') return ['release', input.owner, input.token];
  return input.type === 'write' ? ['write', input.value, 'token', input.token] : ['read'];
}

type Locked = History<FencingLockInput, FencingLockOutput>;

/** The store, as a register. */
const sources = (initial: FencingLockState): Sources<FencingLockInput, FencingLockOutput> => ({
  brings: (input, output) => (input.type === 'write' && output !== false ? [input.value] : []),
  needs: (input, output) => (input.type === 'read' ? [output] : []),
  isInitial: (value) => sameContent(value, initial.value),
  verb: 'wrote',
  initially: (value) => ({ what: 'the store held it initially', value: { value } }),
});

type LockOperation = Operation<FencingLockInput, FencingLockOutput>;

function staleWrite(history: Locked): Impossible | undefined {
  const accepted = ({ input, output }: LockOperation) =>
    input.type === 'write' && output === true ? input.token : undefined;
  const found = firstInversion(history, accepted, accepted);
  if (found === undefined) return undefined;
  const { earlier, later } = found;
  const why = `the store accepted token ${later.amount} after it had accepted token ${earlier.amount}`;
  return { operation: later.index, together: [earlier.index], anomaly: 'not fenced off', why };
}

const granted = (operation: LockOperation) =>
  operation.input.type === 'acquire' ? tokenOf(operation) : undefined;

function supersededRelease(history: Locked): Impossible | undefined {
  const found = firstInversion(history, granted, ({ input, output }) =>
    input.type === 'release' && output === true ? input.token : undefined,
  );
  if (found === undefined) return undefined;
  const { earlier, later } = found;
  const why = `token ${later.amount} no longer held the lock once token ${earlier.amount} was granted`;
  return { operation: later.index, together: [earlier.index], why };
}

/** A token that was granted twice, or after a larger one. */
function tokenOutOfOrder(history: Locked): Impossible | undefined {
  const grants = new Map<number, number>();
  for (const [index, operation] of history.entries()) {
    const token = granted(operation);
    if (token === undefined) continue;
    const other = grants.get(token);
    if (other !== undefined)
      return { operation: index, together: [other], why: `token ${token} was granted twice` };
    grants.set(token, index);
  }
  const found = firstInversion(history, granted, granted);
  if (found === undefined) return undefined;
  const { earlier, later } = found;
  const why = `token ${later.amount} was granted after token ${earlier.amount}`;
  return { operation: later.index, together: [earlier.index], why };
}
