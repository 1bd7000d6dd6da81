/**
 * The cluster and the history in a lesson's figure, tested on the page of two-phase commit.
 * site.test.ts runs it.
 */
import type { Page } from 'puppeteer-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { clickFor, follow, type Site, startFigures, textOf, textsOf } from './open-site.ts';

const press = (page: Page, figure: string, key: string) =>
  page.$eval(
    `${figure} .stepper`,
    (stepper, key) => stepper.dispatchEvent(new KeyboardEvent('keydown', { key })),
    key,
  );

/** Takes the second step of the first figure, and counts the animations that it starts. */
async function animationsOf(page: Page): Promise<number> {
  await press(page, 'figure.run', 'Home');
  return page.$eval('figure.run .stepper', (stepper) => {
    stepper.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }));
    return stepper.getAnimations({ subtree: true }).length;
  });
}

export function testFigures(site: Site): void {
  let page: Page;
  beforeAll(async () => {
    page = await site.open('two-phase-commit.html');
  });
  afterAll(() => page?.close());

  test('plays by itself if it is the first, unless the reader prefers reduced motion', async () => {
    await page.$eval('figure.run', (figure) => figure.scrollIntoView());
    await page.waitForFunction(() =>
      /^[2-9]/.test(document.querySelector('figure.run .count')?.textContent ?? ''),
    );
    expect(await animationsOf(page)).toBeGreaterThan(0);
    await page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
    await page.reload();
    await page.waitForSelector('figure.run[data-unmatched]');
    await page.evaluate(
      'new Promise((go) => requestAnimationFrame(() => requestAnimationFrame(go)))',
    );
    expect(await textOf(page, 'figure.run [data-do=play]')).toBe('Play');
    expect(await animationsOf(page)).toBe(0);
  });

  test('marks the two operations that contradict each other', async () => {
    const figure = 'figure[data-bug*="after it has voted"]';
    await startFigures(page);
    expect(await textsOf(page, `${figure} .conflict`)).toEqual([]);
    await press(page, figure, 'End');
    expect(await textsOf(page, `${figure} .conflict strong`)).toEqual(['aborted', 'committed']);
  });

  test('shows the changed line beside the false guard at a refused step', async () => {
    const figure = 'figure[data-bug*="after it has voted"]';
    for (const key of ['End', 'ArrowLeft']) await press(page, figure, key);
    expect(await textOf(page, `${figure} [open] .false`)).toContain('"working"');
    expect(await textOf(page, `${figure} [open] .removed`)).toContain("'working'");
  });

  test('continues in Explore when a node or a message is clicked', async () => {
    await press(page, 'figure[data-scenario]', 'Home');
    await Promise.all([
      page.waitForNavigation(),
      page.click('figure[data-scenario] [data-node=tm]'),
    ]);
    await page.waitForSelector('body[data-shows]');
    expect(page.url()).toContain('two-phase-commit-textbook.html');
    expect(await textsOf(page, '#stage .node.down b')).toEqual(['tm']);
    await clickFor(page, '#stage [data-flight]');
    expect(await textOf(page, '#stage .now')).toMatch(/^The network loses/);
    expect(await textsOf(page, '#stage .flight.lost')).toHaveLength(1);
  });

  test('has the listing of the textbook version on a tab, with unbroken comments', async () => {
    await follow(page, '#view=lesson');
    const comments = await textsOf(page, 'figure.textbook .ts .comment');
    expect(comments.some((text) => text.length > 100)).toBe(true);
  });

  test('keeps the current step of a long run in the window', async () => {
    await follow(page, '#view=explore');
    await page.keyboard.press('End');
    expect(await (await page.$('#stage .rows [aria-current]'))?.isIntersectingViewport()).toBe(
      true,
    );
  });
}
