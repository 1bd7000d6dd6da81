/** Invalid options, arbitrary keys, and late copies of deleted values. */

import { expect, test } from 'vitest';
import { loseAll, timer, work } from '../../../harness/model-api.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { NodeWorld } from '../../../harness/simulation/world.ts';
import { dynamoStore } from '../../../impl/dynamo-store/dynamo-store.ts';
import type { Replica } from '../../../impl/dynamo-store/replica.ts';
import { entriesIn } from '../../../models/dynamo-store/layout.ts';
import { mapping } from '../../../models/dynamo-store/mapping.ts';
import { get, put } from '../../../models/dynamo-store/workload.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { PlainStage } from '../../stage.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const nodes = { replicas: ['n1', 'n2', 'n3'], spares: ['spare'], clients: ['alice'] };
const strong = { strong: true };

test('invalid options are refused', () => {
  expectRefusedOptions<Partial<Parameters<typeof dynamoStore>[0]>>(
    (options) => dynamoStore({ ...nodes, ...options }),
    [
      [{ spares: ['alice'] }, 'a name of its own'],
      [{ replicas: ['n1', 'constructor'] }, 'a member of all objects'],
      [{ readQuorum: 1.5 }, 'readQuorum'],
      [{ readQuorum: 4 }, 'readQuorum'],
      [{ readQuorum: 1, writeQuorum: 2 }, 'must be more than 3 (replicationFactor)'],
      [{ replicationFactor: 1 }, 'replicationFactor'],
      [{ replicationFactor: 4 }, 'replicationFactor'],
      [{ virtualNodes: 0 }, 'virtualNodes'],
      [{ pageMax: 0 }, 'pageMax'],
      [{ smallLeafMax: -1 }, 'smallLeafMax'],
    ],
    [{ replicas: ['n1'] }, { replicationFactor: 2, virtualNodes: 1, pageMax: 1, smallLeafMax: 0 }],
  );
});

test('a replica loads a key that is not a string, as versions without validation stored', () => {
  const record = { type: 'entry', key: 7, entry: { versions: [], context: { n2: 2 } } };
  const { state } = dynamoStore(nodes)
    .program('n1')
    .start('n1', [record] as never[], new Map());
  expect(entriesIn(state as Replica)).toEqual([[7, record.entry]]);
});

function stageOf(): PlainStage {
  return new PlainStage(createWorld(dynamoStore(nodes), { strict: true }), mapping);
}

test('any text may be a key or a value, and keys do not know each other', () => {
  const keys = ['', ' ', 'constructor', '__proto__', 'valueOf', '10', 'Schloß\n', '\ud83d'];
  const stage = stageOf();
  const play = (event: Event) => {
    stage.take(event);
    stage.settle();
  };
  for (const key of keys) play(put('alice', `${key}!`, { key, ...strong }));
  for (const key of keys) play(get('alice', { key }));
  const found = stage.world.history.slice(keys.length).map(({ outcome }) => outcome);
  expect(found).toEqual(
    keys.map((key) => ({
      type: 'ok',
      output: expect.objectContaining({ values: [`${key}!`] }),
    })),
  );
});

test('a copy of a deleted value arrives after tombstone collection, and is ignored', () => {
  const stage = stageOf();
  stage.take(put('alice', 'old', strong));
  // All messages in flight arrive, except Alice's to n3. A copy of that one arrives last.
  const late = () =>
    stage.world.network.inFlight.find(({ type, dest }) => type === 'Store' && dest === 'n3');
  while (late() === undefined) {
    const [message] = stage.world.network.inFlight;
    stage.take({ type: 'deliver', message: message as NonNullable<typeof message> });
  }
  const message = late() as NonNullable<ReturnType<typeof late>>;
  stage.settle();
  stage.take(put('alice', null, strong));
  stage.settle();
  const before = stage.world.nodes.get('n3') as NodeWorld;
  const { entries } = (before.state as Replica).tree;
  expect([...entries.values()].every(({ size }) => size === 0)).toBe(true);
  const copy = { ...stage.world.network, inFlight: [message] };
  stage.world = { ...stage.world, network: copy };
  stage.take({ type: 'deliver', message });
  expect(stage.world.nodes.get('n3')).toEqual(before);
});

test('anti-entropy reaches each peer while writes go on', () => {
  const round = (value: string) => [
    put('alice', value),
    work('alice', 'n1', 'n2', 'n3'),
    timer('n3', 'compare'),
    loseAll,
  ];
  const { steps } = playedOrThrow(createWorld(dynamoStore(nodes)), ['a', 'b'].flatMap(round));
  const asked = steps
    .flatMap(({ event, effects }) => (event.type === 'timer' ? effects : []))
    .flatMap((effect) => (effect.kind === 'send' ? effect.message.dest : []));
  expect(asked.toSorted()).toEqual(['n1', 'n2']);
});
