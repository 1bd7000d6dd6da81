/** What a model declares and no run reaches makes the verdict `vacuous`, and is named. */
import { rmSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { fuzz } from '../../../harness/conformance/checks/fuzz.ts';
import { FuzzTally } from '../../../harness/conformance/fuzz/tally.ts';
import type { Model } from '../../../harness/conformance/model/model.ts';
import { notCheckedRemark } from '../../../harness/conformance/result/accounts.ts';
import {
  clusterInvariant,
  createWorld,
  loadFor,
  nodeInvariant,
  replayModel,
  verify,
  within,
} from '../../../harness/lockstep.ts';
import { OwnFolder } from '../../cli/own-folder.ts';
import { tallyWith, writeProject } from './false-requirements.ts';
import type { Server } from './tally.ts';
import { tallyMapping } from './tally-model.ts';

const [project, own] = [writeProject(), new OwnFolder()];
afterAll(() => {
  rmSync(project.specs, { recursive: true });
  own.remove();
});

const never = () => false;

const searches = {
  replay: (model: Model) => replayModel(model, project, { histories: 40 }),
  async fuzz(model: Model) {
    const tally = new FuzzTally();
    tally.add(await fuzz(model, await loadFor(project, 'Tally.cfg'), { seed: 1, events: 4000 }), 0);
    return tally.result(model, 1);
  },
};

describe.each(Object.entries(searches))('%s', (_, search) => {
  const initial = createWorld(tallyWith({}).replay.protocol, {});
  test.each<[string, Parameters<typeof tallyWith>[0]]>([
    ["'idle' applied to no state", { invariants: [nodeInvariant('idle', never, never)] }],
    ['never decided', { timed: [within('idle', { pending: never, ticks: 1 })] }],
    ["'bit rot' was never injected", { replay: { faults: ['bit rot'] } }],
    ["'crash' was never injected", { replay: { faults: ['crash'], crashesMax: 0 } }],
    ['with c1 of `survives` down', { replay: { survives: [['c1']] } }],
    ['`compaction` was never checked', { compaction: { normalise: never, why: 'a test' } }],
    [
      'only stuttering',
      { mapping: { ...tallyMapping, abstraction: () => tallyMapping.abstraction(initial) } },
    ],
  ])('is vacuous: %s', async (text, changes) => {
    const { verdict, shortfalls } = await search(tallyWith(changes));
    expect([verdict, shortfalls]).toEqual(['vacuous', [expect.stringContaining(text)]]);
  });

  test('only remarks on a usual fault that cannot apply', async () => {
    const result = await search(tallyWith({ replay: { crashesMax: 0 } }));
    expect(result.shortfalls).toEqual([]);
    expect(notCheckedRemark(result)).toContain('crash; crash in the middle of a step)');
  });

  test('checks an invariant of the cluster after a crash', async () => {
    const invariants = [clusterInvariant('all are up', ({ size }) => size === 3)];
    const { failure } = await search(tallyWith({ invariants, replay: { faults: ['crash'] } }));
    expect(failure?.events).toEqual([{ type: 'crash', node: 's' }]);
  });
});

test('a usual fault that was possible and did not occur is missed', async () => {
  const { shortfalls } = await replayModel(tallyWith({}), project, { histories: 1 });
  expect(shortfalls).toContainEqual(expect.stringContaining('was never injected'));
});

test.each([
  [10, 'ok'],
  [1e9, 'vacuous'],
])('verify sums its parts: a property of totals above %d is %s', async (least, verdict) => {
  const invariants = [
    nodeInvariant<Server>(
      'large',
      ({ total }) => total > least,
      () => true,
    ),
  ];
  const result = await verify(tallyWith({ invariants, replay: { histories: 10 } }), project);
  expect(result.replay.accounts).toContainEqual(
    expect.objectContaining({ name: 'large', count: 0 }),
  );
  expect(result.verdict).toBe(verdict);
});

test('the commands name what they did not check, and an undecided event list is unknown', async () => {
  await own.create('sum');
  expect((await own.run('refine', 'sum')).stdout).toContain(
    '[ok]  not checked: configs, object, timed',
  );
  const events = [{ type: 'call', node: 'client', operation: { type: 'addAndGet', amount: 1 } }];
  const replayed = async (name: string) =>
    (await own.run('replay', name, '--token', JSON.stringify(events))).stdout;
  expect(await replayed('sum')).toContain(
    '[ok]  not checked: configs, timed, scenarios, soak.bounds',
  );
  const condition =
    "condition: { name: 'hard', judge: () => ({ verdict: 'unknown', reason: 'too long' }) },";
  await own.create('hard', ['model.ts', 'object: counter,', condition]);
  expect(await replayed('hard')).toContain('[unknown]  too long');
});
