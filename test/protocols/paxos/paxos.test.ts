/** Options and the names of registers are untrusted input. */
import { describe, expect, test } from 'vitest';
import { createWorld } from '../../../harness/simulation/start.ts';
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
import { format } from '../../../models/paxos/workload.ts';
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

  test('take quorums of any sizes that meet', () => {
    expect(() => paxos({ ...nodes, prepareQuorum: 3, acceptQuorum: 1 })).not.toThrow();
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
