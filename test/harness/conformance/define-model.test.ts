/** The current names of model fields and exports, beside those of the first release. */
import { afterAll, expect, test } from 'vitest';
import * as lockstep from '../../../harness/lockstep.ts';
import { model as saga } from '../../../models/saga/model.ts';
import { OwnFolder } from '../../cli/own-folder.ts';

const { defineModel } = lockstep;
const { recorded: _recorded, checks: _checks, ...model } = saga;
const own = new OwnFolder();
afterAll(() => own.remove());

test('the current names are stored in the fields that the harness reads, and win over them', () => {
  const [workload, status] = [() => [], () => 'idle'];
  const waived = { End: { edges: 1, why: 'never sent' } };
  const refine = { ...model.refine, workload, waived };
  const defined = defineModel({
    ...model,
    replay: { ...model.replay, workload },
    refine,
    refineAlso: [model.refine, refine],
    run: { workload, status },
    evidence: { operations: 1, effectiveFaults: { loss: 2 } },
  });
  const refined = { ...model.refine, outside: workload, unrealised: waived };
  expect(defined).toStrictEqual({
    ...model,
    replay: { ...model.replay, outside: workload },
    refine: refined,
    refineAlso: [model.refine, refined],
    run: { outside: workload, doing: status },
    evidence: { operations: 1, bitten: { loss: 2 } },
  });
});

test('a model with the older names is returned as it is', () => {
  expect(defineModel(model)).toBe(model);
});

test('a renamed export is the same value under both names', () => {
  expect(lockstep.defineSignature).toBe(lockstep.defineVocabulary);
  expect(lockstep.problemsOf).toBe(lockstep.complaintsOf);
  expect(lockstep.ProjectFileError).toBe(lockstep.HomeError);
});

test('a workload that overrides that of a defined model is used', async () => {
  const replay = { ...model.replay, workload: () => [] };
  const paths = { specs: 'specs/saga', libraries: ['specs/lib'] };
  const variant = { ...model, scenarios: [], replay };
  const result = await lockstep.replayModel(variant, paths, { histories: 2 });
  expect(result).toMatchObject({ verdict: 'vacuous', operations: 0 });
});

test('a model file in the form of the first release replays', async () => {
  const scenario =
    "{ name: 'old', source: '', events: [increment, 'settle'], wrong: () => undefined },";
  await own.create(
    'older',
    ['model.ts', "'lockstep/model'", "'lockstep'"],
    ['model.ts', '  defineSignature,', '  defineVocabulary,'],
    ['model.ts', 'defineSignature(', 'defineVocabulary('],
    ['model.ts', '  workload,', '  outside: workload,'],
    ['model.ts', 'effectiveFaults:', 'bitten:'],
    ['model.ts', 'scenarios: [', `scenarios: [${scenario}`],
  );
  expect(await own.run('replay', 'older')).toMatchObject({ status: 0 });
});

test.each([
  ['missing', '  workload,', '', 'has no model.replay.workload; it must be a function'],
  ['plain', 'defineModel({', '({', 'has model.replay.workload, which needs defineModel'],
])('a %s workload is reported under its current name', async (name, find, text, message) => {
  await own.create(name, ['model.ts', find, text]);
  const { status, stderr } = await own.run('replay', name);
  expect([status, stderr]).toEqual([64, expect.stringContaining(message)]);
});
