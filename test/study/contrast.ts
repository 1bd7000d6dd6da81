/** The contrast of text on a page of each kind, as axe-core measures it. site.test.ts runs this. */
import axe from 'axe-core';
import type { Page } from 'puppeteer-core';
import { expect, test } from 'vitest';
import { check, type Site, startFigures } from './open-site.ts';

/** The last frame of a figure has the most colours: its verdict, and the correct code beside it. */
async function endFigures(page: Page): Promise<void> {
  await startFigures(page);
  await page.$$eval('.stepper', (all) => {
    for (const each of all) each.dispatchEvent(new KeyboardEvent('keydown', { key: 'End' }));
  });
}

async function failStage(page: Page): Promise<void> {
  await check(page);
  await endFigures(page);
}

/** Each text of low contrast, with its colours. */
async function faintTexts(page: Page): Promise<readonly string[]> {
  const { passes, violations } = (await page.evaluate(
    `axe.run({ runOnly: ['color-contrast'], resultTypes: ['violations'] })`,
  )) as axe.AxeResults;
  // A page on which nothing was measured would pass.
  expect(passes).not.toEqual([]);
  return violations.flatMap(({ nodes }) =>
    nodes.map(({ html, any }) => `${html.slice(0, 100)}: ${any[0]?.message}`),
  );
}

export function testContrast(site: Site): void {
  test.for([
    ['index.html', endFigures],
    ['two-phase-commit.html', endFigures],
    ['two-phase-commit.html#view=explore', undefined],
    ['lab-commit.html#stage=1', failStage],
  ] as const)('finds no text of low contrast on %s, light or dark', async ([address, prepare]) => {
    const page = await site.open(address);
    // A text that is fading in has a lower contrast.
    const still = { name: 'prefers-reduced-motion', value: 'reduce' };
    await page.emulateMediaFeatures([still]);
    await prepare?.(page);
    await page.evaluate(axe.source);
    for (const value of ['light', 'dark']) {
      await page.emulateMediaFeatures([still, { name: 'prefers-color-scheme', value }]);
      expect.soft(await faintTexts(page), value).toEqual([]);
    }
    await page.close();
  });
}
