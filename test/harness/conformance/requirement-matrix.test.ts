/**
 * Each way to state a requirement, made false, under each way to run. Every cell fails, or says
 * that it did not check.
 */
import { rmSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { quickCheck } from '../../../harness/conformance/checks/quick-check.ts';
import { checkEvents, replay } from '../../../harness/conformance/checks/replay.ts';
import { Fuzzer, type Search } from '../../../harness/conformance/fuzz/fuzzer.ts';
import { summaryOf } from '../../../harness/conformance/mapping/finding.ts';
import type { Model } from '../../../harness/conformance/model/model.ts';
import type { Stress } from '../../../harness/conformance/model/stress-scope.ts';
import { startClock } from '../../../harness/conformance/model/timed/clock-scope.ts';
import {
  type Accounted,
  type AccountKind,
  notCheckedRemark,
} from '../../../harness/conformance/result/accounts.ts';
import { Investigation } from '../../../harness/conformance/shrink/investigation.ts';
import {
  defineSettings,
  driveModel,
  loadFor,
  problemsOf,
  refineModel,
  soakModel,
} from '../../../harness/lockstep.ts';
import { partsOf, resultOfParts, verifyPart } from '../../../harness/verify.ts';
import { type Report, runChecks } from '../../../study/player/check-edits.ts';
import { checkLab } from '../../../study/player/check-lab.ts';
import type { Player } from '../../../study/player/player.ts';
import { lockstep } from '../../cli/command.ts';
import {
  add,
  falseRequirements,
  type Requirement,
  type StressClaim,
  tallyWith,
  writeProject,
} from './false-requirements.ts';

const project = writeProject();
afterAll(() => rmSync(project.specs, { recursive: true }));

/** The text of the failure, or else the remark on what was not checked. */
type Cell = { readonly failed: string } | { readonly remark: string };
type Way = readonly [leavesOut: readonly Requirement[], run: (model: Model) => Promise<Cell>];

const cell = (result: Accounted, failed: string | undefined): Cell =>
  failed ? { failed } : { remark: notCheckedRemark(result) };
const cellOf = (result: Accounted & { failure?: { summary: string } }) =>
  cell(result, result.failure?.summary);
const specOf = (model: Model) => loadFor(project, model.replay.config);
const brief = { buildsReport: false, shrinkTriesMax: 0 };
const unexplained = () => ({ investigation: new Investigation({ seconds: 0 }) });

const notInReplay = ['configs', 'soak.checks', 'soak.bounds', 'soak.stress'] as const;
const notInRuns = [...notInReplay, 'scenarios'] as const;
const ofSpecification = ['specification', 'fairness'] as const;
const notInWalks = [...notInRuns, ...ofSpecification, 'timed', 'settled', 'compaction'] as const;

const settings = defineSettings({ draw: (fc) => fc.nat(1), scope: () => ({}) });

const fuzzBy =
  (searches: readonly Search[], scope: Partial<Model['replay']> = {}) =>
  async (given: Model) => {
    const model = { ...given, replay: { ...given.replay, ...scope } };
    const fuzzer = new Fuzzer(model, await specOf(model), { seed: 1 });
    for (let run = 0; run < 40 && !fuzzer.failing; run++) fuzzer.next(searches);
    const found = fuzzer.failing?.run.found;
    return cell({ accounts: fuzzer.ledger.total() }, found && summaryOf(found));
  };

const strategies: Record<Search, Way> = {
  histories: [notInRuns, fuzzBy(['histories'])],
  // The tally survives no node, so this only keeps none down.
  down: [notInRuns, fuzzBy(['down'], { survives: [[]] })],
  drawn: [notInRuns, fuzzBy(['drawn'], { settings })],
  timed: [notInRuns, fuzzBy(['timed'])],
  fixed: [notInWalks, fuzzBy(['fixed'])],
  setting: [notInWalks, fuzzBy(['setting'], { settings })],
  preempted: [notInWalks, fuzzBy(['preempted'])],
  converging: [notInWalks.filter((kind) => kind !== 'settled'), fuzzBy(['converging'])],
  settled: [[...notInRuns, ...ofSpecification, 'timed'], fuzzBy(['fixed', 'settled'])],
  checked: [[...notInRuns, 'timed'], fuzzBy(['fixed', 'checked'])],
};

const notInRefine = [
  ...notInRuns,
  'object',
  'condition',
  'timed',
  'settled',
  'fairness',
  'messageChecks',
  'compaction',
] as const;

/** `stripped` has the fields that the page's copy of the model lacks. */
const inPage =
  (run: (player: Player, report: Report) => Promise<void>, stripped = {}) =>
  async (model: Model) => {
    const specs = {
      [model.refine.config]: await loadFor(project, model.refine.config),
      [model.replay.config]: await specOf(model),
    };
    const player: object = {
      data: { texts: [], stages: [{ check: 'alone', comparison: 'with the module' }] },
      withModel: () => player,
      model: async () => ({ ...model, ...stripped }),
      spec: (config: string) => specs[config],
      play: () => ({ findings: [] }),
    };
    const remarks: string[] = [];
    let failed: Cell | undefined;
    await run(player as Player, ({ verdict, words }) => {
      if (verdict === 'ok') remarks.push(words.replace(/\.$/, ''));
      else if (verdict !== 'running') failed = { failed: words };
    });
    return failed ?? { remark: remarks.join(', ') };
  };

const inLab = (module?: 'passed') =>
  inPage((player, report) =>
    checkLab(
      player,
      { stage: 0, module, seed: 1, regressions: [], events: 200, shrinkTriesMax: 0 },
      report,
    ),
  );

const ways: Record<string, Way> = {
  replay: [notInReplay, async (model) => cellOf(replay(model, await specOf(model), brief))],
  'replay of a scenario': [
    [...notInReplay, 'timed'],
    async (model) => cellOf(replay(model, await specOf(model), { ...brief, only: 0 })),
  ],
  'replay --file': [
    notInRuns,
    async (model) => {
      const list = [model, await specOf(model), [startClock(undefined), add]] as const;
      const checked = checkEvents(...list, brief);
      return cell(checked, checked.failure?.summary);
    },
  ],
  ...Object.fromEntries(Object.entries(strategies).map(([name, way]) => [`fuzz ${name}`, way])),
  soak: [
    ['configs', ...ofSpecification, 'condition', 'settled', 'scenarios', 'messageChecks'],
    async (model) => {
      const result = soakModel(model, { failFast: true });
      return cell(result, result.failures.map(({ name, summary }) => name + summary)[0]);
    },
  ],
  refine: [notInRefine, async (model) => cellOf(await refineModel(model, project, unexplained()))],
  drive: [
    [...notInRuns, 'timed'],
    async (model) => cellOf(await driveModel(model, project, { walks: 2, ...unexplained() })),
  ],
  verify: [
    [],
    async (model) => {
      const results = new Map();
      for (const part of partsOf({}, model))
        results.set(part, await verifyPart(part, model, project, unexplained()));
      const result = resultOfParts(model, results);
      return cell(result, problemsOf(result));
    },
  ],
  'the quick check': [
    notInReplay,
    async (model) => {
      const specs = {
        replay: await specOf(model),
        refine: await loadFor(project, model.refine.config),
      };
      const result = quickCheck(model, specs, { explains: false });
      return cell(result, result.failure?.report);
    },
  ],
  "the study site's editor": [
    notInReplay,
    inPage(
      (player, report) =>
        runChecks(player, { configs: [], code: { events: 200, shrinkSeconds: 0 } }, report),
      { soak: undefined },
    ),
  ],
  "a lab's code": [notInReplay, inLab()],
  "a lab's code with its module": [notInReplay, inLab('passed')],
};

describe.each(Object.entries(ways))('%s', (_, [leavesOut, run]) => {
  test('passes the correct model', async () => {
    expect(await run(tallyWith({}))).toEqual({ remark: expect.any(String) });
  });

  test.each(Object.entries(falseRequirements))('%s', async (row, [text, changes]) => {
    const [kind] = row.split(': ');
    const result = await run(tallyWith(changes));
    if ('remark' in result && leavesOut.includes(kind as Requirement))
      expect(result.remark.split(/: |, |\.$/)).toContain(kind);
    else expect(result).toEqual({ failed: expect.stringContaining(text) });
  });
});

test('every command that verifies a protocol has a row, or gives no verdict on its requirements', async () => {
  const without = ['list', 'new', 'mutants', 'analyze'];
  const [, group = ''] =
    /Verify a protocol:(.*?)\nCheck a TLA/s.exec((await lockstep(['--help'])).stdout) ?? [];
  const rows = Object.keys(ways).map((way) => way.split(' ')[0]);
  const commands = group.match(/(?<=^ {2})[a-z-]+/gm) ?? [];
  expect(commands.filter((name) => !rows.includes(name)).sort()).toEqual(without.sort());
});

/**
 * The fields that state no requirement of their own: they describe, bound or group, or add to
 * another field's row.
 */
type OtherField =
  | ('name' | 'files' | 'topic' | 'book' | 'sources' | 'revisions' | 'recorded' | 'lesson' | 'run')
  | ('replay' | 'refine' | 'refineAlso' | 'soak' | 'mapping' | 'mappings' | 'checks')
  | ('evidence' | 'mutants' | 'mutationScore' | 'equivalents' | 'config' | 'constants')
  | ('protocol' | 'options' | 'workload' | 'isRare' | 'histories' | 'eventsMax' | 'variation')
  | ('settleEventsMax' | 'crashesMax' | 'crashable' | 'downMax' | 'isRecovering' | 'mayCrash')
  | ('diskFaultsMax' | 'survivors' | 'ticksMax' | 'requiredSteps')
  | ('build' | 'extended' | 'waived' | 'exactInputs' | 'uncheckedOptions' | 'keptOptions');

// A new field does not compile until it has an account, and so a row, or is listed above.
({}) satisfies Record<
  Exclude<
    keyof Model | keyof Model['replay'] | keyof Stress,
    AccountKind | StressClaim | OtherField
  >,
  never
>;
