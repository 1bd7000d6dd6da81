/**
 * Draws a message chart, for the reports and the study site. It needs no script. A row is as tall
 * as its text, so each arrow is an image that spans the rows of a grid from sending to receipt.
 */
import type { ChartRow, MessageChart, Receipt } from '../result/message-chart.ts';
import { xOf } from './lanes.ts';
import { type Markup, markup } from './markup.ts';

interface ChartOptions {
  /** Makes the IDs unique on a page with several charts. */
  readonly id: string;
  /** The attribute `data-<choice>` then makes the title of each row a button, with its index. */
  readonly choice?: string;
}

/** Neighbouring names must fit side by side on a phone, where all lanes share about 19 letters. */
const lettersMax = 19;

export function messageChartView(chart: MessageChart, options: ChartOptions): Markup {
  const { lanes, phases, rows } = chart;
  const room = Math.min(8, lettersMax / lanes.length);
  const isSlanted = lanes.some(
    (name, i) => (name.length + (lanes[i + 1]?.length ?? 0)) / 2 + 0.5 > room,
  );
  const legend = phases.map(
    (name, index) => markup`<span><i style="${toneOf(index)}"></i>${name}</span> `,
  );
  const head = markup`<div class="lane-heads${isSlanted && ' tilted'}">${lanes.map((name) => markup`<b><span>${name}</span></b>`)}<p>${legend}</p></div>`;
  const tips = ['delivered', 'repeated'].map(
    (fate) =>
      markup`<marker id="${options.id}-${fate}" class="${fate}" viewBox="0 0 8 8" refX="11" refY="4" markerUnits="userSpaceOnUse" markerWidth="9" markerHeight="9" orient="auto"><path d="M0 .8 8 4 0 7.2z"/></marker>`,
  );
  const arrows = rows.map((_, row) => arrowsView(chart, row, options.id));
  return markup`<div class="message-chart" style="--lanes:${lanes.length}">${lanes.length > 0 && head}<div class="scroll" tabindex="0" role="group" aria-label="The steps of the run"><div class="chart-grid"><ol>${rows.map(
    (_, row) => rowView(chart, row, options),
  )}</ol><svg aria-hidden="true">${tips}</svg>${arrows}</div></div></div>`;
}

/** The first phase is neutral. The others begin with the tones that differ most. */
function toneOf(phase: number): string {
  return phase < 1
    ? '--c:color-mix(in srgb,var(--soft) 35%,var(--card))'
    : `--c:var(--tone-${[2, 1, 0, 3, 5, 4, 7, 6][(phase - 1) % 8]})`;
}

function rowView(chart: MessageChart, row: number, { choice }: ChartOptions): Markup {
  const { lanes, rows, skipped, loop = rows.length } = chart;
  const { title, lane, received, unreceived, changes, phases } = rows[row] as ChartRow;
  const stripes = phases.map(
    (phase, index) =>
      markup`<i${index === lane && markup` class="acts"`} style="${toneOf(phase)}"></i>`,
  );
  const heading = choice
    ? markup`<button type="button" data-${choice}="${row}">${arrowed(title)}</button>`
    : markup`<b>${arrowed(title)}</b>`;
  const sendings = unreceived.map(
    ({ text, to }) =>
      markup`<small>sends <code>${arrowed(text)}</code>${to.length > 0 && ` to ${to.map((index) => lanes[index]).join(', ')}`}</small>`,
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

function receiptView({ text, from, fate }: Receipt, lanes: readonly string[]): Markup {
  const badge = fate !== 'delivered' && markup` <em>${fate === 'lost' ? 'lost' : 'again'}</em>`;
  return markup` <code class="${fate}">${arrowed(text)}</code>${from && markup`<span class="unseen"> from ${lanes[from.lane]}</span>`}${badge}`;
}

/** The arrows that end in a row, and a short stroke for each message of the row that never does. */
function arrowsView({ lanes, rows }: MessageChart, row: number, id: string): Markup {
  const { lane, received, unreceived } = rows[row] as ChartRow;
  if (lane === undefined) return markup``;
  const x = (position: number): string => `${xOf(position, lanes.length)}%`;
  const arrows = received.map(
    ({ from, fate }) =>
      from &&
      markup`<svg class="${fate}" style="grid-row:${from.row + 1}/${row + 1}" aria-hidden="true"><line x1="${x(from.lane)}" x2="${x(lane)}" y2="100%" marker-end="url(#${id}-${fate})"/></svg>`,
  );
  const sides = new Set(
    unreceived.flatMap(({ to }) =>
      to.length === 0 ? [-1, 1] : to.map((other) => Math.sign(other - lane)),
    ),
  );
  const strokes = [...sides].map(
    (side) => markup`<line x1="${x(lane)}" x2="${x(lane + 0.45 * side)}" y2="9"/>`,
  );
  return markup`${arrows}${sides.size > 0 && markup`<svg class="open" style="grid-row:${row + 1}/${row + 2}" aria-hidden="true">${strokes}</svg>`}`;
}

export const messageChartStyle = `
.message-chart { container-type: inline-size; font-size: 13px; line-height: 18px; }
.message-chart > * { --lane: min(4rem, 40cqw / max(var(--lanes), 1)); --width: calc(var(--lanes) * var(--lane)); }
.lane-heads { display: flex; align-items: end; padding: 8px 10px 5px 28px; border-bottom: 1px solid var(--line); font-size: 12px; }
.lane-heads > b { position: relative; display: flex; flex: none; justify-content: center; width: var(--lane); white-space: nowrap; }
.lane-heads.tilted { min-height: 4.2rem; overflow: hidden; }
.tilted > b > span { position: absolute; left: 50%; bottom: -6px; transform: rotate(-42deg); transform-origin: 0 50%; }
.message-chart .lane-heads p { flex: 1; margin: 0 0 0 28px; color: var(--soft); text-align: right; }
.lane-heads p span { margin-left: 6px; white-space: nowrap; }
.lane-heads i { display: inline-block; width: 9px; height: 9px; margin-right: 4px; border-radius: 2px; background: var(--c); }
.chart-grid { position: relative; display: grid; grid-template-columns: minmax(0, 1fr); overflow: hidden; }
.chart-grid > ol { display: contents; }
.chart-grid li { display: grid; grid-template-columns: 28px var(--width) minmax(0, 1fr); margin: 0; }
.chart-grid li > div { padding: 4px 8px; overflow-wrap: anywhere; }
.step-number { padding: 4px 5px 0 0; color: var(--soft); font-size: 11px; text-align: right; }
.stripes { display: flex; }
.stripes i { position: relative; top: 13px; flex: 1; background: linear-gradient(var(--c) 0 0) center / 5px 100% no-repeat; }
.stripes .acts::after { content: ""; position: absolute; z-index: 1; top: -4.5px; left: calc(50% - 4.5px); width: 9px; height: 9px; border-radius: 50%; background: var(--ink); }
.chart-grid svg { position: absolute; top: 13px; left: 28px; width: var(--width); height: 100%; overflow: visible; pointer-events: none; }
.chart-grid :is(svg, marker, code) { color: var(--network); } .chart-grid line { stroke: currentColor; stroke-width: 1.4; } .chart-grid path { fill: currentColor; }
.chart-grid :is(.repeated, .lost) { color: var(--faults); } .chart-grid .repeated line { stroke-width: 2.2; } .chart-grid .open line { stroke-dasharray: 3 2; }
.message-chart .chart-grid :is(p, code) { margin: 0; padding: 0; background: none; font: 11.5px / 16px var(--mono); font-variant-ligatures: none; }
.chart-grid p span { display: inline-block; margin-right: 10px; } .chart-grid :is(p, code, b, button) b { font-weight: inherit; white-space: nowrap; }
.chart-grid :is(small, strong) { display: block; } .chart-grid small { color: var(--soft); font-size: 11.5px; } .chart-grid small code { color: inherit; }
.chart-grid em { padding: 0 6px; border-radius: 8px; background: var(--faults); color: var(--card); font-size: 11px; font-style: normal; font-weight: 700; white-space: nowrap; }
.chart-grid .repeats { box-shadow: inset 3px 0 var(--faults); } .chart-grid strong { color: var(--faults); }
.unseen { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap; }
`;
