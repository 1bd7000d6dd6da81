/** The store on a ring: placement, fallback nodes, and data that was written with another ring. */
import { expect, test } from 'vitest';
import { arrive, timer } from '../../../harness/conformance/model/moves.ts';
import { nodeNames } from '../../../harness/conformance/model/node-names.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { dynamoStore } from '../../../impl/dynamo-store/dynamo-store.ts';
import { preferenceOf } from '../../../models/dynamo-store/layout.ts';
import { mapping } from '../../../models/dynamo-store/mapping.ts';
import { entryRecords } from '../../../models/dynamo-store/operations.ts';
import { unsettled } from '../../../models/dynamo-store/siblings.ts';
import { put } from '../../../models/dynamo-store/workload.ts';
import { PlainStage } from '../../stage.ts';

const ring = {
  replicas: nodeNames('n', 6),
  replicationFactor: 3,
  virtualNodes: 16,
  clients: ['alice'],
};
type Options = Partial<Parameters<typeof dynamoStore>[0]>;

function stageOf(options: Options = {}): PlainStage {
  return new PlainStage(createWorld(dynamoStore({ ...ring, ...options })), mapping);
}

function play(stage: PlainStage, ...words: readonly string[]): void {
  for (const move of arrive(...words)) for (const event of move(stage.world)) stage.take(event);
}

test('every node has some keys, and each key is on the three nodes of its preference list', () => {
  const stage = stageOf();
  for (const key of nodeNames('key', 12)) {
    stage.take(put('alice', key, { key }));
    stage.settle();
  }
  expect(unsettled(stage.world)).toBeUndefined();
  const counts = ring.replicas.map((node) => entryRecords(stage.world, node).length);
  expect(counts.reduce((sum, count) => sum + count)).toBe(3 * 12);
  expect(Math.min(...counts)).toBeGreaterThan(0);
});

/** Only the first replica of x answers. Returns the preference list. */
function writeAtFirst(stage: PlainStage): readonly string[] {
  const nodes = preferenceOf(ring, 'x');
  stage.take(put('alice', 'new'));
  const [first] = nodes;
  play(stage, `Read alice ${first}`, `Known ${first} alice`);
  play(stage, `Write alice ${first}`, `Written ${first} alice`);
  return nodes;
}

test('a fallback node with hints for two replicas counts once', () => {
  const stage = stageOf({ readQuorum: 1, writeQuorum: 3 });
  const second = writeAtFirst(stage)[4];
  stage.take(timer('alice', 'retry'));
  stage.take(timer('alice', 'retry'));
  const exchange = [`Hint alice ${second}`, `Hinted ${second} alice`];
  play(stage, ...exchange, ...exchange);
  expect(stage.outcomes()).toEqual(['alice waits']);
});

test('a node refuses to start with the data of another ring', () => {
  const startWith = (written: Options, now: Options) => () => {
    const stage = stageOf(written);
    stage.take(put('alice', 'new'));
    const [node = ''] = preferenceOf(ring, 'x');
    const records = stage.settle().world.nodes.get(node)?.records as never[];
    return dynamoStore({ ...ring, ...now })
      .program(node)
      .start(node, records, new Map());
  };
  const noRing = { replicationFactor: 6 };
  expect(startWith({}, {})).not.toThrow();
  expect(startWith({}, { replicationFactor: 2 })).toThrow(/other replicas/);
  expect(startWith({}, noRing)).toThrow(/other replicas/);
  expect(startWith(noRing, {})).toThrow(/other replicas/);
});

test("a put cannot carry the context of another range's key", () => {
  const [own = '', , , other = ''] = preferenceOf(ring, 'x');
  const problemOf = (node: string) =>
    dynamoStore(ring).validateOperation?.(
      put('alice', 'v', { context: { [node]: 1 } }).operation,
      'alice',
    );
  expect(problemOf(own)).toBeUndefined();
  expect(problemOf(other)).toMatch(/its own key/);
});
