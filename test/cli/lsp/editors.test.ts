/** The language server in real editors: Neovim, and the packed extension in code-server. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import puppeteer, { type Browser, type KeyInput, type Page } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { buildExtension } from '../../../bin/build-extension.js';
import { chromium, installedProgram } from '../../../scripts/dev/chromium.ts';
import { root } from '../../../scripts/repository.ts';
import { isNightly } from '../../effort.ts';
import { freePort } from '../free-port.ts';
import { OwnFolder } from '../own-folder.ts';
import { project } from './project.ts';

const neovim = installedProgram('NEOVIM', ['nvim']) ?? '';
const codeServer = installedProgram('CODE_SERVER', ['code-server']) ?? '';

const folder = new OwnFolder();
afterAll(() => folder.remove());
const at = (...names: string[]) => join(folder.path, ...names);

function write(file: string, text: string): void {
  mkdirSync(dirname(at(file)), { recursive: true });
  writeFileSync(at(file), text);
}

function writeProject(name: string): string {
  for (const [file, text] of Object.entries({ ...project, 'package.json': '{}' }))
    write(join(name, file), text);
  return at(name);
}

/** The editors keep their own files in the temporary folder, and have no marketplace. */
const env = {
  ...process.env,
  ...Object.fromEntries(
    ['CONFIG', 'DATA', 'STATE', 'CACHE'].map((kind) => [`XDG_${kind}_HOME`, at(kind)]),
  ),
  EXTENSIONS_GALLERY: '{}',
};
const run = (program: string, words: string[], cwd = folder.path) =>
  promisify(execFile)(program, words, { cwd, env, timeout: 200_000 });

test.runIf(isNightly && neovim)('Neovim shows diagnostics, hover and both jumps', async () => {
  const cwd = writeProject('neovim');
  mkdirSync(join(cwd, 'node_modules/.bin'), { recursive: true });
  symlinkSync(join(root, 'bin/lockstep.js'), join(cwd, 'node_modules/.bin/lockstep'));
  const manual = readFileSync(join(root, 'docs/editors.md'), 'utf8');
  write('init.lua', /```lua\n(.*?)```/s.exec(manual)?.[1] ?? '');
  const script = join(root, 'test/cli/lsp/session.lua');
  const { stdout } = await run(
    neovim,
    ['--headless', '-n', '-u', at('init.lua'), '-l', script],
    cwd,
  );
  expect(JSON.parse(stdout)).toEqual({
    diagnostics: [
      expect.stringMatching(/^10 Take gives no value to done/),
      expect.stringMatching(/^14 unexpected = after Idle/),
    ],
    hover: expect.stringContaining('Whether another job fits'),
    definition: 'Limits.tla:5',
    code: 'queue.ts:2',
    action: 'Queue.tla:6',
    outline: expect.stringContaining('Put(job)'),
    config: [expect.stringMatching(/^3 .*Bonded/)],
  });
});

describe.runIf(isNightly && codeServer && chromium)('the extension in code-server', () => {
  let server: ChildProcess | undefined;
  let browser: Browser | undefined;
  let page: Page;
  const patiently = { timeout: 60_000, interval: 200 };

  beforeAll(async () => {
    await buildExtension(root, at('lockstep.vsix'));
    const settings = {
      'workbench.startupEditor': 'none',
      'telemetry.telemetryLevel': 'off',
      'files.autoSave': 'off',
      'chat.disableAIFeatures': true,
      'typescript.disableAutomaticTypeAcquisition': true,
      'extensions.autoCheckUpdates': false,
    };
    write('user/User/settings.json', JSON.stringify(settings));
    const folders = ['--user-data-dir', at('user'), '--extensions-dir', at('extensions')];
    await run(codeServer, [...folders, '--install-extension', at('lockstep.vsix')]);
    const address = `127.0.0.1:${await freePort()}`;
    const disabled = ['telemetry', 'update-check', 'workspace-trust', 'proxy'].map(
      (name) => `--disable-${name}`,
    );
    const words = [...folders, ...disabled, '--auth', 'none', '--bind-addr', address];
    // code-server needs the Node that was installed beside it, which may be newer than ours.
    const path = `${dirname(codeServer)}${delimiter}${process.env.PATH}`;
    // Built-in extensions send telemetry in spite of the flag. This keeps it on the machine.
    const proxies = { http_proxy: `http://${address}`, https_proxy: `http://${address}` };
    // The server starts further processes, which end with its process group.
    server = spawn(codeServer, words, {
      env: { ...env, ...proxies, PATH: path },
      detached: true,
      stdio: 'ignore',
    });
    const isUp = () =>
      fetch(`http://${address}/healthz`).then(
        ({ ok }) => ok,
        () => false,
      );
    await vi.waitUntil(isUp, patiently);
    const args = ['--no-sandbox', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'];
    browser = await puppeteer.launch({ executablePath: chromium as string, args });
    page = await browser.newPage();
    page.setDefaultTimeout(120_000);
    await page.setViewport({ width: 1400, height: 900 });
    await page.goto(`http://${address}/?folder=${writeProject('code')}`);
    await page.locator('.explorer-folders-view [aria-label="specs"]').click();
    await page.locator('.explorer-folders-view [aria-label^="Queue.tla"]').click();
    await shows('.editor-instance .view-lines', 'MODULE Queue');
  });

  afterAll(async () => {
    await browser?.close();
    if (server?.pid === undefined || server.exitCode !== null) return;
    process.kill(-server.pid);
    await once(server, 'exit');
  });

  async function textOf(selector: string): Promise<string> {
    const texts = await page.$$eval(selector, (all) => all.map((each) => each.textContent));
    return texts.join('\n').replaceAll('\u00a0', ' ');
  }

  async function shows(selector: string, text: string): Promise<void> {
    await vi.waitFor(async () => expect(await textOf(selector)).toContain(text), patiently);
  }

  async function press(...keys: KeyInput[]): Promise<void> {
    for (const key of keys) await page.keyboard.down(key);
    for (const key of keys.toReversed()) await page.keyboard.up(key);
  }

  /** Types into the command palette, and takes the first entry once it is the expected one. */
  async function pick(typed: string, entry: string): Promise<void> {
    await press('F1');
    await page.locator('.quick-input-box input').fill(typed);
    await shows('.quick-input-list .focused', entry);
    await press('Enter');
  }

  const command = (title: string) => pick(`>${title}`, title);

  async function goTo(line: number, column: number): Promise<void> {
    await pick(`:${line}:${column}`, `line ${line}`);
    await shows('.statusbar', `Ln ${line}, Col ${column}`);
  }

  test('TLA+ is highlighted', async () => {
    const styleOf = (word: string) =>
      page.$$eval(
        '.editor-instance .view-line span span',
        (all, wanted) => all.find((each) => each.textContent?.trim() === wanted)?.className,
        word,
      );
    await expect.poll(() => styleOf('EXTENDS')).toBeDefined();
    expect(await styleOf('EXTENDS')).not.toBe(await styleOf('Limits'));
  });

  test('the command checks the open module', async () => {
    await command('Lockstep: Check module');
    await shows('.part.panel .view-lines', '[ok] Queue.cfg');
  });

  test('hover shows a definition of another module', async () => {
    await goTo(7, 7);
    await command('Show or Focus Hover');
    await shows('.monaco-hover', 'Whether another job fits');
    await press('Escape');
  });

  test('an action leads to its function, and the tag leads back', async () => {
    await goTo(6, 2);
    await command('Go to Implementations');
    await shows('.tab.active', 'queue.ts');
    await shows('.statusbar', 'Ln 2, Col 17');
    await goTo(1, 18);
    await command('Go to Definition');
    await shows('.tab.active', 'Queue.tla');
    await shows('.statusbar', 'Ln 6, Col 1');
  });

  test('the outline leads to a definition', async () => {
    await pick('@Bounded', 'Bounded');
    await shows('.statusbar', 'Ln 16, Col 1');
  });

  test('mistakes show while one types', async () => {
    await goTo(14, 6);
    await press('Delete');
    await goTo(9, 20);
    await page.keyboard.type(' /\\ UNCHANGED jobs');
    await press('Control', 'Shift', 'M');
    await shows('.markers-panel', 'unexpected = after Idle');
    await shows('.markers-panel', 'Put changes jobs, but also lists it as UNCHANGED');
  });
});
