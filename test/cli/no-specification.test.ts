/** A model without a specification, through the commands that a user runs. */
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { OwnFolder } from './own-folder.ts';

let own: OwnFolder;
beforeEach(async () => {
  own = new OwnFolder();
  await own.run('new', 'tally', '--no-spec');
  own.change('tally/model.ts', 'protocol,', 'protocol, histories: 30,');
});
afterEach(() => own.remove());

test('verify passes, and every report says that no specification was checked', async () => {
  const { status, stdout } = await own.run('verify', 'tally', '--jobs', '1');
  expect([status, stdout]).toEqual([0, expect.stringContaining('no specification was checked')]);
  const report = (file: string) => readFileSync(join(own.path, 'out/latest', file), 'utf8');
  const [{ omitted }] = JSON.parse(report('verify.json')).protocols;
  expect(omitted.toSorted()).toEqual(['check', 'mutants', 'refine']);
  expect(report('report.html')).toContain('no specification was checked');
  expect(report('junit.xml')).toContain('tests="2" failures="0"');
});

test('verify finds a bug by the client history, and its last line replays it', async () => {
  own.change('tally/tally.ts', "{ kind: 'persist', record: id }, ", '');
  const { status, stdout, stderr } = await own.run('verify', 'tally', '--jobs', '1');
  expect([status, stderr]).toEqual([12, expect.stringMatching(/^tally fails in replay: /)]);
  expect(stdout).not.toMatch(/spec action|every step was allowed/);
  const [, , ...again] = stdout.trimEnd().split('\n').at(-1)?.split(' ') ?? [];
  expect([again[0], (await own.run(...again)).status]).toEqual(['replay', 12]);
});

test('--shrink-seconds drops an earlier call of a saved run, and saves it under the name of the model', async () => {
  own.change('tally/model.ts', "crashable: ['server']", "crashable: ['client']");
  // After a restart, the client uses its last number again.
  own.change(
    'tally/tally.ts',
    "{ kind: 'cancelTimer'",
    "{ kind: 'persist', record: id }, { kind: 'cancelTimer'",
  );
  own.change(
    'tally/tally.ts',
    '() => ({ state: { asked: 0, answered: 0,',
    '(_, [, ...old]) => ({ state: { asked: old.length, answered: old.length,',
  );
  renameSync(join(own.path, 'tally/model.ts'), join(own.path, 'tally/proof.ts'));
  const add = (id: number) => [
    { type: 'call', node: 'client', operation: { type: 'addAndGet', amount: 1 } },
    { type: 'deliver', message: { type: 'Add', source: 'client', dest: 'server', id } },
    { type: 'deliver', message: { type: 'Total', source: 'server', dest: 'client', id } },
  ];
  const reboot = ['crash', 'restart'].map((type) => ({ type, node: 'client' }));
  writeFileSync(
    join(own.path, 'run.json'),
    JSON.stringify([add(1), add(2), reboot, add(2)].flat()),
  );
  const replay = (...words: string[]) => own.run('replay', 'tally/proof.ts', '--file', ...words);
  expect((await replay('run.json')).stdout.match(/ call /g)).toHaveLength(3);
  const { stdout } = await replay('run.json', '--shrink-seconds', '60');
  const [file = ''] = /out.failures.tally-\w+\.json/.exec(stdout) ?? [];
  expect(await replay(file)).toMatchObject({
    status: 12,
    stdout: expect.stringMatching(/^8 events\n/),
  });
});

test.each(['check', 'refine'])('%s is refused, with the reason', async (command) => {
  expect(await own.run(command, 'tally')).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('needs a specification, and the model tally has none'),
  });
});

test('all problems of a model are reported at once', async () => {
  own.change('tally/model.ts', 'workload:', 'work:');
  own.change('tally/model.ts', 'usualFaults,\n', "['los'],\n");
  own.change('tally/model.ts', "name: 'tally',", '');
  const { status, stderr } = await own.run('replay', 'tally');
  expect([status, stderr.match(/model\.(name|re\w+\.\w+)/g)]).toEqual([
    64,
    ['model.replay.work', 'model.name', 'model.replay.workload', 'model.replay.faults'],
  ]);
});

test('a model with a part of a specification is asked for its configuration', async () => {
  own.change('tally/model.ts', 'replay: {', 'configs: [], replay: {');
  const { status, stderr } = await own.run('replay', 'tally');
  expect([status, stderr]).toEqual([64, expect.stringMatching(/has no model\.replay\.config/)]);
});
