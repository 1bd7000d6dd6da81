/**
 * A second state machine on Raft: a bank, whose state is not the map that its snapshots are. It
 * runs in the simulator with crashes and lost, late and reordered messages, and a separately
 * written sequential object checks linearizability.
 */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { toHistory } from '../../../harness/conformance/run/operations.ts';
import type { SequentialObject } from '../../../harness/consistency/history.ts';
import { checkLinearizable } from '../../../harness/consistency/linearizability/linearizability.ts';
import { type TimedEvent, type TimedRun, timedRun } from '../../../harness/simulation/timed-run.ts';
import { withEntry } from '../../../impl/lib/collections/sorted-map.ts';
import { murmur3 } from '../../../impl/lib/hash/murmur3.ts';
import { finite, json, list, oneOf, variants } from '../../../impl/lib/validation/shape.ts';
import type { Message } from '../../../impl/raft/message.ts';
import type { Node } from '../../../impl/raft/node/node-state.ts';
import {
  jsonSnapshot,
  type RaftOptions,
  replicatedStateMachine,
  type SnapshotCodec,
  type StateMachine,
} from '../../../impl/raft/raft.ts';
import { cases } from '../../effort.ts';

const accounts = ['ann', 'bob', 'eve'];
type Operation =
  | { readonly type: 'balances' }
  | {
      readonly type: 'pay';
      readonly from: string;
      readonly to: readonly string[];
      readonly each: number;
    };

interface Bank {
  readonly balances: ReadonlyMap<string, number>;
  readonly payments: number;
}

/** An account may be overdrawn by 5. Amounts are multiples of 0.25, so sums are exact. */
const bank: StateMachine<Bank, Operation, unknown> = {
  name: 'bank',
  initial: { balances: new Map(accounts.map((name) => [name, 2])), payments: 0 },
  operations: variants<Operation>({
    balances: {},
    pay: { from: oneOf(accounts), to: list(oneOf(accounts)), each: finite },
  }),
  isRead: ({ type }) => type === 'balances',
  read: ({ balances }) => [...balances.values()],
  apply(state, operation) {
    const { from, to, each } = operation as Extract<Operation, { type: 'pay' }>;
    const add = (all: Bank['balances'], name: string, amount: number) =>
      withEntry(all, name, (all.get(name) ?? 0) + amount);
    const debited = add(state.balances, from, -each * to.length);
    if ((debited.get(from) ?? 0) < -5) return { state, output: 'refused' };
    const balances = to.reduce((all, name) => add(all, name, each), debited);
    const payments = state.payments + 1;
    return { state: { balances, payments }, output: [payments, balances.get(from)] };
  },
  snapshot: {
    encode: ({ balances, payments }) =>
      new Map<string, unknown>([['payments', { count: payments }], ...balances]),
    decode: (store) => ({
      balances: new Map(accounts.map((name) => [name, store.get(name)])),
      payments: store.get('payments').count,
    }),
  },
};

/** The state is the number of payments, and then the balances. */
const sequentialBank: SequentialObject<readonly number[], Operation, unknown> = {
  name: 'bank',
  initial: [0, 2, 2, 2],
  key: (state) => state.join(),
  describe: (operation) => JSON.stringify(operation),
  apply(state, operation) {
    const [count = 0, ...before] = state;
    if (operation.type === 'balances') return [{ state, output: before }];
    const { to, each } = operation;
    const payer = accounts.indexOf(operation.from);
    if ((before[payer] ?? 0) - each * to.length < -5) return [{ state, output: 'refused' }];
    const after = before.map((balance, at) => {
      const shares = to.filter((name) => name === accounts[at]).length;
      return balance + each * (shares - (at === payer ? to.length : 0));
    });
    return [{ state: [count + 1, ...after], output: [count + 1, after[payer]] }];
  },
};

const account = fc.constantFrom(...accounts);
const operation = fc.oneof(
  { weight: 1, arbitrary: fc.constant({ type: 'balances' }) },
  {
    weight: 3,
    arbitrary: fc.record(
      {
        type: fc.constant('pay'),
        from: account,
        to: fc.array(account, { minLength: 1, maxLength: 2 }),
        each: fc.constantFrom(0.25, 1, 3.5),
      },
      { noNullPrototype: true },
    ),
  },
);

const servers = ['s1', 's2', 's3'];
const cluster: RaftOptions = {
  servers,
  clients: Array.from({ length: 40 }, (_, index) => `c${index}`),
  segmentFrames: 16,
  frameBytes: 256,
  snapshotEntries: 4,
  keptEntries: 1,
  heartbeatTicks: 6,
};

/** A timed run ends only the syncs that begin within it, so each server restarts. */
const boot = (node: string): TimedEvent[] => [
  { at: 0, event: { type: 'crash', node } },
  { at: 0, event: { type: 'restart', node } },
];

/** Each server is down once, and then all three are. One message in twenty is lost. */
function run(machine: typeof bank, seed: number, sizes: Partial<RaftOptions> = {}): TimedRun {
  const operations = fc.sample(operation, { seed, numRuns: 60 });
  const outage = (node: string, at: number, ticks: number): TimedEvent[] => [
    { at: at + (seed % 7), event: { type: 'crash', node } },
    { at: at + ticks, event: { type: 'restart', node } },
  ];
  const events: TimedEvent[] = [
    ...servers.flatMap(boot),
    ...operations.map((operation, index) => ({
      at: 40 + 20 * Math.floor(index / 2),
      event: { type: 'call', operation } as const,
    })),
    ...servers.flatMap((node, index) => outage(node, 80 + 150 * index, 110)),
    ...servers.flatMap((node) => outage(node, 540, 15)),
  ];
  let sent = 0;
  const delay = () => {
    const chance = murmur3(`${sent++}`, seed) % 60;
    return chance < 3 ? 'lost' : 1 + (chance % 3);
  };
  const link = () => ({ order: 'any', lossy: true, duplicating: false }) as const;
  const protocol = replicatedStateMachine(machine, { ...cluster, ...sizes });
  return timedRun(protocol, { events, until: 850, delay, link });
}

const verdictOf = ({ world }: TimedRun) =>
  checkLinearizable(toHistory(world.history), sequentialBank);

test.each([
  ['in the control file', {}],
  ['in snapshot files', { pieceBytes: 24 }],
])('a bank with its snapshots %s is linearizable under crashes', (_, sizes) => {
  const runs = Array.from({ length: cases(3, 1) }, (_, seed) => run(bank, seed + 1, sizes));
  for (const one of runs) {
    expect(verdictOf(one)).toMatchObject({ verdict: 'ok' });
    expect(one.operations.filter(({ outcome }) => outcome?.type === 'ok').length).toBeGreaterThan(
      45,
    );
  }
  const steps = runs.flatMap((one) => one.steps);
  const restarted = steps.flatMap(({ event, state }) =>
    event.type === 'restart' ? [state as Node] : [],
  );
  expect(restarted.some(({ server }) => server.machine.store.payments > 0)).toBe(true);
  expect(restarted.some(({ saved }) => saved !== null)).toBe('pieceBytes' in sizes);
  const delivered = steps.flatMap(({ event }) =>
    event.type === 'deliver' ? [event.message as Message] : [],
  );
  expect(delivered.map(({ type }) => type)).toContain('InstallSnapshotResponse');
});

test('a snapshot codec that loses a field gives a history that is not linearizable', () => {
  const decode: SnapshotCodec<Bank>['decode'] = (store) => ({
    ...bank.snapshot.decode(store),
    payments: 0,
  });
  const broken = { ...bank, snapshot: { ...bank.snapshot, decode } };
  expect(verdictOf(run(broken, 1))).toMatchObject({ verdict: 'violation' });
});

test('a state that is one JSON value, here null at times, survives a restart from a snapshot', () => {
  const swap: StateMachine<unknown, unknown, unknown> = {
    name: 'swap',
    initial: 'first',
    operations: json(),
    isRead: () => false,
    read: (state) => state,
    apply: (state, next) => ({ state: next, output: state }),
    snapshot: jsonSnapshot(),
  };
  const values = [null, -1.5, null, { nested: [-1] }, null, 'last'];
  const events = values.flatMap((operation, index): TimedEvent[] => [
    { at: 100 * index + 50, event: { type: 'call', operation } },
    { at: 100 * index + 90, event: { type: 'crash', node: 's1' } },
    { at: 100 * index + 91, event: { type: 'restart', node: 's1' } },
  ]);
  const protocol = replicatedStateMachine(swap, {
    ...cluster,
    servers: ['s1'],
    snapshotEntries: 1,
  });
  const { operations } = timedRun(protocol, { events: [...boot('s1'), ...events], until: 600 });
  const outputs = ['first', ...values.slice(0, -1)].map((output) => ({ type: 'ok', output }));
  expect(operations.map(({ outcome }) => outcome)).toEqual(outputs);
});

test('an operation is refused at the client if it has another shape, or cannot be logged', () => {
  const refusal = (operation: unknown) =>
    replicatedStateMachine(bank, cluster).validateOperation?.(operation, 'c0');
  const pay = (count: number) => ({
    type: 'pay',
    from: 'ann',
    to: Array(count).fill('bob'),
    each: -0.5,
  });
  expect(refusal(pay(3))).toBe(undefined);
  expect(refusal({ ...pay(3), from: 'joe' })).toContain('pay.from');
  expect(refusal(pay(2_000))).toMatch(/larger than the \d+ bytes that fit into the log/);
});
