/**
 * The drawing that the study site and the report share: a lane for each node, a row for each step,
 * and an arrow for each message. Positions across are percentages of the enclosing `<svg>`, so that
 * all nodes fit on any screen.
 */

import { type Markup, markup } from '../../lib/markup.ts';
import { actsOn, type EventType, faultOf } from '../../simulation/event.ts';
import type { Arrow } from '../result/scene.ts';

/**
 * A coloured part of a lane, from one row to another. `tone` is a class of `lanesStyle`, such as
 * `tone-down`.
 */
export interface Stripe {
  readonly from: number;
  readonly to: number;
  readonly tone: string;
}

export interface Lanes {
  readonly lanes: readonly { readonly node: string; readonly stripes: readonly Stripe[] }[];
  /** A row without a type is empty. */
  readonly rows: readonly { readonly node: string; readonly type?: EventType }[];
  /** `sent` and `ended` are rows, and may lie between two. */
  readonly arrows: readonly Arrow[];
}

export const rowHeight = 26;

/** The middle of a row. */
export const yOf = (row: number): number => (row + 0.5) * rowHeight;

/** The middle of a lane, rounded because a diagram has hundreds of positions. */
export const xOf = (lane: number, count: number): number =>
  Number(((100 * (lane + 0.5)) / count).toFixed(2));

/**
 * `width`, in pixels, decides where labels fit. `name` makes the IDs unique on a page with several
 * diagrams.
 */
export function lanesView({ lanes, rows, arrows }: Lanes, width: number, name = ''): Markup {
  const nodes = lanes.map(({ node }) => node);
  const height = rows.length * rowHeight;
  const within = (row: number): number => (row < 0 ? 0 : row >= rows.length ? height : yOf(row));
  const lines = lanes.map(({ stripes }, lane) => {
    const x = xOf(lane, lanes.length);
    return markup`<line class="lane" x1="${x}%" x2="${x}%" y1="0" y2="${height}"/>${stripes.map(
      ({ from, to, tone }) =>
        markup`<line class="stripe ${tone}" x1="${x}%" x2="${x}%" y1="${within(from)}" y2="${within(to)}"/>`,
    )}`;
  });
  return markup`<defs><marker id="head${name}" viewBox="0 0 8 8" refX="11" refY="4" markerUnits="userSpaceOnUse" markerWidth="9" markerHeight="9" orient="auto"><path d="M0 .8 8 4 0 7.2z"/></marker></defs>
${lines}
${arrows.map((arrow, index) => arrowView(arrow, index, { nodes, width, name }))}
${rows.map((row, index) => markView(row, yOf(index), nodes))}`;
}

function markView(
  { node, type }: Lanes['rows'][number],
  y: number,
  nodes: readonly string[],
): Markup | undefined {
  // No node observes what happens inside the network.
  if (type === undefined || actsOn({ type }, 'message')) return undefined;
  if (!nodes.includes(node))
    return markup`<line class="everywhere${faultOf({ type }) !== undefined && ' fault'}" x1="0" x2="100%" y1="${y}" y2="${y}"/>`;
  return markup`<circle${faultOf({ type }) !== undefined && markup` class="fault"`} cx="${xOf(nodes.indexOf(node), nodes.length)}%" cy="${y}" r="4"/>`;
}

interface Sheet {
  readonly nodes: readonly string[];
  readonly width: number;
  readonly name: string;
}

const letterWidth = 6;

function arrowView(arrow: Arrow, index: number, { nodes, width, name }: Sheet): Markup {
  const { label, content, source, dest, sent, ended, fate } = arrow;
  const first = Math.max(0, nodes.indexOf(source));
  const last = nodes.indexOf(dest);
  const isDelivered = fate === 'delivered';
  // A message that has not arrived ends between two lanes.
  const short = last < 0 || last === first ? first + 0.45 : last - Math.sign(last - first) / 2;
  const from = xOf(first, nodes.length);
  const to = xOf(isDelivered ? last : short, nodes.length);
  const end = yOf(ended ?? sent + 0.45);
  const line = (kind: Markup | false) =>
    markup`<line ${kind} x1="${from}%" y1="${yOf(sent)}" x2="${to}%" y2="${end}"/>`;
  // The label goes beside the arrow if there is room, and otherwise behind its head.
  const room = ((to > from ? to : 100 - to) * width) / 100;
  const isLeft = to > from === label.length * letterWidth + 12 < room;
  // A row has at most one delivery, so labels do not overlap. One between two rows would.
  const text = isDelivered
    ? Number.isInteger(ended) &&
      markup`<text class="label" x="${to}%" y="${end}" dx="${isLeft ? -9 : 9}" dy="-7" text-anchor="${isLeft ? 'end' : 'start'}">${label}</text>`
    : fate === 'dropped' &&
      markup`<text class="cross" x="${to}%" y="${end}" dy="4" text-anchor="middle">&#215;</text>`;
  const kind = { delivered: '', dropped: 'lost', 'under way': 'open' }[fate];
  return markup`<g class="arrow ${kind}" data-arrow="${index}"><title>${label} from ${source} to ${dest} ${content}</title>${line(markup`class="target"`)}${line(isDelivered && markup`marker-end="url(#head${name})"`)}${text}</g>`;
}

/** For a drawing inside an element of the class `space-time`. */
export const lanesStyle = `
.space-time .lane { stroke: var(--line); stroke-width: 2; }
.space-time .stripe { stroke: var(--c, transparent); stroke-width: 5; }
.space-time .tone-down { stroke: var(--faults); stroke-width: 2; stroke-dasharray: 2 4; }
.space-time circle { fill: var(--ink); } .space-time circle.fault { fill: var(--faults); }
.space-time .everywhere { stroke: var(--faint); stroke-dasharray: 5 4; } .space-time line.fault { stroke: var(--faults); }
.space-time marker path { fill: var(--network); }
.arrow line { stroke: var(--network); stroke-width: 1.25; }
.arrow text { font: 10px var(--mono); fill: var(--network); paint-order: stroke; stroke: var(--card); stroke-width: 3px; stroke-linejoin: round; }
.arrow.lost line, .arrow.open line { stroke-dasharray: 4 3; }
.arrow.lost line { stroke: var(--faults); } .arrow .cross { fill: var(--faults); font-size: 16px; }
.space-time .arrow line.target { stroke: transparent; stroke-width: 14; stroke-dasharray: none; stroke-linecap: round; }
`;
