/**
 * The manual's commands to install Lockstep, as they are written, with the newest npm and pnpm and
 * with the npm that came with Node. Each installation from git builds the package, so this is
 * nightly.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { root } from '../../scripts/repository.ts';
import { isNightly } from '../effort.ts';
import { copyRepository, run, succeed } from './install.ts';

const milliseconds = 1_800_000;
const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const guide = read('docs/installing.md');
const [, build = ''] = /```sh\n(npm .*)\n```/.exec(guide) ?? [];
const [, example = ''] = /```js\n(.*?)```/s.exec(guide) ?? [];
const rows = guide.matchAll(/^\| p?npm \| `(.*)` \|$/gm);
const commands = [...rows].map(([, command = '']) => command);

test('the manual installs a tarball of this version and a git URL, each with npm and pnpm', () => {
  const { version } = JSON.parse(read('package.json'));
  expect(commands).toHaveLength(4);
  expect(build).toContain('npm pack');
  for (const page of ['docs/installing', 'docs/concurrent', 'docs/getting-started'])
    expect(new Set(read(`${page}.md`).match(/lockstep-[\d.]+tgz/g)), page).toEqual(
      new Set([`lockstep-${version}.tgz`]),
    );
});

// The newest npm does not run on Node 20.
describe.runIf(isNightly && Number.parseInt(process.versions.node, 10) >= 22)('installing', () => {
  let home = '';
  const shell = (folder: string, version: string, line: string): string => {
    const newest = version === 'newest' ? [join(home, 'managers/node_modules/.bin')] : [];
    const path = [...newest, process.env.PATH].join(delimiter);
    return succeed(folder, 'env', `PATH=${path}`, `XDG_DATA_HOME=${home}`, 'sh', '-c', line);
  };

  beforeAll(() => {
    home = copyRepository();
    succeed(home, 'npm', 'install', '--prefix', 'managers', 'npm@latest', 'pnpm@latest');
    shell(join(home, 'source'), 'newest', build);
  }, milliseconds);
  afterAll(() => rmSync(home, { recursive: true, force: true }), milliseconds);

  test.for([
    ...commands.map((command) => ['newest', command] as const),
    ...commands.filter((each) => /\bnpm .*git\+/.test(each)).map((each) => ['own', each] as const),
  ])('with the %s manager: %s', { timeout: milliseconds }, ([version, command]) => {
    const project = join(home, `project-${readdirSync(home).length}`);
    mkdirSync(project);
    writeFileSync(join(project, 'package.json'), '{}');
    const source = join(home, 'source');
    const line = command.replace(/\/path\/to\/(lockstep(?!-))?/g, (_, repository) =>
      repository === undefined ? `${source}/` : source,
    );
    shell(project, version, line);

    const checked = 'npx lockstep check two-phase-commit --config MCTCommit.cfg';
    expect(shell(project, version, checked)).toMatch(/^\[ok\] MCTCommit\.cfg/);
    writeFileSync(join(project, 'demo.mjs'), example);
    expect(run(project, process.execPath, 'demo.mjs').stderr).toContain('[violation] after');
  });
});
