/** Options, the names of registers, and garbage collection. */
import { describe, expect, test } from 'vitest';
import { crash, createWorld, restart, timedRun } from '../../../harness/model-api.ts';
import type { Acceptor } from '../../../impl/paxos/acceptor.ts';
import {
  type PaxosOptions,
  paxos,
  type SingleDecreeOptions,
  singleDecreePaxos,
} from '../../../impl/paxos/paxos.ts';
import { mapping } from '../../../models/paxos/mapping.ts';
import { cas, get, put, registersOf } from '../../../models/paxos/moves.ts';
import { run } from '../../../models/paxos/run.ts';
import { emptyCells, format } from '../../../models/paxos/workload.ts';
import { PlainStage } from '../../stage.ts';

const acceptors = ['a1', 'a2', 'a3'];
const nodes: PaxosOptions = { acceptors, clients: ['alice'] };

describe('the options', () => {
  test.each<[string, Partial<PaxosOptions>]>([
    ['a name for two nodes', { clients: ['a1'] }],
    ['no acceptors', { acceptors: [] }],
    ['quorums that need not meet', { prepareQuorum: 2, acceptQuorum: 1 }],
    ['a quorum of more acceptors than there are', { prepareQuorum: 4 }],
    ['a quorum of zero', { prepareQuorum: 3, acceptQuorum: 0 }],
    ['half an acceptor', { acceptQuorum: 2.5 }],
    ['a register that remembers nothing', { remembered: 0 }],
    ['removals that are retried without a pause', { removalTicks: 0 }],
    ['a collection period of 0', { collectTicks: 0 }],
    ['a client that never tries', { attemptsMax: Number.NaN }],
  ])('do not take %s', (_, options) => {
    expect(() => paxos({ ...nodes, ...options })).toThrow(RangeError);
  });
});

test.each<Partial<SingleDecreeOptions>>([
  { acceptors: [] },
  { proposers: ['a1'] },
  { attemptsMax: 0 },
  { retryTicks: 0.5 },
])('single-decree Paxos refuses the options %j', (options) => {
  expect(() => singleDecreePaxos({ acceptors, proposers: ['p1'], ...options })).toThrow(RangeError);
});

test('any text may be a key or a value, and registers do not know each other', () => {
  const texts = ['', ' ', 'retry', 'constructor', '__proto__', 'Schloß\n'];
  const stage = new PlainStage(createWorld(paxos(nodes), { strict: true }), mapping);
  for (const acceptor of acceptors) stage.take(format(acceptor));
  for (const text of texts) {
    for (const call of [cas('alice', null, text, text), put('alice', text, text)])
      stage.settle().take(call);
  }
  for (const text of texts) stage.settle().take(get('alice', text));
  expect(stage.settle().outcomes()).toEqual([
    ...texts.flatMap(() => ['alice true', 'alice null']),
    ...texts.map((text) => `alice ${JSON.stringify(text)}`),
  ]);
});

test('a register that was deleted takes no memory, also where all acceptors must accept', () => {
  const stage = new PlainStage(createWorld(paxos({ ...nodes, acceptQuorum: 3 })), mapping);
  for (const acceptor of acceptors) stage.take(format(acceptor));
  for (const value of ['a', null]) stage.settle().take(put('alice', value));
  stage.settle();
  for (const acceptor of acceptors)
    expect(registersOf(stage.world.nodes.get(acceptor)?.state as Acceptor)).toBe(0);
});

test('an abandoned register is collected after one to three periods, while more are abandoned', () => {
  const times = Array.from({ length: 7 }, (_, n) => 1 + 60 * n);
  const reads = times.flatMap((at) =>
    [get('alice', `${at}`), crash('alice'), restart('alice')].map((event, n) => ({
      at: at + 2 * n,
      event,
    })),
  );
  const { steps } = timedRun(paxos(nodes), {
    events: [...acceptors.map((node) => ({ at: 0, event: format(node) })), ...reads],
    delay: ({ dest }) => (dest === 'alice' ? 'lost' : 1),
    until: 1_000,
  });
  const ofAcceptor = steps.filter(({ node }) => node === 'a1');
  for (const time of times) {
    const last = ofAcceptor.findLastIndex(({ state }) =>
      emptyCells(state as Acceptor).includes(`${time}`),
    );
    const periods = ((ofAcceptor[last + 1]?.at ?? Infinity) - time) / 200;
    expect(periods).toBeGreaterThan(1);
    expect(periods).toBeLessThan(3);
  }
});

test('reads of absent keys do not starve a distant client that writes another key', () => {
  const reads = Array.from({ length: 15 }, (_, n) => ({
    at: 1 + n,
    event: get('bob', `${n}`),
  }));
  const formats = acceptors.map((node) => ({ at: 0, event: format(node) }));
  const { world } = timedRun(paxos({ acceptors, clients: ['alice', 'bob'] }), {
    events: [...formats, { at: 1, event: put('alice', 'a') }, ...reads],
    delay: ({ source, dest }) => (source === 'alice' || dest === 'alice' ? 2 : 0),
    until: 15,
  });
  expect(world.history[0]).toMatchObject({ process: 'alice', outcome: { type: 'ok' } });
});

test('with acceptors on other machines, the operator is offered the command format', () => {
  const world = createWorld(paxos(nodes));
  const remote = { ...world.nodes.get('a3')!, up: false, state: undefined };
  const spread = { ...world, nodes: new Map(world.nodes).set('a3', remote) };
  const inputs = (time: number) =>
    run.workload?.({ ...spread, time }).filter(({ type }) => type === 'input');
  expect(run.operator?.(spread)).toEqual([]);
  expect(inputs(0)).toEqual([format('a1'), format('a2')]);
  // Later in a test drive, a disk without a format is a lost one.
  expect(inputs(1)).toEqual([]);
});
