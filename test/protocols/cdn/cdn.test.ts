/** Placement, the options, and the condition on histories. */
import { expect, test } from 'vitest';
import {
  arrive,
  call,
  type Event,
  type FinishedRun,
  lose,
  loseAll,
  type Move,
  played,
  reboot,
  restart,
  timer,
} from '../../../harness/model-api.ts';
import { apply } from '../../../harness/simulation/apply.ts';
import { openOperations } from '../../../harness/simulation/history.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { RecordedOperation, World } from '../../../harness/simulation/world.ts';
import { cdn } from '../../../impl/cdn/cdn.ts';
import { placement } from '../../../impl/cdn/client.ts';
import { purgeBarrier } from '../../../models/cdn/condition.ts';
import { bareRequest, getRequest, putRequest } from '../../../models/cdn/pages.ts';
import { finite, replayed, retriesMax } from '../../../models/cdn/scopes.ts';
import { settled } from '../../../models/cdn/workload.ts';

const layout = { origin: 'origin', shield: 'shield', clients: ['alice', 'bob'] };
const uris = Array.from({ length: 900 }, (_, index) => `/page/${index}`);

test('a PoP spreads the URIs over its edges, and the loss of an edge moves only its own', () => {
  const all = placement({ ...layout, pops: [['e1', 'e2', 'e3'], ['far']] });
  const fewer = placement({ ...layout, pops: [['e1', 'e2'], ['far']] });
  for (const edge of ['e1', 'e2', 'e3'])
    expect(uris.filter((uri) => all('alice', uri)[0] === edge).length).toBeGreaterThan(200);
  for (const uri of uris) {
    expect(fewer('alice', uri)).toEqual(all('alice', uri).filter((edge) => edge !== 'e3'));
    expect([all('alice', uri)[3], all('bob', uri)[0]]).toEqual(['far', 'far']);
  }
});

test.each([
  [{ pops: [] }, /pops/],
  [{ pops: [['e1'], []] }, /pops/],
  [{ pops: [['alice']] }, /distinct/],
  [{ pops: [['e1']], logMax: 0 }, /logMax/],
  [{ pops: [['e1']], probeTicks: 40_000 }, /probeTicks/],
])('the options %j are refused', (options, cause) => {
  expect(() => cdn({ ...layout, ...options })).toThrow(cause);
});

type Turn = readonly [client: string, action: 'read' | 'write' | 'purge'];

/** Each call ends before the next one begins. */
function play(turns: readonly Turn[]): World {
  return turns.reduce(
    (world, [node, action], at) => {
      const operation = {
        read: getRequest('/x', 'en'),
        write: putRequest('/x', `v${at}`, 'lasting'),
        purge: bareRequest('PURGE', '/x'),
      }[action];
      const called = apply(world, { type: 'call', node, operation }) as World;
      return settle(called, { until: (now) => openOperations(now).length === 0 }).world;
    },
    createWorld(finite(replayed)),
  );
}

const judge = (world: World) => purgeBarrier.judge({ world, steps: [] });

test('the condition notices an old page after a purge', () => {
  const world = play([
    ['alice', 'read'],
    ['bob', 'write'],
    ['bob', 'purge'],
    ['alice', 'read'],
  ]);
  const [first, , , last] = world.history as RecordedOperation[];
  const history = world.history.with(3, {
    ...first,
    invoke: last?.invoke,
    return: last?.return,
  } as RecordedOperation);
  expect(judge({ ...world, history })).toMatchObject({ broken: 'NoServeAfterPurgeAck' });
});

/** The step crashes its node after this many effects, and the node restarts. */
const interrupted =
  (type: string, crashAfter: number): Move =>
  ({ network }) => {
    const message = network.inFlight.findLast((each) => each.type === type)!;
    return [{ type: 'deliver', message, crashAfter }, restart(message.dest)];
  };

const purge = (client: string): Event => call(client, bareRequest('PURGE', replayed.uris[0]!));
/** The client times out at both edges. */
const giveUp = (client: string): Event[] => [timer(client, 'timeout'), timer(client, 'timeout')];
const retry = timer('shield', 'retry e1');

/** The edge e1 misses a purge and all retransmissions but the last. Then the moves follow. */
function lastRetryRun(moves: readonly (Move | Event)[]): FinishedRun {
  const run = played(createWorld(finite(replayed)), [
    purge('alice'),
    ...arrive('Request alice e1', 'Request e1 shield', 'Purge shield e2', 'PurgeAck e2 shield'),
    ...Array.from({ length: retriesMax - 1 }, () => retry),
    ...giveUp('alice'),
    loseAll,
    retry,
    ...moves,
  ]);
  if (typeof run === 'string') throw new Error(run);
  return run;
}

function afterLastRetry(moves: readonly (Move | Event)[]): string | undefined {
  const run = lastRetryRun(moves);
  return settled(run.world, run);
}

type Case = [name: string, moves: readonly (Move | Event)[]];

test.each<Case>([
  ['its loss', lose('Purge shield e1')],
  ['the loss of the answer', [...arrive('Purge shield e1'), ...lose('PurgeAck e1 shield')]],
  ['a crash of the edge before it answers', [interrupted('Purge', 0)]],
])("after the model's last retransmission, %s excuses the edge", (_, moves) => {
  expect(afterLastRetry(moves)).toBeUndefined();
});

test.each<Case>([
  ['a run without faults', []],
  ['a crash of the origin', reboot('origin')],
  ['a crash of another edge', reboot('e2')],
  ['a crash of the edge that loses no message', reboot('e1')],
  ['a crash of the edge after it has answered', [interrupted('Purge', 1)]],
  ['the loss of a probe', [timer('shield', 'probe'), ...lose('Probe shield e1')]],
  [
    "the loss of another edge's purge",
    [
      purge('bob'),
      ...arrive('Request bob e2', 'Request e2 shield'),
      ...lose('Purge shield e2'),
      ...giveUp('bob'),
    ],
  ],
])("after the model's last retransmission, %s does not excuse the edge", (_, moves) => {
  expect(afterLastRetry(moves)).toContain('e1 has not acknowledged');
});

test.each<[string, string | undefined]>([
  ['e1', undefined],
  ['e2', expect.stringContaining('e1 has not acknowledged')],
])('a purge for %s that is lost on a detour counts for its final destination', (to, problem) => {
  const dest = to === 'e1' ? 'e2' : 'e1';
  const run = lastRetryRun(lose('Purge shield e1'));
  const drop = run.steps.at(-1)!;
  const { message } = drop.event as Extract<Event, { type: 'drop' }>;
  const detoured = { ...message, dest, detour: { from: 'shield', to } };
  const steps = run.steps.with(-1, { ...drop, event: { type: 'drop', message: detoured } });
  expect(settled(run.world, { ...run, steps })).toEqual(problem);
});
