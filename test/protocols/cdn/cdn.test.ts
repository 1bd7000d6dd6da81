/** Placement, the options, and the condition on histories. */
import { expect, test } from 'vitest';
import { arrive, call, loseAll, played, timer, work } from '../../../harness/model-api.ts';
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

test.each([
  ['is excused if the last one is lost', [loseAll], undefined],
  ['is required without such a fault', [], expect.stringContaining('has not acknowledged')],
])("after the model's last retransmission, an acknowledgement %s", (_, faults, problem) => {
  const setup = { ...replayed, settings: { ...replayed.settings, pops: [['e1']] } };
  const run = played(createWorld(finite(setup)), [
    call('alice', bareRequest('PURGE', replayed.uris[0]!)),
    work('alice', 'e1'),
    ...arrive('Request e1 shield'),
    loseAll,
    timer('alice', 'timeout'),
    ...Array.from({ length: retriesMax }, () => timer('shield', 'retry e1')),
    ...faults,
  ]);
  if (typeof run === 'string') throw new Error(run);
  expect(settled(run.world, run)).toEqual(problem);
});
