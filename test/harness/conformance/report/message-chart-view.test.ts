/** The drawing of a message chart. The tests of its layout need a browser. */
import puppeteer, { type Browser, type Page } from 'puppeteer-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { counterexamplePage } from '../../../../harness/conformance/report/counterexample-page.ts';
import { messageChartView } from '../../../../harness/conformance/report/message-chart-view.ts';
import type {
  ChartRow,
  MessageChart,
  Receipt,
} from '../../../../harness/conformance/result/message-chart.ts';
import { chromium } from '../../../../scripts/dev/chromium.ts';
import { isWhole } from '../../../effort.ts';

function chartOf(lanes: readonly string[], ...rows: readonly Partial<ChartRow>[]): MessageChart {
  const empty = { title: 'Step', received: [], unreceived: [], changes: [] };
  const phases = lanes.map(() => 0);
  return {
    lanes,
    phases: ['idle', 'busy', 'waiting', 'done'],
    rows: rows.map((row) => ({ ...empty, phases, ...row })),
    skipped: 0,
  };
}

const viewOf = (...rows: readonly Partial<ChartRow>[]): string =>
  messageChartView(chartOf(['a', 'b'], ...rows), { id: 'run' }).text;

/** A message from the first lane of the first row. */
const receipt = (fate: Receipt['fate']): Receipt => ({
  text: 'Ping',
  from: { row: 0, lane: 0 },
  fate,
});

test('marks a step of no node with a line across all lanes', () => {
  expect(viewOf({ isGlobal: true })).toMatch(/class="global".*<line x2="100%"/);
  expect(viewOf({})).not.toContain('<line');
});

test('leads a lost message from its sender to a cross', () => {
  const view = viewOf({ lane: 0 }, { isGlobal: true, received: [{ ...receipt('lost'), to: 1 }] });
  expect(view).toMatch(/<line x1="25%" x2="52.5%".*<text x="52.5%">/);
});

test('draws one arrow for a delivery that takes two steps', () => {
  const steps = (['delivered', 'continued'] as const).map((fate) => ({
    lane: 1,
    received: [receipt(fate)],
  }));
  const view = viewOf({ lane: 0 }, ...steps);
  expect(view.match(/marker-end/g)).toHaveLength(1);
  expect(view).toContain('(same delivery)');
});

test('leads a message from a node to itself beside the lane', () => {
  const view = viewOf({ lane: 0 }, { lane: 0, received: [receipt('delivered')] });
  expect(view).toContain('<line x1="25%" x2="47.5%"');
});

test('says that the listed addressees have not received the message', () => {
  const view = viewOf({ lane: 0, unreceived: [{ text: 'Ping', to: [1] }] });
  expect(view).toContain('to b (not received)');
});

test('tells a lane without a phase from a lane in the first phase', () => {
  expect(viewOf({ phases: [0, -1] }).match(/--thickness/g)).toHaveLength(1);
});

test('does not give the colour of the arrows to the first three phases', () => {
  expect(viewOf({})).not.toContain('--tone-0');
});

describe.runIf(isWhole && chromium !== undefined)('in a browser', () => {
  let browser: Browser;
  let page: Page;
  beforeAll(async () => {
    browser = await puppeteer.launch({ executablePath: chromium!, args: ['--no-sandbox'] });
    page = await browser.newPage();
  }, 60_000);
  afterAll(() => browser?.close());

  async function show(chart: MessageChart, width: number): Promise<void> {
    await page.setViewport({ width, height: 900 });
    await page.setContent(counterexamplePage({ module: 'M', summary: '', report: '', chart }));
  }

  const boxesOf = (selector: string) =>
    page.$$eval(selector, (all) =>
      all.map((each) => {
        const { left, top, right, bottom } = each.getBoundingClientRect();
        return { left, top, right, bottom };
      }),
    );

  test.each([420, 1400])('keeps an arrow off the dot of a third node at %i px', async (width) => {
    const last = { lane: 2, received: [receipt('delivered')] };
    await show(chartOf(['a', 'b', 'c'], { lane: 0 }, { lane: 1 }, last), width);
    const [, dot] = await boxesOf('.acts');
    const x = (dot!.left + dot!.right) / 2;
    const y = dot!.top;
    // Each line descends to the right, so it is the diagonal of its box.
    const distances = (await boxesOf('.delivered line')).map(({ left, top, right, bottom }) => {
      const dx = right - left;
      const dy = bottom - top;
      const share = Math.min(
        1,
        Math.max(0, ((x - left) * dx + (y - top) * dy) / (dx ** 2 + dy ** 2)),
      );
      return Math.hypot(left + share * dx - x, top + share * dy - y);
    });
    expect(Math.min(...distances)).toBeGreaterThan(5);
  });

  test('shows all of a long tilted name', async () => {
    await show(chartOf(['transaction-manager', 'db1', 'db2'], {}), 420);
    const [head] = await boxesOf('.lane-heads');
    const [name] = await boxesOf('.lane-heads b span');
    expect(name!.top).toBeGreaterThanOrEqual(head!.top);
  });

  test('tilts names only where they do not fit, and keeps the legend beside them', async () => {
    const chart = chartOf(['alice', 'bob', 'carol', 'server'], {});
    const transform = () =>
      page.$eval(
        '.lane-heads b span',
        (name) => name.ownerDocument.defaultView!.getComputedStyle(name).transform,
      );
    await show(chart, 420);
    expect(await transform()).not.toBe('none');
    await show(chart, 1400);
    expect(await transform()).toBe('none');
    expect((await boxesOf('.lane-heads p span'))[0]?.left).toBeLessThan(500);
  });

  test('breaks a long title after its parenthesis', async () => {
    await show(chartOf(['a', 'b', 'c'], { title: 'BeginLookup("shop.example")' }), 420);
    const breaks = await page.$eval('li b', (title) => {
      const range = title.ownerDocument.createRange();
      range.selectNodeContents(title.lastChild!);
      return [range.toString(), range.getClientRects().length];
    });
    expect(breaks).toEqual(['"shop.example")', 1]);
  });
});
