/** What must hold for the bugs and the exercises of every protocol. site.test.ts runs it. */
import { readFileSync } from 'node:fs';
import type { Page } from 'puppeteer-core';
import { expect, type TestContext, test } from 'vitest';
import {
  attributesOf,
  blemishesOf,
  check,
  clickFor,
  expectTwoEndings,
  follow,
  harmVerdicts,
  reload,
  type Site,
  textOf,
  textsOf,
} from './open-site.ts';

export function testBugs(site: Site, name: string, page: () => Page): void {
  test('shows a bug only with a run of at most 25 steps that ends in its harm', async () => {
    await follow(page(), '#view=bugs');
    expect(await blemishesOf(page())).toEqual([]);
    expect(await page().$$('#view-bugs li')).toHaveLength(site.bugsOf(name).length);
    const links = await attributesOf(page(), '.bugs a[href^="#bug"]', 'href');
    const harms = await textsOf(page(), '.bugs a[href^="#bug"] > span');
    expect(links).toHaveLength(site.bugsOf(name).filter(({ shortRun }) => shortRun).length);
    for (const [index, link] of links.entries()) {
      await follow(page(), `${link}&step=9999`);
      expect(Number.parseInt(await textOf(page(), '#stage .count'), 10), link).toBeLessThanOrEqual(
        25,
      );
      expect(await textsOf(page(), `#stage ${harmVerdicts}`), link).toContain(harms[index]);
      await expectTwoEndings(page(), '#stage', link);
      expect(await blemishesOf(page()), link).toEqual([]);
      await follow(page(), `${link}&task=fixed&step=9999`);
      expect(await textsOf(page(), '#stage .broken, .banner.lost'), link).toEqual([]);
    }
  });

  test('claims no harm for any other bug', async () => {
    for (const { slug } of site.bugsOf(name).filter(({ shortRun }) => !shortRun)) {
      await follow(page(), `#bug=${slug}`);
      expect(await page().$('.banner.bug .change')).not.toBeNull();
      expect(await page().$('.banner .harm, #stage:not([hidden])')).toBeNull();
    }
  });
}

export function testExercises(site: Site, name: string, page: () => Page): void {
  const isSolved = async (kind: string): Promise<boolean> => {
    await follow(page(), `#exercise=${kind}`);
    return (await page().$('.progress .solved[aria-current]')) !== null;
  };
  /** A protocol has the exercises for which it has fitting bugs. The page that a reader begins with must have all. */
  const begin = async (kind: string, context: TestContext): Promise<string | undefined> => {
    const wasSolved = await isSolved(kind);
    const [slug] = await attributesOf(page(), `.exercise.${kind}`, 'data-slug');
    if (slug === undefined && name !== 'two-phase-commit') context.skip();
    expect([slug, wasSolved]).toEqual([expect.any(String), false]);
    return slug;
  };

  test('backs each answer of Predict with the lamps of its run', async (context) => {
    await begin('predict', context);
    for (const button of await page().$$('[data-answer=wrong]')) await button.click();
    expect(await page().$('.progress .solved')).toBeNull();
    await page().click('[data-answer=right]');
    const answers = await page().$$eval('.choices p:not([hidden])', (all) =>
      all.map((each) => ({
        isRight: each.textContent?.startsWith('Right'),
        names: each.querySelector('code')?.textContent?.split(', ') ?? [],
        link: each.querySelector('a')?.hash ?? '',
      })),
    );
    expect(answers.length).toBeGreaterThan(1);
    for (const { isRight, names, link } of answers) {
      await follow(page(), link);
      const lamps = await textOf(page(), '#stage .lamps');
      for (const each of names)
        expect(lamps).toContain(`${each}: ${isRight ? 'violated' : 'holds'}`);
    }
    expect(await isSolved('predict')).toBe(true);
  });

  test('has a Break that its buttons solve', async (context) => {
    await begin('break', context);
    await clickFor(page(), '.exercise .primary');
    const count = Number(/(\d+) events are/.exec(await textOf(page(), '#banner .task'))?.[1]);
    for (let taken = 0; taken < count && (await page().$('#banner .task')); taken++) {
      const [option] = await attributesOf(page(), '#banner [data-hint]', 'data-hint');
      await clickFor(page(), `#options [data-option="${option}"]`);
    }
    expect(await isSolved('break')).toBe(true);
  });

  test('has a Repair that fails until its file is restored, and keeps the progress', async (context) => {
    const slug = await begin('repair', context);
    await clickFor(page(), '.exercise .primary');
    expect(await check(page())).toBe('violation');
    const { file = '' } = site.bugsOf(name).find((bug) => bug.slug === slug)?.code?.edits[0] ?? {};
    const editor = '.pane:last-child .cm-content';
    await page().focus(editor);
    await page().keyboard.down('Control');
    await page().keyboard.press('KeyA');
    await page().keyboard.up('Control');
    await page().$eval(
      editor,
      (element, text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', text);
        element.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
      },
      readFileSync(file, 'utf8'),
    );
    expect(await check(page())).toBe('ok');
    await page().waitForSelector('#task .solved');
    if (name === 'two-phase-commit') await reload(page());
    expect(await isSolved('repair')).toBe(true);
  });
}
