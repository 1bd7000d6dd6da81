/**
 * How long a reader of the study site waits: for the front page, for the text of a page, and for
 * the check of an edit.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import puppeteer, { type Page } from 'puppeteer-core';
import { temporary, temporaryFolder } from '../../command/evidence.ts';
import { print, table } from '../../command/output.ts';
import { removeOwned } from '../../command/owned-path.ts';
import { root } from '../../repository.ts';
import { chromium } from '../chromium.ts';
import { median, timedNode } from './timed.ts';

const study = [join(root, 'bin', 'lockstep.js'), 'study'];

export async function benchStudy(runs: number): Promise<void> {
  if (chromium === undefined) return print('study: skipped, because Chromium is not installed');
  const folder = temporaryFolder('bench');
  const frontPage = await untilFrontPage(folder);
  await timedNode([...study, 'two-phase-commit', '--out', folder], root);
  const browser = await puppeteer.launch({ executablePath: chromium, args: ['--no-sandbox'] });
  const medianOf = async (measure: (page: Page, site: string) => Promise<number>) => {
    const all: number[] = [];
    while (all.length < runs) {
      const page = await browser.newPage();
      all.push(await measure(page, pathToFileURL(folder).href));
      await page.close();
    }
    return median(all);
  };
  try {
    const all = [
      ['from the command to the front page', frontPage],
      ["the text of Raft's page, from disk", await medianOf(untilText)],
      ['from Check to a counterexample, without a guard', await medianOf(untilCounterexample)],
    ] as const;
    const cells = all.map(([name, seconds]) => [name, seconds.toFixed(1)]);
    print(table([{ title: 'study site' }, { title: 'seconds', align: 'right' }], cells));
  } finally {
    await browser.close();
    removeOwned(folder, temporary);
  }
}

const secondsSince = (start: number): number => (performance.now() - start) / 1000;

/** With all protocols. The build is stopped then, because the rest takes minutes. */
async function untilFrontPage(folder: string): Promise<number> {
  const start = performance.now();
  // In a process group of its own, so that its workers end with it.
  const child = spawn(process.execPath, [...study, '--out', folder], {
    cwd: root,
    stdio: 'ignore',
    detached: true,
  });
  while (!existsSync(join(folder, 'index.html'))) {
    if (child.exitCode !== null) throw new Error('lockstep study wrote no front page');
    await setTimeout(20);
  }
  const seconds = secondsSince(start);
  process.kill(-(child.pid as number));
  await once(child, 'exit');
  return seconds;
}

async function untilText(page: Page, site: string): Promise<number> {
  await page.goto(`${site}/raft.html`);
  const paint = "performance.getEntriesByName('first-contentful-paint')[0]?.startTime";
  return Number(await (await page.waitForFunction(paint)).jsonValue()) / 1000;
}

/** The coordinator commits without waiting for all votes. */
async function untilCounterexample(page: Page, site: string): Promise<number> {
  const file = 'specs/two-phase-commit/TwoPhaseCommit.tla';
  const guard = 'votes \\cup {rm} = RM';
  const from = readFileSync(join(root, file), 'utf8').indexOf(guard);
  const edit = JSON.stringify([{ file, from, to: from + guard.length, text: 'TRUE' }]);
  await page.goto(
    `${site}/two-phase-commit.html#file=${file}&edit=${deflateRawSync(edit).toString('base64url')}`,
  );
  await (await page.waitForSelector('[data-agree]'))?.click();
  const start = performance.now();
  await page.click('#check');
  await page.waitForSelector('#results .stepper .verdict');
  return secondsSince(start);
}
