/**
 * No result outlives its text, and no edit is lost. site.test.ts runs this. The tests that load
 * many pages or grade many stages are in the nightly suite.
 */
import type { Dialog, Page } from 'puppeteer-core';
import { afterEach, describe, expect, test } from 'vitest';
import { labFolder } from '../../scripts/new/lab-files.ts';
import { isNightly } from '../effort.ts';
import { releasedLinks } from '../released-links.ts';
import { solvedText } from './lab-grade.ts';
import {
  attributesOf,
  check,
  clickFor,
  copiedLink,
  follow,
  pressWithControl,
  reload,
  type Site,
  textOf,
  textsOf,
  typeAtStart,
  write,
} from './open-site.ts';

type Open = (address: string) => Promise<Page>;

export function testEdits(site: Site): void {
  const pages: Page[] = [];
  const open: Open = async (address) => {
    pages.push(await site.open(address));
    return pages.at(-1) as Page;
  };
  afterEach(async () => {
    await pages[0]?.evaluate(() => localStorage.clear());
    for (const page of pages.splice(0)) await page.close();
    expect(site.takeErrors()).toEqual([]);
  });
  describe('just before a reload', () => testReload(open));
  describe('with a full storage', () => testFullStorage(open));
  describe('in the playground', () => testPlayground(open));
  describe('in the Code tab', () => testCode(open));
  describe('in Explore', () => testExplore(open));
  describe('in a lab', () => testLab(open));
}

const isOutdated = async (page: Page) => (await textOf(page, '#outdated')) !== '';

function testReload(open: Open): void {
  const link = `playground.html${releasedLinks[0]?.fragment}`;
  /** Pastes, and navigates in the same task, so that no timer or promise runs in between. */
  const pasteAnd = async (page: Page, go: 'reload' | 'leave'): Promise<void> => {
    await typeAtStart(page, '');
    await page.$eval(
      '.cm-content',
      (content, way) => {
        const event = new ClipboardEvent('paste', { clipboardData: new DataTransfer() });
        event.clipboardData?.setData('text/plain', 'mine');
        content.dispatchEvent(event);
        delete document.body.dataset.shows;
        if (way === 'reload') location.reload();
        else location.hash = '';
      },
      go,
    );
    await page.waitForSelector('body[data-shows]');
  };
  const isEdited = async (page: Page): Promise<boolean> => {
    await typeAtStart(page, '');
    await page.waitForSelector('.cm-focused .cm-line:first-child.cm-activeLine');
    return (await textOf(page, '.cm-line')).startsWith('mine');
  };

  test.each([
    ['a link to the playground', link],
    ['the playground', 'playground.html'],
    ['the Code tab', 'two-phase-commit.html#view=code'],
    ['a lab', 'lab-commit.html'],
  ])('is kept by %s', async (_, address) => {
    const page = await open(address);
    await pasteAnd(page, 'reload');
    expect(await isEdited(page)).toBe(true);
  });

  test('comes back with Back, and changes neither the draft nor the link', async () => {
    const page = await open(link);
    await pasteAnd(page, 'leave');
    expect(await isEdited(page)).toBe(false);
    await page.goBack();
    await page.waitForSelector('[data-keep]');
    expect(await isEdited(page)).toBe(true);
    await follow(page, '');
    await follow(page, link.replace('playground.html', ''));
    expect(await isEdited(page)).toBe(false);
  });
}

function testFullStorage(open: Open): void {
  const fillStorage = (page: Page) =>
    page.evaluate(() => {
      for (let size = 2 ** 22; size >= 1; size /= 2)
        try {
          localStorage.filler = (localStorage.filler ?? '') + 'x'.repeat(size);
        } catch {}
    });

  test('is reported, and the page asks before it closes', async () => {
    const page = await open('playground.html');
    await fillStorage(page);
    await typeAtStart(page, 'mine');
    expect(await textOf(page, '#stored')).toMatch(/cannot save/);
    const asked = new Promise<Dialog>((resolve) => page.once('dialog', resolve));
    await page.evaluate(() => void setTimeout(() => location.reload()));
    await (await asked).dismiss();
    expect(await textOf(page, '.cm-line')).toMatch(/^mine/);
  });

  test('can be restored after "Undo all edits" and a reload', async () => {
    const page = await open('two-phase-commit.html#view=code');
    await typeAtStart(page, 'mine');
    await fillStorage(page);
    await page.click('#reset');
    expect(await textOf(page, '#stored')).toBe('Saved');
    await page.evaluate(() => localStorage.removeItem('filler'));
    await reload(page);
    await page.click('#restore');
    expect(await textOf(page, '#edited')).toMatch(/\.tla/);
  });
}

function testPlayground(open: Open): void {
  const openWith = async (next: string): Promise<Page> => {
    const page = await open('playground.html');
    await write(page, `---- MODULE M ----\nVARIABLE x\nInit == x = {}\nNext == ${next}\n====`);
    await write(page, 'INIT Init NEXT Next', '#config');
    return page;
  };
  const take = async (page: Page, selector: string): Promise<void> => {
    await page.$eval(selector, (button) => (button as HTMLElement).click());
    await page.waitForSelector('.walker[aria-busy=false]');
  };

  test('outdates a verdict until it is undone, and a walk with its link', async () => {
    const page = await openWith("x' = x");
    expect([await check(page), await isOutdated(page)]).toEqual(['ok', false]);
    await typeAtStart(page, ' ', '#config');
    expect(await isOutdated(page)).toBe(true);
    await page.keyboard.press('Backspace');
    expect(await isOutdated(page)).toBe(false);
    const withoutRun = await copiedLink(page, '#share');
    await take(page, '#walk');
    expect(await copiedLink(page, '#share')).not.toBe(withoutRun);
    await typeAtStart(page, ' ');
    await page.waitForSelector('[data-choice]', { hidden: true });
    const outdated = await copiedLink(page, '#share');
    await follow(page, new URL(outdated).hash);
    expect(await page.$('[data-run]')).toBeNull();
  });

  test('comes back with undo after a link has replaced the draft', async () => {
    const page = await openWith("x' = x");
    await follow(page, releasedLinks[0]?.fragment ?? '');
    page.once('dialog', (dialog) => dialog.accept());
    await clickFor(page, '[data-keep]');
    expect(await textOf(page, '#module')).not.toContain('MODULE M -');
    await page.focus('#module .cm-content');
    await pressWithControl(page, 'z');
    await reload(page);
    expect(await textOf(page, '#module')).toContain('MODULE M -');
  });

  test.runIf(isNightly)('links an error to its line', async () => {
    const page = await openWith("x' = y");
    expect(await check(page)).toBe('error');
    expect(await textOf(page, '.cm-error')).toMatch(/^Next/);
    await page.click('[data-place]');
    expect(await textOf(page, '.cm-focused .cm-activeLine')).toMatch(/^Next/);
  });

  test.runIf(isNightly)(
    'takes one step for a double click, and shortens a huge value',
    async () => {
      const page = await openWith("x' = SUBSET x");
      await take(page, '#walk');
      for (const clickCount of [1, 2]) {
        await page.$eval(
          '[data-choice]',
          (button, detail) =>
            button.dispatchEvent(new MouseEvent('click', { bubbles: true, detail })),
          clickCount,
        );
        await page.waitForSelector('.walker[aria-busy=false]');
      }
      expect(await textOf(page, '.walker [role=status]')).toMatch(/^2\./);
      for (let step = 0; step < 4; step++) await take(page, '[data-choice]');
      expect(await textOf(page, '#results')).toMatch(/shortened from/);
      expect((await textOf(page, '#results')).length).toBeLessThan(500_000);
      await check(page);
      expect((await textOf(page, '#results')).length).toBeLessThan(500_000);
    },
  );
}

function testCode(open: Open): void {
  const code = '.pane:last-child';
  const file = 'impl/two-phase-commit/coordinator.ts';
  const firstLine = async (page: Page): Promise<string> => {
    await typeAtStart(page, '', code);
    await page.waitForSelector(`${code} .cm-line:first-child.cm-activeLine`);
    return textOf(page, `${code} .cm-line`);
  };

  test('survives Back, a reload and "Undo all edits", and outdates the result', async () => {
    const page = await open(`two-phase-commit.html#file=${file}`);
    await typeAtStart(page, '@', code);
    expect(await check(page)).toBe('error');
    await follow(page, '#view=reference');
    await follow(page, '#view=code');
    await typeAtStart(page, 'b', code);
    expect(await isOutdated(page)).toBe(true);
    await page.goBack();
    await page.goBack();
    await reload(page);
    expect([await firstLine(page), await textOf(page, '#task')]).toEqual(['b@/**', '']);
    await page.click('#reset');
    expect(await firstLine(page)).toBe('/**');
    await page.click('#restore');
    expect(await firstLine(page)).toBe('b@/**');
  });

  test.runIf(isNightly)(
    'is kept beside the edits of a link, and of the other version',
    async () => {
      const page = await open(`two-phase-commit.html#file=${file}`);
      await typeAtStart(page, 'a', code);
      const link = new URL(await copiedLink(page, '#share-edits')).hash;
      await follow(page, link);
      expect(await textOf(page, '#task')).toBe('');
      await typeAtStart(page, 'b', code);
      await follow(page, link);
      await typeAtStart(page, 'unread', code);
      expect(await firstLine(page)).toBe('a/**');
      await page.click('[data-agree]');
      await page.click('#restore');
      expect(await firstLine(page)).toBe('ba/**');
      await follow(page, '#view=explore');
      await page.waitForSelector('#unedited', { visible: true });
      const textbook = await open('two-phase-commit-textbook.html#view=code');
      expect(await textOf(textbook, '#view-code .version b')).toBe('textbook version');
      expect(await textOf(textbook, '#edited')).toBe('');
    },
  );
}

function testExplore(open: Open): void {
  test.runIf(isNightly)('keeps the run, the focus and "All steps"', async () => {
    const page = await open('two-phase-commit.html#view=explore');
    await page.click('#detail');
    await page.focus('#stage .cluster [data-node=client]');
    await page.keyboard.press('Enter');
    await page.waitForSelector('#banner .own');
    expect(await attributesOf(page, ':focus', 'data-node')).toEqual(['client']);
    const run = page.url();
    await clickFor(page, '.tabs [data-view=lesson]');
    await reload(page);
    await clickFor(page, '.tabs [data-view=explore]');
    expect(page.url()).toBe(run);
    expect(await page.$('#detail:checked')).not.toBeNull();
  });

  test.runIf(isNightly)('closes a menu with Escape, and the search with Tab', async () => {
    const page = await open('two-phase-commit.html#view=explore');
    await page.$eval('.arrow.flying', (arrow) =>
      arrow.dispatchEvent(new MouseEvent('click', { bubbles: true })),
    );
    await page.waitForSelector('#menu :focus');
    await page.keyboard.press('Escape');
    expect(await page.$('#menu[hidden]')).not.toBeNull();
    await page.type('#search', 'commit');
    await page.waitForSelector('#found[data-query=commit]:not([hidden])');
    await page.keyboard.press('Tab');
    expect(await page.$('#found[hidden]')).not.toBeNull();
  });
}

function testLab(open: Open): void {
  const lab = labFolder('lab-commit');
  const ticks = (page: Page) => textsOf(page, '.stages .solved b');
  const pass = async (page: Page, stage: string, text: string): Promise<void> => {
    await follow(page, `#stage=${stage}`);
    await write(page, text);
    expect(await check(page), stage).toBe('ok');
  };

  test('takes away a tick, also during the check', async () => {
    const page = await open('lab-commit.html#stage=invariant');
    await write(page, solvedText(lab, 'invariant'));
    await page.$eval('#check', (button) => {
      (button as HTMLElement).click();
      document.querySelector<HTMLElement>('.cm-content')?.focus();
      const event = new ClipboardEvent('paste', { clipboardData: new DataTransfer() });
      event.clipboardData?.setData('text/plain', '@');
      document.activeElement?.dispatchEvent(event);
    });
    await page.waitForSelector('#results[data-verdict=ok]');
    expect([await ticks(page), await textOf(page, '#passed')]).toEqual([[], '']);
    expect(await isOutdated(page)).toBe(true);
    await page.keyboard.press('Backspace');
    expect([await ticks(page), await isOutdated(page)]).toEqual([['Invariant'], false]);
  });

  test('that fails a check loses the tick only until it is undone', async () => {
    const page = await open('lab-commit.html');
    await pass(page, 'invariant', solvedText(lab, 'invariant'));
    await write(page, solvedText(lab, 'invariant').replaceAll('==', '== =='));
    expect([await check(page), await ticks(page)]).toEqual(['error', []]);
    await write(page, solvedText(lab, 'invariant'));
    expect(await ticks(page)).toEqual(['Invariant']);
  });

  test.runIf(isNightly)('of the module takes away the tick of code that passed alone', async () => {
    const page = await open('lab-commit.html');
    await pass(page, '1', solvedText(lab, '1'));
    await follow(page, '#stage=module');
    expect(await ticks(page)).toEqual(['1']);
    await write(page, solvedText(lab, 'module'));
    expect(await ticks(page)).toEqual([]);
  });

  test.runIf(isNightly)('passes every stage only with the present drafts', async () => {
    const page = await open('lab-commit.html');
    await pass(page, 'invariant', solvedText(lab, 'invariant'));
    await pass(page, 'module', solvedText(lab, 'module'));
    const numbered = lab.stages.filter(({ part }) => part === 2).map(({ id }) => id);
    const solution = solvedText(lab, '1');
    for (const id of numbered) await pass(page, id, id === '1' ? `${solution}\n` : solution);
    expect(await textOf(page, '#passed')).toMatch(/since they passed stage 1\./);
    await page.click('[data-again]');
    await page.waitForSelector('#passed a');
    expect(await textOf(page, '#passed')).toMatch(/every stage/);
    const front = await open('index.html');
    expect(await textOf(front, '[data-lab=lab-commit] small')).toMatch(/Every stage/);
    await follow(page, '#stage=module');
    await typeAtStart(page, ' ');
    expect(await ticks(page)).toEqual(['Invariant']);
    await follow(page, '#stage=1');
    await follow(page, '#stage=module');
    await page.focus('.cm-content');
    await pressWithControl(page, 'z');
    expect(await ticks(page)).toHaveLength(lab.stages.length);
  });
}
