/**
 * The wound-wait lock table alone, used as a sharded store uses it, for an exhaustive comparison
 * with WoundWait.tla. The caller learns of grants and wounds only from the results of `acquire` and
 * `release`, so those are compared too.
 */
import {
  defineMapping,
  type Event,
  orStutter,
  type Program,
  type RefineScopeDefinition,
  type World,
} from 'lockstep/model';
import { withEntry, without } from '../../impl/lib/collections/sorted-map.ts';
import type { Tx } from '../../impl/lib/transactions/names.ts';
import {
  type Lock,
  type LockRequest,
  type Locks,
  noLocks,
  only,
} from '../../impl/two-phase-locking/locks.ts';
import {
  acquire,
  type Granted,
  prepare,
  release,
} from '../../impl/two-phase-locking/wound-wait.ts';
import { mapOf } from '../lib/collections.ts';
import { lockOn, missingLocks } from './mapping.ts';

interface Transaction {
  readonly status: 'running' | 'wounded' | 'prepared';
  readonly timestamp: number;
}

interface Caller {
  readonly locks: Locks;
  readonly transactions: ReadonlyMap<Tx, Transaction>;
  readonly waiting: ReadonlyMap<Tx, LockRequest>;
}

type Input =
  | { readonly type: 'Begin' | 'Prepare' | 'Commit' | 'Abort' | 'Expire'; readonly tx: Tx }
  | { readonly type: 'Acquire'; readonly tx: Tx; readonly mode: Lock['mode'] };

const node = 'table';
const key = 'x';
const txs = ['a', 'b'];
/** Enough to reach every step of the specification. */
const timestampMax = 3;

const nextTimestamp = ({ transactions }: Caller): number =>
  1 + Math.max(0, ...[...transactions.values()].map(({ timestamp }) => timestamp));

function withStatus(caller: Caller, tx: Tx, status: Transaction['status']): Caller {
  const timestamp = caller.transactions.get(tx)?.timestamp ?? nextTimestamp(caller);
  return { ...caller, transactions: withEntry(caller.transactions, tx, { status, timestamp }) };
}

function afterGrants(caller: Caller, { locks, granted }: Granted, ended: readonly Tx[]): Caller {
  const done = [...ended, ...granted.map(({ tx }) => tx)];
  return {
    ...caller,
    locks,
    waiting: done.reduce((left, tx) => without(left, tx), caller.waiting),
  };
}

function requested(caller: Caller, request: LockRequest): Caller {
  const { timestamp } = caller.transactions.get(request.tx) as Transaction;
  const result = acquire(caller.locks, request, timestamp);
  const waiting = withEntry(caller.waiting, request.tx, request);
  const after = afterGrants({ ...caller, waiting }, result, result.wounded);
  const younger = txs.filter((tx) => (caller.transactions.get(tx)?.timestamp ?? 0) > timestamp);
  if (`${result.spared}` !== `${after.waiting.has(request.tx) ? younger : []}`)
    throw new Error('`spared` is not the younger transactions that the request waits for');
  return result.wounded.reduce((state, tx) => withStatus(state, tx, 'wounded'), after);
}

function decide(caller: Caller, input: Input): Caller | undefined {
  const { tx } = input;
  if (input.type === 'Begin') return withStatus(caller, tx, 'running');
  if (input.type === 'Acquire')
    return requested(caller, { tx, mode: input.mode, range: only(key) });
  if (input.type === 'Prepare') {
    const locks = prepare(caller.locks, tx);
    return locks && withStatus({ ...caller, locks }, tx, 'prepared');
  }
  const transactions = without(caller.transactions, tx);
  return afterGrants({ ...caller, transactions }, release(caller.locks, tx), [tx]);
}

const program: Program<Caller, never, never, never, Input> = {
  start: () => ({
    state: { locks: noLocks, transactions: new Map(), waiting: new Map() },
    effects: [],
  }),
  receive: () => undefined,
  input(caller, input) {
    const state = decide(caller, input);
    return state && { state, effects: [] };
  },
};

const callerIn = ({ nodes }: World) => nodes.get(node)?.state as Caller;

function inputsOf(caller: Caller, tx: Tx): readonly Input[] {
  const of = (...types: Exclude<Input['type'], 'Acquire'>[]) => types.map((type) => ({ type, tx }));
  const status = caller.transactions.get(tx)?.status;
  if (status === undefined) return nextTimestamp(caller) <= timestampMax ? of('Begin') : [];
  if (status === 'wounded') return of('Begin');
  if (status === 'prepared') return of('Commit', 'Abort');
  if (caller.waiting.has(tx)) return of('Prepare', 'Abort');
  const requests = (['read', 'write'] as const).map(
    (mode): Input => ({ type: 'Acquire', tx, mode }),
  );
  return [...requests, ...of('Prepare', 'Commit', 'Abort', 'Expire')];
}

const mapping = defineMapping({
  module: 'WoundWait',
  strict: true,
  abstraction(world) {
    const { locks, transactions, waiting } = callerIn(world);
    const locked = (mode: Lock['mode']) =>
      mapOf(txs, (tx) => new Set(lockOn(locks, tx, key) === mode ? [key] : []));
    return {
      status: mapOf(txs, (tx) => transactions.get(tx)?.status ?? 'idle'),
      ages: [...transactions]
        .sort(([, one], [, other]) => one.timestamp - other.timestamp)
        .map(([tx]) => tx),
      shared: locked('read'),
      exclusive: locked('write'),
      waiting: new Set([...waiting.values()].map((request) => missingLocks(locks, request, [key]))),
    };
  },
  actions: {
    input({ event }) {
      const input = event.input as Input;
      // The transaction may hold the lock already.
      return input.type === 'Acquire'
        ? orStutter([input.type, input.tx, input.mode, new Set([key])])
        : [input.type, input.tx];
    },
  },
});

export const lockTableScope: RefineScopeDefinition = {
  config: 'MCWoundWaitRefinePrepared.cfg',
  mapping,
  protocol: { name: 'lock table', nodes: [node], clients: [], program: () => program },
  options: { network: 'set' },
  workload: (world) =>
    txs
      .flatMap((tx) => inputsOf(callerIn(world), tx))
      .map((input): Event => ({ type: 'input', node, input })),
  faults: [],
  crashesMax: 0,
  worldsMax: 10_000,
};
