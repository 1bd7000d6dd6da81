/** Invalid options and arbitrary keys, other quorum sizes, and late copies of deleted values. */
import { describe, expect, test } from 'vitest';
import { arrive, timer } from '../../../harness/conformance/moves.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { NodeWorld } from '../../../harness/simulation/world.ts';
import { dynamoStore } from '../../../impl/dynamo-store/dynamo-store.ts';
import type { Replica } from '../../../impl/dynamo-store/replica.ts';
import { mapping } from '../../../models/dynamo-store/mapping.ts';
import { get, put } from '../../../models/dynamo-store/workload.ts';
import { PlainStage } from '../../stage.ts';

const nodes = { replicas: ['n1', 'n2', 'n3'], spares: ['spare'], clients: ['alice'] };
const strong = { strong: true };

describe('the options', () => {
  test('give each node a name of its own, and replicas none that every object has', () => {
    expect(() => dynamoStore({ ...nodes, spares: ['alice'] })).toThrow(RangeError);
    expect(() => dynamoStore({ ...nodes, replicas: ['n1', 'constructor'] })).toThrow(RangeError);
  });

  test.each([0, 1.5, 4, Number.NaN])('do not take a quorum of %s among three', (quorum) => {
    expect(() => dynamoStore({ ...nodes, readQuorum: quorum })).toThrow(RangeError);
  });

  test('do not take quorums that need not overlap', () => {
    expect(() => dynamoStore({ ...nodes, readQuorum: 1, writeQuorum: 2 })).toThrow(RangeError);
    expect(() => dynamoStore({ ...nodes, readQuorum: 1, writeQuorum: 3 })).not.toThrow();
  });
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

describe('if all three replicas must have a write', () => {
  const three = { replicas: nodes.replicas, clients: nodes.clients, readQuorum: 1, writeQuorum: 3 };
  const stageWith = (spares: readonly string[]) =>
    new PlainStage(createWorld(dynamoStore({ ...three, spares }), { strict: true }), mapping);

  test('a replica and its hint count once', () => {
    const stage = stageWith(['s1', 's2']);
    const play = (...words: readonly string[]) => {
      for (const move of arrive(...words)) for (const event of move(stage.world)) stage.take(event);
    };
    stage.take(put('alice', 'new'));
    play('Read alice n1', 'Known n1 alice', 'Write alice n1', 'Written n1 alice');
    stage.take(timer('alice', 'retry'));
    play('Hint alice s1', 'Hinted s1 alice');
    // The other hint goes to the other spare node: two copies on one node would count as one.
    stage.take(timer('alice', 'retry'));
    const hints = stage.world.network.inFlight.filter(({ type }) => type === 'Hint');
    expect(new Set(hints.map(({ dest }) => dest))).toEqual(new Set(['s2']));
    play('Store alice n2', 'Stored n2 alice');
    expect(stage.outcomes()).toEqual(['alice waits']);
    play('Hint alice s2', 'Hinted s2 alice');
    expect(stage.outcomes()).toEqual(['alice null']);
  });

  test('a strong read that one replica has answered waits for the other two', () => {
    const stage = stageWith([]);
    stage.take(get('alice', strong));
    expect(stage.settle().outcomes()).toEqual(['alice {"values":[],"context":{}}']);
  });
});

test('if one replica is enough for a write, the one that makes the version ends it, and the others still get it', () => {
  const quorums = { readQuorum: 3, writeQuorum: 1 };
  const stage = new PlainStage(createWorld(dynamoStore({ ...nodes, ...quorums })), mapping);
  stage.take(put('alice', 'new'));
  for (const move of arrive(
    'Read alice n1',
    'Known n1 alice',
    'Write alice n1',
    'Written n1 alice',
  ))
    for (const event of move(stage.world)) stage.take(event);
  expect(stage.outcomes()).toEqual(['alice null']);
  const stores = stage.world.network.inFlight.filter(({ type }) => type === 'Store');
  expect(stores.map(({ dest }) => dest)).toEqual(['n2', 'n3']);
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
