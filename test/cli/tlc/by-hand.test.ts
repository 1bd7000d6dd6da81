/**
 * The bundled specifications open in the official tools, with the paths of their READMEs and of the
 * editor settings.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { hasJdk } from '../../../scripts/dev/fuzz/tlc.ts';
import { protocolNames, root } from '../../../scripts/repository.ts';
import { availableTlc } from '../../models/available-tlc.ts';

const tools = await availableTlc();
const specs = join(root, 'specs');
const scratch = mkdtempSync(join(tmpdir(), 'lockstep-sany-'));
afterAll(() => rmSync(scratch, { recursive: true }));
const jvm = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', `-Djava.io.tmpdir=${scratch}`];

const editorPaths: string[] = JSON.parse(readFileSync(join(root, '.vscode/settings.json'), 'utf8'))[
  'tlaplus.moduleSearchPaths'
];

function commandOf(protocol: string): { paths: string[]; module: string } {
  const [, paths = '', module = ''] =
    /^java -DTLA-Library=(\S+) -cp ~\/tla2tools\.jar tlc2\.TLC (\w+)\.tla$/m.exec(
      readFileSync(join(specs, protocol, 'README.md'), 'utf8'),
    ) ?? [];
  return { paths: paths.split(':'), module };
}

/** Leaves out a module that another of its folder extends, because SANY parses it with that one. */
function modulesIn(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.tla'))
    .map((file) => join(folder, file));
  const extended = files.flatMap((file) => {
    const [, names = ''] = /^EXTENDS ([\w, ]+)/m.exec(readFileSync(file, 'utf8')) ?? [];
    return names.split(',').map((name) => join(dirname(file), `${name.trim()}.tla`));
  });
  return files.filter((file) => !extended.includes(file));
}

/**
 * A line for ParseModules.java. Folders without modules are left out, so that equal searches are
 * made once.
 */
function request(file: string, workingFolder: string, paths: readonly string[]): string {
  const folders = ['.', ...paths]
    .map((path) => resolve(workingFolder, path))
    .filter((path) => existsSync(path) && readdirSync(path).some((name) => name.endsWith('.tla')));
  return [basename(file), ...folders].join('\t');
}

test('each README has a java command for a module with a configuration', () => {
  const lacking = protocolNames().filter(
    (name) => !existsSync(join(specs, name, `${commandOf(name).module}.cfg`)),
  );
  expect(lacking).toEqual([]);
});

test('SANY accepts every module with the paths of its README, and of VS Code', ({ skip }) => {
  if (tools === undefined || !hasJdk()) return skip('needs CI=1, a JDK and tla2tools.jar');
  const requests = new Set([
    // The extension starts Java in the folder of the open file.
    ...modulesIn(specs).map((file) => request(file, dirname(file), editorPaths)),
    ...protocolNames().flatMap((name) =>
      modulesIn(join(specs, name)).map((file) =>
        request(file, join(specs, name), commandOf(name).paths),
      ),
    ),
  ]);
  const withoutPaths = request('MCTCommit.tla', join(specs, 'two-phase-commit'), []);
  const driver = join(import.meta.dirname, 'ParseModules.java');
  const output = execFileSync(tools.java, [...jvm, '-cp', tools.jar, driver], {
    input: [...requests, withoutPaths].join('\n'),
    encoding: 'utf8',
  });
  expect(output.trim().split('\n')).toEqual([
    ...Array(requests.size).fill('ok'),
    expect.stringContaining('Cannot find source file for module TCommit'),
  ]);
}, 300_000);

test.for([
  ['raft', commandOf('raft').paths],
  ['raft/refinement', editorPaths],
] as const)('Java resolves the relative paths in specs/%s', ([folder, paths], { skip }) => {
  if (tools === undefined) return skip('needs CI=1, Java and tla2tools.jar');
  const words = [`-DTLA-Library=${paths.join(':')}`, '-cp', tools.jar, 'tla2sany.SANY'];
  const { status, stdout } = spawnSync(tools.java, [...jvm, ...words, 'MCRaftHistory.tla'], {
    cwd: join(specs, folder),
    encoding: 'utf8',
  });
  expect([status, stdout]).toEqual([0, expect.stringMatching(/of module MCRaftHistory\s*$/)]);
});
