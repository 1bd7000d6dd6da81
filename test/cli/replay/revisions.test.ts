/**
 * What `replay` and `validate` say about files of another revision. test/released.test.ts opens the
 * files of all protocols.
 */
import { chmodSync, copyFileSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { migrate } from '../../../harness/conformance/replay/migrate.ts';
import { loadFor } from '../../../harness/project-paths.ts';
import { applyAll } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { readTrace } from '../../../harness/validation/trace/trace.ts';
import { validate } from '../../../harness/validation/trace/validate.ts';
import { locateModel } from '../../../scripts/models/located-model.ts';
import { parseRun } from '../../../scripts/replay/failure-file.ts';
import { openList } from '../../../scripts/replay/older-list.ts';
import { root } from '../../../scripts/repository.ts';
import { inItsRevision } from '../../../scripts/validate/older-trace.ts';
import { temporaryFolder } from '../../runtime/temporary-folder.ts';
import { lockstep } from '../command.ts';

const list = (name: string) => join(root, 'test/recorded/event-lists', `${name}.json`);
const trace = (name: string) => join(root, 'test/released', `${name}.ndjson`);

test('--upgrade saves a migrated list, which then replays whole, and keeps the original', async () => {
  const original = list('read-consistency.before-raft');
  const file = join(temporaryFolder(), 'old.json');
  copyFileSync(original, file);
  chmodSync(file, 0o600);
  const replay = (...flags: string[]) =>
    lockstep(['replay', 'read-consistency', '--file', file, ...flags]);
  const first = await replay();
  expect(first.stdout).toMatch(/^Recorded with revision 1 .*\n {2}revision 2: .*Raft/);
  expect(first.stdout).toContain('The list was migrated');
  expect(readFileSync(file, 'utf8')).toBe(readFileSync(original, 'utf8'));
  expect((await replay('--upgrade')).stdout).toContain(`the original as ${file}.revision-1`);
  expect(readFileSync(`${file}.revision-1`, 'utf8')).toBe(readFileSync(original, 'utf8'));
  expect(statSync(`${file}.revision-1`).mode).toBe(statSync(file).mode);
  const again = await replay();
  expect(again.stdout).not.toContain('Recorded with');
  expect(first.stdout).toContain(again.stdout);
  copyFileSync(list('read-consistency'), file);
  expect((await replay('--upgrade')).stderr).toContain('would overwrite');
});

test.each([
  [{ revision: 99 }, 'revision 99 of two-phase-commit, which is newer'],
  [{ protocol: 'raft' }, 'is for raft, not two-phase-commit'],
  [{ revision: 0 }, '`revision` is not a positive integer'],
  [{ protocol: 1 }, '`protocol` is not a name'],
])('a list with %j is refused', async (fields, message) => {
  const token = JSON.stringify({ ...fields, events: [] });
  const { status, stderr } = await lockstep(['replay', 'two-phase-commit', '--token', token]);
  expect([status, stderr]).toEqual([64, expect.stringContaining(message)]);
});

test('a migration postpones the call of a busy client until the partition heals', async () => {
  const { replay } = await locateModel('chain-replication');
  const { nodes } = replay.protocol;
  const put = (value: string): Event => ({
    type: 'call',
    node: 'c1',
    operation: { type: 'put', key: 'x', value },
  });
  const gone = { type: 'NoSuchMessage', source: 'c1', dest: 'a' };
  const old: readonly Event[] = [
    { type: 'partition', from: ['c1'], to: nodes },
    put('1'),
    { type: 'deliver', message: gone, crashAfter: 0 },
    put('2'),
    put('3'),
    { type: 'restart', node: 'a' },
  ];
  const events = migrate(replay, old);
  const kinds = ['partition', 'call', 'crash', 'restart'];
  const kept = events.filter(({ type }) => kinds.includes(type));
  expect(kept.filter(({ type }) => type === 'call')).toEqual(['1', '2', '3'].map(put));
  expect(kept.filter(({ type }) => type !== 'call')).toEqual([
    old[0],
    { type: 'crash', node: 'a' },
    old[5],
  ]);
  expect(applyAll(createWorld(replay.protocol, replay.options), events).rejected).toEqual([]);
});

test('a migrated list that has lost a call is vacuous', async () => {
  const events = [
    { type: 'crash', node: 's1' },
    { type: 'call', node: 'nobody', operation: { type: 'get', key: 'x' } },
  ];
  const { stdout } = await lockstep(['replay', 'raft', '--token', JSON.stringify(events)]);
  expect(stdout).toMatch(/there is no node nobody\n\[vacuous\]/);
});

test('a setting is converted by every later revision', async () => {
  const model = await locateModel('two-phase-commit');
  const { setting } = parseRun(readFileSync(list('two-phase-commit.setting'), 'utf8'), '');
  const revisions = [
    { change: 'a', setting: ([only]: unknown[]) => only },
    { change: 'b', setting: ({ inner }: { inner: unknown }) => inner },
  ];
  const opened = await openList(
    { ...model, revisions },
    { setting: [{ inner: setting }], events: [] },
  );
  expect(opened.run).toMatchObject({ revision: 3, setting });
  expect(opened.older).toMatchObject({ recorded: 1, current: 3, changes: ['a', 'b'] });
});

test.each(['raft.old-term', 'congestion-control.ecn', 'read-consistency.before-raft'])(
  'a trace that only the older revision allows is unknown: %s',
  async (name) => {
    const [protocol = ''] = name.split('.');
    const { stdout } = await lockstep(['validate', protocol, trace(name)]);
    expect(stdout).toMatch(/Recorded with revision 1 .*\n {2}revision 2: /);
    expect(stdout).toContain('[unknown]');
  },
);

test('the same trace is a violation if it claims the current revision', async () => {
  const { revisions = [] } = await locateModel('congestion-control');
  const text = readFileSync(trace('congestion-control.ecn'), 'utf8');
  const file = join(temporaryFolder(), 'trace.ndjson');
  const validateAs = (revision: number) => {
    writeFileSync(file, text.replace('"module"', `"revision":${revision},"module"`));
    return lockstep(['validate', 'congestion-control', file]);
  };
  expect((await validateAs(revisions.length + 1)).stdout).toContain('[violation]');
  expect((await validateAs(revisions.length + 2)).stderr).toContain('which is newer');
});

test('a trace is read with the names that the variables had in its revision', async () => {
  const model = await locateModel('two-phase-commit');
  const spec = await loadFor(model.project, model.replay.config);
  const text = readFileSync(trace('two-phase-commit'), 'utf8').replaceAll(
    /"phase\b(?=["[])/g,
    '"stage',
  );
  expect(() => readTrace(text, spec)).toThrow('stage');
  const revisions = [{ change: 'renamed', variables: { stage: 'phase' } }];
  const header = { trace: 'lockstep', version: 1, protocol: model.name } as const;
  const { verdict } = await inItsRevision({ ...model, revisions }, header, async (asRecorded) => ({
    ...validate(spec, readTrace(text, asRecorded(spec))),
    skipped: 0,
  }));
  expect(verdict).toBe('ok');
});
