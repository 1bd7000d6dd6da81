/** A lab in the browser. labs.test.ts has the grading. site.test.ts runs this. */
import type { Page } from 'puppeteer-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { labFolder } from '../../scripts/new/lab-files.ts';
import { solutionOf } from './lab-answers.ts';
import { check, clickFor, follow, reload, type Site, textOf, textsOf } from './open-site.ts';

const lab = labFolder('lab-commit');

async function write(page: Page, draft: string): Promise<void> {
  await page.focus('.cm-content');
  await page.keyboard.down('Control');
  await page.keyboard.press('KeyA');
  await page.keyboard.up('Control');
  await page.$eval(
    '.cm-content',
    (element, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text);
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
    },
    draft,
  );
}

export function testLabPage(site: Site): void {
  let page: Page;
  beforeAll(async () => {
    page = await site.open('lab-commit.html');
  });
  afterAll(async () => {
    await page?.close();
    expect(site.takeErrors()).toEqual([]);
  });

  test('plays a failure by itself, and fits a phone', async () => {
    await page.setViewport({ width: 420, height: 900 });
    expect(await check(page)).toBe('violation');
    expect(await textsOf(page, '#results .node b')).toEqual(['coordinator', 'db1', 'db2']);
    await page.waitForSelector('#results .stepper.moving .verdict');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(420);
  });

  test('passes no draft that does not compile, or that has to be stopped', async () => {
    await write(page, 'if (');
    expect(await check(page)).toBe('error');
    await write(page, 'for (;;);');
    await page.click('#check');
    await page.waitForFunction(() => document.querySelector('#results .running b')?.textContent);
    await page.click('#results button');
    expect(await textOf(page, '#outcome')).toMatch(/Stopped/);
    expect(await page.$('.solved')).toBeNull();
  });

  test('keeps the draft and the regression run through a reload, and leads to the next stage', async () => {
    await write(page, solutionOf(lab, 0));
    await reload(page);
    expect(await check(page)).toBe('ok');
    expect(await textOf(page, '#results')).toMatch(/1 run that failed before.*events.*crash \d+×/);
    await clickFor(page, '#passed a');
    expect(await textsOf(page, '.stages :is(.solved, [aria-current]) b')).toEqual(['1', '2']);
  });

  test('grades the action beside its method', async () => {
    await follow(page, '#stage=5');
    expect(await textOf(page, '.task:not([hidden]) .ts')).toMatch(/^onYes/);
    await write(page, solutionOf(lab, 4));
    expect(await check(page)).toBe('ok');
  });
}
