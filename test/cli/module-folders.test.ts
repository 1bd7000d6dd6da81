/** A specification whose modules are in subfolders. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { openSpecification } from '../../harness/open.ts';
import { findTargets, specFile } from '../../scripts/engine/target.ts';
import { bundledFiles } from '../../scripts/new/copy-protocol.ts';
import { root } from '../../scripts/repository.ts';
import { jvmArguments } from '../../scripts/tlc/run.ts';
import { lockstep } from './command.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-folders-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const tla = (name: string, body: string) => `---- MODULE ${name} ----\n${body}\n====\n`;

function project(list = '["steps", "checks"]'): string {
  const home = mkdtempSync(join(folder, 'project-'));
  const files = {
    'lamp/module-folders.json': list,
    'lamp/State.tla': tla('State', 'VARIABLE on\nInit == on = FALSE'),
    'lamp/steps/Switch.tla': tla('Switch', "EXTENDS State\nNext == on' = ~on"),
    'lamp/checks/MCLamp.tla': tla('MCLamp', 'EXTENDS Switch'),
    'lamp/checks/MCLamp.cfg': 'INIT Init NEXT Next',
    'lamp/configs/MCLampOther.cfg': 'INIT Init NEXT Next',
    'Mine.tla': tla('Mine', 'EXTENDS Switch'),
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, name)), { recursive: true });
    writeFileSync(join(home, name), text);
  }
  return home;
}

test.each([
  ['lamp/checks/MCLamp.tla', '.'],
  ['lamp/MCLamp', '.'],
  ['lamp/MCLamp.tla --config lamp/MCLamp.cfg', '.'],
  ['lamp/MCLamp.tla --config MCLampOther.cfg', '.'],
  ['MCLamp.tla', 'lamp/checks'],
  ['Mine.tla --library lamp', '.'],
])('check %s, in %s', async (words, from) => {
  const { stdout } = await lockstep(
    ['check', ...words.split(' '), '--json'],
    join(project(), from),
  );
  expect(stdout).toMatch(/"distinct": ?2,/);
});

test.each([
  ['["checks"]', 'Switch'],
  ['["checks",', 'not JSON'],
  ['{"checks": true}', 'must list direct subfolders'],
  ['["checks", ".."]', 'must list direct subfolders'],
  ['["checks", "step"]', 'lists "step", which is not a folder'],
  ['["checks", "State.tla"]', 'lists "State.tla", which is not a folder'],
])('the list %s is reported', async (list, message) => {
  const { status, stdout, stderr } = await lockstep(['check', 'lamp/checks/MCLamp'], project(list));
  expect(stdout + stderr).toContain(message);
  expect([0, 70]).not.toContain(status);
});

test('TLC is given the other folders', () => {
  const lamp = join(project(), 'lamp');
  const words = jvmArguments({ spec: join(lamp, 'checks/MCLamp.tla') }, folder);
  expect(words.join(' ')).toContain(`-DTLA-Library=${lamp}${delimiter}${join(lamp, 'steps')}`);
});

const released = (name: string) => join(root, 'specs/raft', name);

test.each([
  'MCRaftCoreLive',
  'MCRaftHistory',
  'MCRaftLeadership',
  'MCReplicatedLog',
  'MCSessions',
  'MCSnapshotTransfer',
])('the released paths of %s and its configuration open', async (name) => {
  const spec = released(`${name}.tla`);
  const config = released(`${name}.cfg`);
  expect(await findTargets('raft', { config })).toMatchObject(await findTargets(spec, { config }));
  const { texts } = await openSpecification(spec, { libraries: [join(root, 'specs/lib')] });
  expect([...texts.keys()]).toContain(specFile(spec));
});

test("the released paths of Raft's other modules resolve", () => {
  const moved =
    `KeyValue LinearizableStore MCRaftRefine MCRaftReplay MCSessionsReplay RaftCoreLive RaftCrash RaftHistory
    RaftLeadership Sessions SnapshotTransfer`.split(/\s+/);
  expect(moved.filter((name) => !existsSync(specFile(released(name)) ?? ''))).toEqual([]);
});

test('a copy of a protocol has its list', () => {
  expect([...bundledFiles('raft').keys()]).toContain('specs/raft/module-folders.json');
});
