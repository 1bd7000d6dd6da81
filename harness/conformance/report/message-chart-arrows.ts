/**
 * The lines of a message chart. The height of a row is unknown without a script, so each straight
 * part of a line is an image that spans the rows of the grid between its ends.
 */

import { type Markup, markup } from '../../lib/markup.ts';
import type { ChartRow, MessageChart, Receipt } from '../result/message-chart.ts';
import { xOf } from './lanes.ts';

/** A point at the height of a row's dot. Its lane may be a fraction. */
type Point = NonNullable<Receipt['from']>;

/** The distance that a line keeps from a lane at which it does not end, in lanes. */
const clearance = 0.45;

/** The arrows that end in a row, and a short stroke for each message of the row that never does. */
export function arrowsView(chart: MessageChart, row: number, id: string): Markup {
  const { lane, isGlobal, received, unreceived } = chart.rows[row] as ChartRow;
  if (lane === undefined) {
    const losses = received.flatMap(({ from, to, fate }) =>
      from && fate === 'lost' ? lossView(chart, from, { row, lane: to ?? from.lane }) : [],
    );
    if (losses.length > 0 || !isGlobal) return markup`${losses}`;
    return imageOf('global', [row, row + 1], markup`<line x2="100%"/>`);
  }
  const arrows = received.map(({ from, fate }) => {
    if (from === undefined || fate === 'continued') return undefined;
    const tip = markup` marker-end="url(#${id}-${fate})"`;
    if (from.lane !== lane) return pathView(chart, [from, { row, lane }], { fate, tip });
    // A straight arrow from a node to itself would be hidden by the lane.
    const x = xIn(chart, lane);
    const bend = xIn(chart, lane + clearance);
    const lines = markup`<line x1="${x}" x2="${bend}" y2="50%"/><line x1="${bend}" y1="50%" x2="${x}" y2="100%"${tip}/>`;
    return imageOf(fate, [from.row, row], lines);
  });
  const sides = new Set(
    unreceived.flatMap(({ to }) =>
      to.length === 0 ? [-1, 1] : to.map((other) => Math.sign(other - lane) || 1),
    ),
  );
  const strokes = [...sides].map(
    (side) =>
      markup`<line x1="${xIn(chart, lane)}" x2="${xIn(chart, lane + clearance * side)}" y2="9"/>`,
  );
  return markup`${arrows}${sides.size > 0 && imageOf('open', [row, row + 1], markup`${strokes}`)}`;
}

const xIn = ({ lanes }: MessageChart, lane: number): string => `${xOf(lane, lanes.length)}%`;

const imageOf = (kind: string, [first, last]: readonly [number, number], lines: Markup): Markup =>
  markup`<svg class="${kind}" style="grid-row:${first + 1}/${last + 1}" aria-hidden="true">${lines}</svg>`;

/** A lost message ends in a cross, short of its addressee's lane. */
function lossView(chart: MessageChart, from: Point, { row, lane }: Point): Markup {
  const end = { row, lane: lane - clearance * (Math.sign(lane - from.lane) || -1) };
  const cross = markup`<text x="${xIn(chart, end.lane)}">&#215;</text>`;
  return markup`${pathView(chart, [from, end], { fate: 'lost' })}${imageOf('lost', [row, row + 1], cross)}`;
}

/** A line through the dot of a third node would look like a relay, so it bends around such dots. */
function pathView(
  chart: MessageChart,
  [from, to]: readonly [Point, Point],
  { fate, tip }: { readonly fate: Receipt['fate']; readonly tip?: Markup },
): Markup {
  const slope = (to.lane - from.lane) / (to.row - from.row);
  const bends = chart.rows.slice(from.row + 1, to.row).flatMap(({ lane }, i): Point[] => {
    if (lane === undefined || (lane - from.lane) * (to.lane - lane) <= 0) return [];
    const offset = from.lane + slope * (i + 1) - lane;
    if (Math.abs(offset) > clearance) return [];
    const side = Math.sign(Math.abs(offset) < 0.01 ? slope : offset);
    return [{ row: from.row + 1 + i, lane: lane + clearance * side }];
  });
  const parts = [...bends, to].map((end, i) => {
    const start = bends[i - 1] ?? from;
    const line = markup`<line x1="${xIn(chart, start.lane)}" x2="${xIn(chart, end.lane)}" y2="100%"${end === to && tip}/>`;
    return imageOf(fate, [start.row, end.row], line);
  });
  return markup`${parts}`;
}
