/**
 * The space-time diagram. It is drawn once per run, and the CSS variable `--at` moves the highlight
 * and the dimming to the current step. Widths are percentages, so that all nodes fit on any screen,
 * and heights are rows. The rows are a list of sentences, which also serves screen readers.
 */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { Diagram, Lane } from '../player/diagram.ts';
import type { Phase } from '../player/lanes.ts';

const rowHeight = 26;

/** The middle of a row. */
const y = (row: number) => (row + 0.5) * rowHeight;
/** A percentage of the width, rounded because a diagram has hundreds of them. */
const share = (part: number) => Number((part * 100).toFixed(2));

export function diagramView(diagram: Diagram): Markup {
  const { lanes, rows, arrows, phases } = diagram;
  const x = new Map(lanes.map(({ node }, i) => [node, share((i + 0.5) / lanes.length)] as const));
  const height = rows.length * rowHeight;
  const steps = rows.map(
    ({ sentence, isBad }, row) =>
      markup`<li${isBad && markup` class="bad"`} data-stop="${row}" title="${sentence}"><span>${sentence}</span></li>`,
  );
  return markup`<div class="sheet"><div class="band"></div>
<svg height="${height}" aria-hidden="true" focusable="false"><defs><marker id="head" viewBox="0 0 8 8" refX="8" refY="4" markerWidth="7" markerHeight="7" orient="auto"><path d="M0 .8 8 4 0 7.2z"/></marker></defs>
${lanes.map((lane) => laneView(lane, x.get(lane.node) ?? 0, rows.length, phases))}
${arrows.map((arrow, index) => arrowView(arrow, index, x))}
${rows.map(({ node, isFault }, row) => {
  const at = x.get(node);
  if (at === undefined)
    return markup`<line class="cut" x1="0" x2="100%" y1="${y(row)}" y2="${y(row)}"/>`;
  return markup`<circle${isFault && markup` class="fault"`} cx="${at}%" cy="${y(row)}" r="4"/>`;
})}</svg>
<ol class="rows">${steps}</ol><div class="veil"></div></div>`;
}

/** A node's initial phase gets the neutral colour. */
function toneOf(phase: Phase | undefined, phases: readonly string[]): string {
  if (phase === undefined || phase.from < 0) return 'tone-none';
  return phase.name === 'down' ? 'tone-down' : `tone-${phases.indexOf(phase.name) % 8}`;
}

function laneView({ phases }: Lane, x: number, count: number, known: readonly string[]): Markup {
  const whole = markup`<line class="lane" x1="${x}%" x2="${x}%" y1="0" y2="${count * rowHeight}"/>`;
  const parts = phases.map((phase) => {
    const { from, to } = phase;
    const [top, bottom] = [from < 0 ? 0 : y(from), to >= count ? count * rowHeight : y(to)];
    return markup`<line class="phase ${toneOf(phase, known)}" x1="${x}%" x2="${x}%" y1="${top}" y2="${bottom}"/>`;
  });
  return markup`${whole}${parts}`;
}

type Arrow = Diagram['arrows'][number];

function arrowView(arrow: Arrow, index: number, x: ReadonlyMap<string, number>): Markup {
  const { label, source, dest, sent, ended, fate } = arrow;
  const [from, to] = [x.get(source) ?? 0, x.get(dest) ?? 0];
  const isDelivered = fate === 'delivered';
  // The line of a message that never arrives ends partway.
  const tip = isDelivered ? to : share((from + (to - from) * 0.55) / 100);
  const end = y(ended ?? sent + 0.45);
  const line = (kind: Markup) =>
    markup`<line ${kind} x1="${from}%" y1="${y(sent)}" x2="${tip}%" y2="${end}"/>`;
  // The label goes beside the arrow if there is room, and otherwise behind its head.
  const before = to > from === label.length * 6 + 12 < (to > from ? to : 100 - to) * 3.3;
  // Labels between two rows would overlap the others.
  const text = isDelivered
    ? Number.isInteger(ended) &&
      markup`<text x="${to}%" y="${end}" dx="${before ? -9 : 9}" dy="-6" text-anchor="${before ? 'end' : 'start'}">${label}</text>`
    : fate === 'dropped' &&
      markup`<text x="${tip}%" y="${end}" dy="4" text-anchor="middle">×</text>`;
  const kind = { delivered: '', dropped: 'lost', 'under way': 'open' }[fate];
  return markup`<g class="arrow ${kind}" data-arrow="${index}"><title>${label} from ${source} to ${dest}</title>${line(markup`class="target"`)}${line(markup`${isDelivered && markup`marker-end="url(#head)"`}`)}${text}</g>`;
}

/** The node names, each with its phase at this stop. With `hasFaults`, they and the gaps between them are buttons. */
export function headsView({ lanes, phases }: Diagram, stop: number, hasFaults: boolean): Markup {
  const crowded = lanes.length > 5 ? ' crowded' : '';
  return markup`${lanes.map(({ node, phases: all }, index) => {
    const now = all.find(({ from, to }) => from <= stop && stop < to);
    const inside = markup`<b>${node}</b><span>${now?.name ?? ''}</span>`;
    const classes = `head ${toneOf(now, phases)}${crowded}`;
    if (!hasFaults) return markup`<div class="${classes}" title="${node}">${inside}</div>`;
    const gap = markup`<button type="button" class="gap" tabindex="-1" data-gap="${index}" title="Cut or heal the network here" aria-label="Cut or heal the network before ${node}">⌇</button>`;
    return markup`${index > 0 && gap}<button type="button" class="${classes}" tabindex="-1" data-node="${node}" title="Crash or restart ${node}">${inside}</button>`;
  })}`;
}
