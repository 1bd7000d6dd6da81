/**
 * Draws a message chart, for the reports and the study site. It needs no script. A row is as tall
 * as its text, so each arrow is an image that spans the rows of a grid from sending to receipt.
 */

import { type Markup, markup } from '../../lib/markup.ts';
import type { ChartRow, MessageChart, Receipt } from '../result/message-chart.ts';
import { arrowsView } from './message-chart-arrows.ts';

interface ChartOptions {
  /** Makes the IDs unique on a page with several charts. */
  readonly id: string;
  /** The attribute `data-<choice>` then makes the title of each row a button, with its index. */
  readonly choice?: string;
}

export function messageChartView(chart: MessageChart, options: ChartOptions): Markup {
  const { lanes, rows } = chart;
  const tips = ['delivered', 'repeated'].map(
    (fate) =>
      markup`<marker id="${options.id}-${fate}" class="${fate}" viewBox="0 0 8 8" refX="11" refY="4" markerUnits="userSpaceOnUse" markerWidth="9" markerHeight="9" orient="auto"><path d="M0 .8 8 4 0 7.2z"/></marker>`,
  );
  const arrows = rows.map((_, row) => arrowsView(chart, row, options.id));
  return markup`<div class="message-chart" style="--lanes:${lanes.length}">${lanes.length > 0 && headView(chart)}<div class="scroll" tabindex="0" role="group" aria-label="The steps of the run"><div class="chart-grid"><ol>${rows.map(
    (_, row) => rowView(chart, row, options),
  )}</ol><svg aria-hidden="true">${tips}</svg>${arrows}</div></div></div>`;
}

/** The number of letters that all lanes share on a phone, and in a chart of at least 37rem. */
const lettersMax = { narrow: 19, wide: 32 } as const;

/** The names are tilted where neighbours would not fit side by side. */
function headView({ lanes, phases }: MessageChart): Markup {
  const overlap = (letters: number): boolean =>
    lanes.some(
      (name, i) =>
        (name.length + (lanes[i + 1]?.length ?? 0)) / 2 + 0.5 > Math.min(8, letters / lanes.length),
    );
  const tilt = overlap(lettersMax.wide) ? ' tilted' : overlap(lettersMax.narrow) && ' tilted roomy';
  const longest = Math.max(...lanes.map(({ length }) => length));
  const legend = phases.map(
    (name, index) => markup`<span><i style="${toneOf(index)}"></i>${name}</span> `,
  );
  return markup`<div class="lane-heads${tilt}" style="--longest:${longest};--last:${lanes.at(-1)?.length}">${lanes.map((name) => markup`<b><span>${name}</span></b>`)}<p>${legend}</p></div>`;
}

/** The first phase is neutral. The next three differ from the green and red of the arrows. */
function toneOf(phase: number): string {
  return phase < 1
    ? '--c:color-mix(in srgb,var(--soft) 50%,var(--card))'
    : `--c:var(--tone-${[2, 1, 3, 0, 5, 4, 7, 6][(phase - 1) % 8]})`;
}

function rowView(chart: MessageChart, row: number, { choice }: ChartOptions): Markup {
  const { lanes, rows, skipped, loop = rows.length } = chart;
  const { title, lane, received, unreceived, changes, phases } = rows[row] as ChartRow;
  const stripes = phases.map(
    (phase, index) =>
      markup`<i${index === lane && markup` class="acts"`} style="${toneOf(phase)}${phase < 0 && phases.some((each) => each >= 0) && ';--thickness:2px'}"></i>`,
  );
  // A long title breaks after its parenthesis, and not inside its first argument.
  const call = title
    .split(/(?<=^\w+\()/)
    .map((part, i) => markup`${i > 0 && markup`<wbr>`}${arrowed(part)}`);
  const heading = choice
    ? markup`<button type="button" data-${choice}="${row}">${call}</button>`
    : markup`<b>${call}</b>`;
  const sendings = unreceived.map(
    ({ text, to }) =>
      markup`<small>sends <code>${arrowed(text)}</code>${to.length > 0 && ` to ${to.map((index) => lanes[index]).join(', ')}`} (not received)</small>`,
  );
  const ending = loop === row ? 'this state lasts' : 'the marked steps repeat';
  return markup`<li${row >= loop && markup` class="repeats"`}${!choice && markup` data-stop="${row}"`} style="grid-row:${row + 1}"><span class="step-number">${skipped + row + 1}</span><span class="stripes">${stripes}</span><div>${heading}${
    lane !== undefined && markup`<span class="unseen"> at ${lanes[lane]}</span>`
  }${received.map((receipt) => markup`${received.length > 1 && markup`<br>`}${receiptView(receipt, lanes)}`)}${
    changes.length > 0 &&
    markup`<p>${changes.map((text) => markup`<span>${arrowed(text)}</span> `)}</p>`
  }${sendings}${row === rows.length - 1 && row >= loop && markup`<strong>↺ ${ending} for ever</strong>`}</div></li>`;
}

/** Browsers would break a line inside `->` and `|->`. */
function arrowed(text: string): Markup {
  const parts = text.split(/(\|->| ->(?= ))/);
  return markup`${parts.map((part, i) => (i % 2 === 0 ? part : part === ' ->' ? ' →' : markup`<b>${part}</b>`))}`;
}

const badges: Readonly<Record<Receipt['fate'], Markup | undefined>> = {
  delivered: undefined,
  repeated: markup` <em>again</em>`,
  continued: markup` <span class="aside">(same delivery)</span>`,
  lost: markup` <em>lost</em>`,
  discarded: markup` <span class="aside">(already received)</span>`,
};

function receiptView({ text, from, fate }: Receipt, lanes: readonly string[]): Markup {
  return markup` <code class="${fate}">${arrowed(text)}</code>${from && markup`<span class="unseen"> from ${lanes[from.lane]}</span>`}${badges[fate]}`;
}

export const messageChartStyle = `
.message-chart { container-type: inline-size; font-size: 13px; line-height: 18px; }
.message-chart > * { --lane: min(4rem, 40cqw / max(var(--lanes), 1)); --width: calc(var(--lanes) * var(--lane)); }
.lane-heads { display: flex; align-items: end; padding: 8px 10px 5px 28px; border-bottom: 1px solid var(--line); font-size: 12px; }
.lane-heads > b { position: relative; display: flex; flex: none; justify-content: center; width: var(--lane); white-space: nowrap; }
.lane-heads.tilted { min-height: calc(26px + var(--longest) * 5.8px); overflow: hidden; }
.tilted > b > span { position: absolute; left: 50%; bottom: -6px; transform: rotate(-42deg); transform-origin: 0 50%; }
.message-chart .lane-heads p { flex: 1; margin: 0 0 0 8px; color: var(--soft); }
.message-chart .tilted p { margin-left: max(8px, var(--last) * 6.5px + 10px - var(--lane) / 2); }
@container (min-width: 37rem) { .lane-heads.roomy { min-height: 0; } .roomy > b > span { position: static; transform: none; } .message-chart .roomy p { margin-left: 8px; } }
.lane-heads p span { margin-right: 6px; white-space: nowrap; }
.lane-heads i { display: inline-block; width: 9px; height: 9px; margin-right: 4px; border-radius: 2px; background: var(--c); }
.chart-grid { position: relative; display: grid; grid-template-columns: minmax(0, 1fr); overflow: hidden; }
.chart-grid > ol { display: contents; }
.chart-grid li { display: grid; grid-template-columns: 28px var(--width) minmax(0, 1fr); margin: 0; }
.chart-grid li > div { padding: 4px 8px; overflow-wrap: anywhere; }
.step-number { padding: 4px 5px 0 0; color: var(--soft); font-size: 11px; text-align: right; }
.stripes { display: flex; }
.stripes i { position: relative; top: 13px; flex: 1; background: linear-gradient(var(--c) 0 0) center / var(--thickness, 5px) 100% no-repeat; }
.stripes .acts::after { content: ""; position: absolute; z-index: 1; top: -4.5px; left: calc(50% - 4.5px); width: 9px; height: 9px; border-radius: 50%; background: var(--ink); }
.chart-grid svg { position: absolute; top: 13px; left: 28px; width: var(--width); height: 100%; overflow: visible; pointer-events: none; }
.chart-grid :is(svg, marker, code) { color: var(--network); } .chart-grid line { stroke: currentColor; stroke-width: 1.4; } .chart-grid path { fill: currentColor; }
.chart-grid :is(.repeated, .lost) { color: var(--faults); } .chart-grid .repeated line { stroke-width: 2.2; } .chart-grid :is(.open, .lost, .global) line { stroke-dasharray: 3 2; }
.chart-grid :is(.global, .discarded, .aside) { color: var(--soft); } .chart-grid .aside { font-size: 11.5px; white-space: nowrap; }
.chart-grid text { fill: currentColor; font: 700 18px var(--sans); text-anchor: middle; dominant-baseline: central; }
.message-chart .chart-grid :is(p, code) { margin: 0; padding: 0; background: none; font: 11.5px / 16px var(--mono); font-variant-ligatures: none; }
.chart-grid p span { display: inline-block; margin-right: 10px; } .chart-grid :is(p, code, b, button) b { font-weight: inherit; white-space: nowrap; }
.chart-grid :is(small, strong) { display: block; } .chart-grid small { color: var(--soft); font-size: 11.5px; } .chart-grid small code { color: inherit; }
.chart-grid em { padding: 0 6px; border-radius: 8px; background: var(--faults); color: var(--card); font-size: 11px; font-style: normal; font-weight: 700; white-space: nowrap; }
.chart-grid .repeats { box-shadow: inset 3px 0 var(--faults); } .chart-grid strong { color: var(--faults); }
.unseen { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap; }
`;
