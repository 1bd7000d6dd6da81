/**
 * Progress and cost on slow links and under steady load, in situations that the soaks do not draw.
 */

import { expect, test } from 'vitest';
import {
  call,
  crash,
  type Event,
  input,
  reboot,
  restart,
  timedRun,
} from '../../harness/model-api.ts';
import type { TimedOptions } from '../../harness/simulation/timed-run.ts';
import { broadcastGroup } from '../../impl/broadcast/broadcast.ts';
import { crdts } from '../../impl/crdts/crdts.ts';
import { failureDetector } from '../../impl/failure-detector/failure-detector.ts';
import type { Detector } from '../../impl/failure-detector/membership.ts';
import { leaderLease } from '../../impl/leader-lease/leader-lease.ts';
import { outboxInbox } from '../../impl/outbox-inbox/outbox-inbox.ts';
import { paxosCommit } from '../../impl/paxos-commit/paxos-commit.ts';
import type { Envelope, Protocol } from '../../impl/protocol.ts';
import { readConsistency } from '../../impl/read-consistency/read-consistency.ts';
import { writeAheadLog } from '../../impl/write-ahead-log/write-ahead-log.ts';
import { smallRaft } from '../../models/read-consistency/scopes.ts';

type Script = readonly TimedOptions['events'][];
const at = (tick: number, ...events: Event[]) => events.map((event) => ({ at: tick, event }));
const every = (ticks: number, count: number, event: Event) =>
  Array.from({ length: count }, (_, n) => ({ at: ticks * (n + 1), event }));
const touches = ({ source, dest }: Envelope, node: string) => source === node || dest === node;
const far = (node: string, ticks: number) => (one: Envelope) => (touches(one, node) ? ticks : 0);

function run(protocol: Protocol, script: Script, until: number, delay?: TimedOptions['delay']) {
  const result = timedRun(protocol, { events: script.flat(), until, ...(delay && { delay }) });
  const latencies = result.operations.map(({ began, ended = Infinity }) => ended - began);
  const last = result.operations.at(-1)?.outcome;
  return {
    ...result,
    latencies,
    last,
    state: (node: string) => result.world.nodes.get(node)?.state,
  };
}

test('broadcast: a busy sender does not keep a lost message of another from being repaired', () => {
  const say = (node: string) => call(node, { type: 'broadcast', value: 'v' });
  const group = broadcastGroup({ nodes: [...'abc'], window: 1 });
  const delay = (one: Envelope, now: number) =>
    now === 0 && one.dest === 'b' ? 'lost' : far('b', 7)(one);
  const { state } = run(group, [at(0, say('c')), every(1, 45, say('a'))], 45, delay);
  expect(state('b')).toHaveProperty('delivered.2', 1);
});

test('crdts: a whole state does not end the use of deltas, and a stale edit fails', () => {
  const nodes = [...'abc'];
  const insert = (node: string, after = '') =>
    call(node, { type: 'update', object: 'l', update: { type: 'insert', after, elem: 'x' } });
  const begin = at(0, ...nodes.map((node) => input(node, { type: 'begin', incarnation: 1 })));
  const script = [
    begin,
    ...nodes.map((node) => every(1, 40, insert(node))),
    at(40, insert('a', 'gone')),
  ];
  const { steps, last } = run(crdts({ l: 'Rga' }, nodes), script, 40);
  const types = steps.flatMap(({ event }) => (event.type === 'deliver' ? event.message.type : []));
  const deltas = types.slice(-36).filter((type) => type === 'Delta');
  expect([deltas.length > 18, last?.type]).toEqual([true, 'fail']);
});

test('failure-detector: a returning node kills no member, and the only seed rejoins', () => {
  const group = failureDetector({ nodes: [...'abc'], seeds: ['a'], doubtMax: 0 });
  const delay = (one: Envelope, now: number) =>
    touches(one, 'c') && now > 99 && now < 500 ? 'lost' : 1;
  const script = [at(700, call('a', { type: 'leave' })), at(750, ...reboot('a'))];
  const { steps, state } = run(group, script, 850, delay);
  const status = (one: unknown, node: string) => (one as Detector)?.members.get(node)?.status;
  const seen = steps.map(
    (step) => step.node !== 'c' && status(step.state, step.node === 'a' ? 'b' : 'a'),
  );
  expect([seen.includes('dead'), status(state('b'), 'a')]).toEqual([false, 'alive']);
});

test('leader-lease: a slow grant costs no lease, and a late timer does not delay the next', () => {
  const lease = leaderLease({ store: 's', storage: 't', clients: ['a'] });
  const { state } = run(lease, [at(0, call('a', { type: 'acquire', lock: 'l' }))], 75, () => 6);
  const step = lease
    .program('a')
    .timeout?.(state('a') as never, 'beat l', { monotonic: 86, wall: 0 });
  expect(step?.effects).toContainEqual({ kind: 'setTimer', timer: 'beat l', ticks: 6 });
});

test('outbox-inbox: slow links stop neither cursor nor order, and clients queue for a lock', () => {
  const nodes = { shop: 's', broker: 'q', warehouse: 'w', relays: ['r'], clients: [...'ab'] };
  const script = nodes.clients.map((node) =>
    every(5, 12, call(node, { type: 'change', order: 'o', value: '' })),
  );
  const pushed = run(outboxInbox({ ...nodes, batch: 99 }), script, 60, far('q', 6));
  expect(pushed.state('s')).not.toHaveProperty('done', 0);
  const pulled = run(
    outboxInbox({ ...nodes, batch: 9, delivery: 'pull' }),
    script,
    200,
    far('w', 21),
  );
  expect(pulled.world.nodes.get('w')?.records.length).toBeGreaterThan(1);
});

test('paxos-commit: a ballot ends on slow links, and soon after a long outage', () => {
  const roles = { participants: ['p'], acceptors: [...'ab'], leaders: [...'lm'], client: 'k' };
  const begin = at(0, crash('p'), call('k', { type: 'commit' }));
  expect.soft(run(paxosCommit(roles), [begin], 600, () => 35).last?.type).toBe('ok');
  const outage = [begin, at(0, crash('b')), at(900, crash('l'), restart('b'))];
  expect(run(paxosCommit(roles), outage, 1_050).last?.type).toBe('ok');
});

test.each(['strong', 'bounded'])(
  'read-consistency: %s reads avoid a dead replica, beyond the bound',
  (level) => {
    const store = readConsistency({
      replicas: [...'rst'],
      clients: ['a'],
      boundTicks: 2,
      raft: smallRaft,
    });
    const read = call('a', { type: 'read', keys: [], level });
    const script = [at(0, crash(level === 'strong' ? 'r' : 's')), every(120, 2, read)];
    const { latencies } = run(store, script, 290, () => 2);
    expect(latencies[1]).toBeLessThan(40);
  },
);

test('write-ahead-log: a hot page does not fill the log, and a full log spares an embedded transaction', () => {
  const store = writeAheadLog({ pages: [...'pq'], clients: ['a'], segments: 1, segmentFrames: 24 });
  const write = call('a', { type: 'write', values: { p: 'v' } });
  expect(Math.max(...run(store, [every(10, 30, write)], 310).latencies)).toBeLessThan(10);
  const update = (tx: string) => input('store', { type: 'update', tx, page: 'q', value: 'e' });
  const { state } = run(store, [at(9, update('e1')), every(10, 11, write)], 150);
  expect(state('store')).toHaveProperty('st', new Map([['e1', 'active']]));
  expect(() => run(store, [at(9, update(`${'e'.repeat(500)}1`))], 9)).toThrow('not enabled');
});
