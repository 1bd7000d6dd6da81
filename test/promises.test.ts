/**
 * What a released version offered stays. Each list names what there was; a new release adds its own words and takes none
 * away. What an export or a flag does is tested where it lives.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { exitCodes } from '../scripts/command/exit-codes.ts';
import { root } from '../scripts/repository.ts';
import { lockstep } from './cli/command.ts';

const values = `DiagnosticError HomeError callsOf casRegister check checkLinearizable checkModel complaintsOf counter
  defineMapping defineModel defineVocabulary describeOutcome drawViolation driveModel explainViolation inferred
  judgeTransactions junit kv loadFor lock log mermaid mutateModel openOperation openSpecification patch priorityQueue queue
  readTrace refineModel register replayModel reportPage sarif set stack stutter validate verify`;

const types = `ActionOf Actions Bytes CheckOutcome CheckResult Condition ConditionVerdict DriveResult Effect Envelope Event
  Expectation Failure Fault History Home MappedOf Mapping Model Mutant MutantsResult NodeId Operation Outcome Program Protocol
  ProtocolResult RefineResult ReplayResult Scope SequentialObject Spec SpecAction Specification State Step StorageEffect
  Transaction TransactionalHistory ValidateResult Verdict VerifyOptions World`;

const verbs = {
  verify: '--coverage --jobs --json --sample --seed --thorough --twice',
  check: `--config --const --continue --count --coverage --depth --dfs --dump-graph --dump-trace --inv --json --library
    --load-trace --memory --no-deadlock --seconds --seed --simulate --states --thorough --unsound --workers`,
  tlc: '--config --distributed --dry-run --host --jar --java --json --no-compare --port --thorough --workers',
  repl: '--config --library --state --trace',
  replay:
    '--coverage --diagram --file --hide --histories --json --mermaid --record --seed --token --twice',
  refine: '--json',
  drive: '--json --no-cover --seed --walks',
  validate: '--config --emit --frontier --json',
  mutants: '--automatic --budget --json --only --seconds --seed --side',
  run: '--data --tick',
  call: '--at --data --json',
  'test-drive': '--json --seconds --tick',
  judge: '--all --budget --convert --format --html --initial --json --level --object --seconds',
  readme: '--check --json',
};

const scripts = `verify test lint format typecheck unused fuzz:consistency fuzz:tla fuzz:input corpus:record fuzz:temporal
  temporal:record fuzz:record readme check build bench`;

const entryPoints = '. ./model ./concurrent ./concurrent/setup ./node ./protocols/* ./package.json';

const raftValues = 'jsonSnapshot mapSnapshot nodeOptions raft replicatedStateMachine storeFor';

const codes = '0 2 3 4 10 11 12 13 14 64 66 69 70 75 76 77 130 150 151 152 153 255';

/** Words of a list that are not offered any more. */
function missing(promised: string, offered: Iterable<string>): readonly string[] {
  const there = new Set(offered);
  return promised.split(/\s+/).filter((word) => !there.has(word));
}

test('a word that is not offered any more is named', () => {
  expect(missing('check\n  verify', ['verify', 'judge'])).toEqual(['check']);
});

test('every value that was exported still is', async () => {
  expect(missing(values, Object.keys(await import('../harness/lockstep.ts')))).toEqual([]);
});

test('every entry point of the package is still there', () => {
  const { exports: offered } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  expect(missing(entryPoints, Object.keys(offered))).toEqual([]);
});

test('Raft keeps its exports, and the modules that other protocols build on', async () => {
  expect(missing(raftValues, Object.keys(await import('../impl/raft/raft.ts')))).toEqual([]);
  expect(await import('../impl/raft/embedded-server.ts')).toHaveProperty('embeddedServer');
  expect(await import('../impl/raft/replicated-state-machine.ts')).toHaveProperty(
    'replicatedStateMachine',
  );
});

test('every type that was exported still is', () => {
  const entries = ['harness/lockstep.ts', 'harness/model-api.ts'];
  const text = entries.map((file) => readFileSync(join(root, file), 'utf8')).join('\n');
  const lists = [...text.matchAll(/^export (type )?\{([^}]*)\}/gm)];
  const offered = lists.flatMap(([, all, list = '']) =>
    all === undefined
      ? (list.match(/(?<=\btype (?:\w+ as )?)\w+\b(?! as )/g) ?? [])
      : (list.match(/\w+/g) ?? []),
  );
  expect(missing(types, offered)).toEqual([]);
});

test.each(Object.entries(verbs))(
  'lockstep %s takes the flags that it took',
  async (verb, flags) => {
    const { status, stdout } = await lockstep([verb, '--help']);
    expect(status).toBe(0);
    expect(stdout).toMatch(new RegExp(`^Usage: lockstep ${verb} `));
    expect(missing(flags, stdout.match(/--[a-z-]+/g) ?? [])).toEqual([]);
  },
);

test('every exit code still has its meaning', () => {
  expect(missing(codes, Object.values(exitCodes).map(String))).toEqual([]);
});

test('every package script is still there', () => {
  const { scripts: offered } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  expect(missing(scripts, Object.keys(offered))).toEqual([]);
});
