/**
 * The study site in a real browser, opened from disk: for each protocol every story plays to its end, every planted bug is
 * caught, a link opens the moment that it was copied at, and a phone has no need to scroll sideways. One browser for all.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import puppeteer, { type Browser, type Page } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { lockstep } from '../cli/command.ts';
import { isWhole } from '../effort.ts';
import { selectedProtocols as protocols } from '../selected-protocols.ts';
import { chromium as installed } from './chromium.ts';

/** The tests of any page use that of two-phase commit. */
const pages = [...new Set([...protocols, 'two-phase-commit'])];
const chromium = isWhole ? installed : undefined;
const title = isWhole && installed === undefined ? ' (skipped: there is no Chromium here)' : '';
const folder = mkdtempSync(join(tmpdir(), 'lockstep-study-'));
const addressOf = (name: string, hash = '') =>
  `${pathToFileURL(join(folder, `${name}.html`)).href}${hash}`;

/** All protocols are written at once, each in some seconds. */
const writingMillisMax = 1_800_000;

let browser: Browser;
/** What a page complained about. */
const complaints: string[] = [];

beforeAll(async () => {
  if (chromium === undefined) return;
  const written = await lockstep(['site', ...pages, '--out', folder], process.cwd());
  expect(written).toMatchObject({ status: 0 });
  // As root, as in a container, Chromium runs without its sandbox only; the pages are our own.
  browser = await puppeteer.launch({ executablePath: chromium, args: ['--no-sandbox'] });
}, writingMillisMax);
afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true, force: true });
});

async function openPage(address: string): Promise<Page> {
  const page = await browser.newPage();
  page.on('pageerror', (error) => complaints.push(`${address}: ${String(error)}`));
  page.on('requestfailed', (request) => complaints.push(`${request.url()} cannot be loaded`));
  await page.setViewport({ width: 1400, height: 900 });
  await page.goto(address);
  await page.waitForSelector('body[data-ready]');
  return page;
}

/** Goes where a link leads, and waits until it is shown. */
async function follow(page: Page, run: string, step = ''): Promise<void> {
  await page.evaluate((hash) => {
    location.hash = hash;
  }, `${run}${step}`);
  await page.waitForFunction(
    (wanted) => document.body.dataset.shows?.startsWith(`${wanted}&`),
    { polling: 20 },
    run,
  );
}

const textOf = (page: Page, selector: string) =>
  page.$eval(selector, (element) => element.textContent);
const linksIn = (page: Page, selector: string) =>
  page.$$eval(selector, (links) => links.map((link) => link.getAttribute('href') ?? ''));

describe.skipIf(chromium === undefined).each(protocols)(`the page of %s${title}`, (name) => {
  let page: Page;
  beforeAll(async () => {
    page = await openPage(addressOf(name));
  });
  afterAll(() => page?.close());

  test('plays every scenario to its end without a failure', async () => {
    const stories = await linksIn(page, '.stories a');
    expect(stories.length).toBeGreaterThan(0);
    for (const story of stories) {
      await follow(page, story, '&step=9999');
      expect(await page.$eval('#forth', (button) => (button as HTMLButtonElement).disabled)).toBe(
        true,
      );
      expect([story, await page.$('.verdict')]).toEqual([story, null]);
    }
  });

  test('catches every bug that is planted', async () => {
    const bugs = await linksIn(page, '.bugs a');
    expect(bugs.length).toBeGreaterThan(0);
    for (const bug of bugs) {
      await follow(page, bug);
      if ((await page.$('.verdict')) !== null) continue;
      // The code never shows it, or has no such bug: the model checker must.
      await page.click('[data-ask]');
      await page.waitForSelector('.trace li');
    }
  });

  test('opens the same step from a link, also in a custom run', async () => {
    await follow(page, (await linksIn(page, '.stories a'))[0] ?? '', '&step=4');
    await page.click('#options button:not(.next)');
    await page.waitForFunction(() => document.body.dataset.shows?.startsWith('#path='));
    const again = await openPage(page.url());
    for (const part of ['#sentence', '#moment', '#heads'])
      expect(await textOf(again, part)).toBe(await textOf(page, part));
    await again.close();
  });

  test('fits a phone, with a scenario and with a bug', async () => {
    await page.setViewport({ width: 420, height: 900 });
    const [story = ''] = await linksIn(page, '.stories a');
    const [bug = ''] = await linksIn(page, '.bugs a');
    for (const run of [story, bug]) {
      await follow(page, run);
      const widths = await page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
      expect(widths).toEqual([420, 420]);
    }
  });

  test('logs no error', () => {
    expect(complaints).toEqual([]);
  });
});

/** What is the same on every page is asked on one. */
describe.skipIf(chromium === undefined)(`any page${title}`, () => {
  let page: Page;
  beforeAll(async () => {
    page = await openPage(addressOf('two-phase-commit'));
  });
  afterAll(() => page?.close());

  test('gives the run up to this step as a command for a terminal', async () => {
    await follow(page, (await linksIn(page, '.stories a'))[0] ?? '', '&step=2');
    const copied = await page.evaluate(`{
      let copied = '';
      const writeText = async (text) => { copied = text; };
      Object.defineProperty(navigator, 'clipboard', { configurable: true, value: { writeText } });
      document.getElementById('replay').click();
      copied;
    }`);
    const [, events = ''] =
      /^npx lockstep replay [\w-]+ --token '(.*)'$/.exec(String(copied)) ?? [];
    expect(JSON.parse(events)).toHaveLength(2);
  });

  test.each(['#story=gone&step=3', '#path=nonsense', '#path=i67FAA', '#bug=<b>'])(
    'shows the first scenario, with a notice, for an invalid link: %s',
    async (hash) => {
      await follow(page, (await linksIn(page, '.stories a'))[0] ?? '');
      await page.waitForFunction(() => document.querySelector('.banner.lost') === null);
      await page.evaluate((wanted) => {
        location.hash = wanted;
      }, hash);
      await page.waitForFunction(() => document.querySelector('.banner.lost') !== null);
      expect(await textOf(page, '.count')).toMatch(/^step 1\//);
    },
  );

  test('shows the end of a run that comes to rest after its events', async () => {
    const call = [{ type: 'call', node: 'client', operation: { type: 'commit' } }];
    const path = deflateRawSync(JSON.stringify(call)).toString('base64url');
    await follow(page, `#path=${path}&end=settled`);
    const [, step, steps] = /(\d+)\/(\d+)/.exec((await textOf(page, '.count')) ?? '') ?? [];
    expect(Number(step)).toBeGreaterThan(1);
    expect(step).toBe(steps);
  });

  test('is steered by keys, and says aloud what happens', async () => {
    await follow(page, (await linksIn(page, '.stories a'))[0] ?? '', '&step=1');
    const before = await textOf(page, '[aria-live] .now');
    await page.keyboard.press('ArrowRight');
    expect(await textOf(page, '[aria-live] .now')).not.toBe(before);
  });
});

describe.skipIf(chromium === undefined)(`the site${title}`, () => {
  test('has a front page that leads to every protocol', async () => {
    const page = await browser.newPage();
    await page.goto(addressOf('index'));
    const links = await linksIn(page, '.cards a');
    expect(links.sort()).toEqual(pages.map((name) => `${name}.html`).sort());
    await page.close();
  });

  test('weighs less than 1.5 MB for the first protocol, and 150 kB for each more', () => {
    const size = (file: string) => readFileSync(join(folder, file)).length;
    const [first = 0, ...rest] = protocols.map((name) => size(`${name}.html`) + size(`${name}.js`));
    const shared = readdirSync(folder).filter((file) => /^(study|lib)\./.test(file));
    expect(shared.reduce((sum, file) => sum + size(file), first)).toBeLessThan(1_500_000);
    for (const each of rest) expect(each).toBeLessThan(150_000);
  });
});
