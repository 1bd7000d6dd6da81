import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { loadModel } from '../../../scripts/models/load-model.ts';
import { replay } from '../../../scripts/replay.ts';
import { OwnFolder } from '../own-folder.ts';

it('a list of events none of which can happen is vacuous, and one that can is checked', async () => {
  const name = 'chain-replication';
  const { protocol } = (await loadModel(name)).replay;
  const code = (events: readonly unknown[]) =>
    replay(name, { token: JSON.stringify(events), json: true });
  const impossible = { type: 'restart', node: 'nobody' };
  expect(await code([])).toBe(3);
  expect(await code([impossible, { type: 'heal' }])).toBe(3);
  expect(await code([impossible, { type: 'crash', node: protocol.nodes[0] }])).toBe(0);
});

/** What is printed, and the exit code. */
async function said(name: string, events: readonly unknown[], json = false) {
  const printed = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  try {
    const code = await replay(name, { token: JSON.stringify(events), json });
    return { code, text: printed.mock.calls.map(([words]) => words).join('') };
  } finally {
    printed.mockRestore();
  }
}

it('an event that cannot happen is named with the reason, and a lost crash is vacuous', async () => {
  const crash = { type: 'crash', node: 'tm' };
  const lost = { type: 'Yes', source: 'rm1', dest: 'tm' };
  const events = [crash, crash, { type: 'drop', message: lost }, { type: 'restart', node: 'x' }];
  const { code, text } = await said('two-phase-commit', events);
  expect(text.split('\n').slice(0, 5)).toEqual([
    '4 events, 3 of them did not happen',
    '  event 1, crash: tm is down',
    '  event 2, drop Yes rm1 -> tm: no such message is in flight',
    '  event 3, restart: there is no node x',
    '[vacuous]',
  ]);
  expect(code).toBe(3);
  expect(JSON.parse((await said('two-phase-commit', events, true)).text)).toMatchObject({
    verdict: 'vacuous',
    ignored: 3,
    leftOut: [{ event: 2, why: 'tm is down' }, { event: 3 }, { event: 4 }],
  });
});

it('a saved failure is migrated, and still fails, after a type of message is renamed', async () => {
  const own = new OwnFolder();
  onTestFinished(() => own.remove());
  await own.run('new', 'tally', '--no-spec');
  own.change('tally/model.ts', "crashable: ['server']", "crashable: ['server', 'client']");
  const { failure } = JSON.parse((await own.run('replay', 'tally', '--json')).stdout);
  const token = JSON.stringify(failure.events).replaceAll('"Add"', '"Increment"');
  const { stdout } = await own.run('replay', 'tally', '--token', token);
  expect(stdout).toMatch(/The list was migrated.*\[violation\]/s);
  writeFileSync(join(own.path, 'saved.json'), token);
  const replaySaved = () => own.run('replay', 'tally', '--file', 'saved.json', '--upgrade');
  expect((await replaySaved()).stdout).toContain('the original as saved.json.revision-1');
  expect((await replaySaved()).stdout).not.toContain('migrated');
});

it('a migrated list keeps a timer that has been renamed', async () => {
  const own = new OwnFolder();
  onTestFinished(() => own.remove());
  await own.run('new', 'tally', '--no-spec');
  const events = [
    { type: 'call', node: 'client', operation: { type: 'addAndGet', amount: 1 } },
    { type: 'timer', node: 'client', timer: 'renamed since' },
  ];
  const { stdout } = await own.run('replay', 'tally', '--token', JSON.stringify(events), '--json');
  expect(JSON.parse(stdout)).toMatchObject({ events: 2, migratedFrom: 2, leftOut: [] });
});

it('calls that the workload does not offer are replayed if all checks pass with them', async () => {
  const commit = { type: 'call', node: 'client', operation: { type: 'commit' } };
  const answer = { type: 'input', node: 'client', input: { type: 'give up' } };
  const events = [commit, answer, commit, answer, commit];
  expect(await said('two-phase-commit', events)).toEqual({
    code: 0,
    text: expect.stringMatching(/^5 events\n\[ok\]\n$/),
  });
});

it("a run without a call that leaves the specification's bounds proves nothing about it", async () => {
  const operation = { type: 'put', key: 'not a key of the specification', value: 'v' };
  const events = [
    { type: 'crash', node: 'a' },
    { type: 'call', node: 'c1', operation },
  ];
  const { code, text } = await said('chain-replication', events);
  expect(text).toMatch(/event 1, call .*: the model's workload does not offer it here/);
  expect(text).toMatch(/With the calls that are not offered, a check fails: \w/);
  expect(text).toContain('[vacuous]');
  expect(code).toBe(3);
});

it('--file runs a saved list of events, and --mermaid prints its diagram and nothing else', async () => {
  const name = 'chain-replication';
  const { protocol } = (await loadModel(name)).replay;
  const [node] = protocol.nodes;
  const file = join(mkdtempSync(join(tmpdir(), 'lockstep-')), 'events.json');
  writeFileSync(file, JSON.stringify([{ type: 'crash', node }]));
  const printed = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  expect(await replay(name, { file, mermaid: true })).toBe(0);
  const text = printed.mock.calls.map(([words]) => words).join('');
  printed.mockRestore();
  const lines = text.trimEnd().split('\n');
  expect(lines[0]).toBe('sequenceDiagram');
  expect(
    lines.slice(1, protocol.nodes.length + 1).every((line) => /^ {2}participant /.test(line)),
  ).toBe(true);
  expect(text).toMatch(/Note over .*crash/);
  await expect(replay(name, { file, mermaid: true, json: true })).rejects.toThrow('--mermaid');
});

it('a file that could not be written is refused before anything runs', async () => {
  const unread = 'no-such-protocol';
  await expect(replay(unread, { diagram: 'run.png' })).rejects.toThrow('neither .svg nor .mmd');
  for (const file of [{ diagram: 'nowhere/run.svg' }, { record: 'nowhere/run.ndjson' }])
    await expect(replay(unread, file)).rejects.toThrow('there is no folder nowhere');
});

it('a failing list without a clock gets a hint if the model always has one', async () => {
  const crash = { type: 'crash', node: 'alice' };
  const start = { type: 'startClock', delay: 3 };
  expect((await said('clock-sync', [crash])).text).toContain(`with ${JSON.stringify(start)}`);
  expect(await said('clock-sync', [start, crash])).toEqual({
    code: 0,
    text: expect.stringMatching(/^2 events\n\[ok\]\n$/),
  });
});
