/**
 * Draws a scene as a space-time diagram (Lamport 1978) in self-contained SVG: the lanes of the
 * study site, and beside each row its event, spec action and function. Bands show partitions and a
 * forbidden step, and a client's lane is coloured while it has a call open. Tooltips show the
 * content.
 */

import { Markup, markup } from '../../lib/markup.ts';
import { type Scene, type SceneStep, type Stretch, timedEvent } from '../result/scene.ts';
import { type Lanes, lanesStyle, lanesView, rowHeight, xOf, yOf } from './lanes.ts';
import { variablesFor } from './theme.ts';

const laneWidth = 104;
const gutter = 40;
const head = 36;
const letterWidth = 7.3;

/** `name` makes the element IDs unique on a page with several diagrams. */
export function spaceTime(scene: Scene, name = ''): Markup {
  const { nodes, steps, settles } = scene;
  const lanes = lanesOf(scene);
  const across = nodes.length * laneWidth;
  const left = gutter + across + 12;
  const longest = Math.max(30, ...steps.map((step) => lengthOf(step)));
  const width = Math.ceil(left + 40 + letterWidth * longest);
  const height = head + lanes.rows.length * rowHeight + 8;
  const bands = scene.cut.map((cut) => {
    const { from, to } = rowsOf(scene, cut);
    return markup`<g><title>partition: ${cut.links}</title><rect class="partition" x="${gutter}" y="${yOf(from)}" width="${across}" height="${(Math.min(to, lanes.rows.length - 0.5) - from) * rowHeight}"/></g>`;
  });
  const names = nodes.map(
    (node, lane) =>
      markup`<text class="name" x="${gutter + (across * xOf(lane, nodes.length)) / 100}" y="${head - 13}">${node}</text>`,
  );
  const settling =
    settles !== undefined &&
    markup`<line class="everywhere" x1="${gutter}" x2="${gutter + across}" y1="${yOf(settles)}" y2="${yOf(settles)}"/><text class="soft" x="${left}" y="${yOf(settles) + 4}">the faults stop</text>`;
  return markup`<svg class="space-time" xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"
  viewBox="0 0 ${width} ${height}" role="img" aria-label="space-time diagram, ${steps.length} events">
<style>${style}</style>
<rect class="paper" width="100%" height="100%" rx="12"/>${names}<line class="rule" x1="0" x2="100%" y1="${head}" y2="${head}"/>
<g transform="translate(0 ${head})">${bands}${settling}
${steps.map((step, index) => stepView(step, index, { left, y: yOf(rowOf(scene, index)) }))}
<svg x="${gutter}" width="${across}" height="${height - head}" overflow="visible" aria-hidden="true">${lanesView(lanes, across, name)}</svg></g></svg>`;
}

/** Leaves an empty row for the caption before the first step of settling. */
const rowOf = ({ settles = Infinity }: Scene, index: number): number =>
  index + (index >= settles ? 1 : 0);

function rowsOf(scene: Scene, { from, to = scene.steps.length }: Stretch): Required<Stretch> {
  return { from: rowOf(scene, from), to: rowOf(scene, to) };
}

function lanesOf(scene: Scene): Lanes {
  const { nodes, steps, arrows, calls, down, settles } = scene;
  const stripes = (node: string, all: readonly (Stretch & { node: string })[], tone: string) =>
    all.filter((each) => each.node === node).map((each) => ({ ...rowsOf(scene, each), tone }));
  const rows: Lanes['rows'] = steps;
  return {
    lanes: nodes.map((node) => ({
      node,
      stripes: [...stripes(node, calls, 'tone-call'), ...stripes(node, down, 'tone-down')],
    })),
    rows: settles === undefined ? rows : rows.toSpliced(settles, 0, { node: '' }),
    arrows: arrows.map((arrow) => ({
      ...arrow,
      sent: rowOf(scene, arrow.sent),
      ...(arrow.ended === undefined ? {} : { ended: rowOf(scene, arrow.ended) }),
    })),
  };
}

function lengthOf(step: SceneStep): number {
  const { action = '', code, forbidden } = step;
  return `${timedEvent(step)}${action}${code?.name ?? ''}${forbidden ? 'NOT ALLOWED' : ''}`.length;
}

function stepView(
  step: SceneStep,
  index: number,
  { left, y }: { readonly left: number; readonly y: number },
): Markup {
  const { action, code, forbidden, effect } = step;
  const event = timedEvent(step);
  const part = (kind: string, text: string | undefined) =>
    text !== undefined && markup`<tspan class="${kind}" dx="10">${text}</tspan>`;
  return markup`<g class="step"><title>${event} ${effect}</title>${
    forbidden &&
    markup`<rect class="forbidden" y="${y - rowHeight / 2}" width="100%" height="${rowHeight}"/>`
  }
<text class="index" x="${gutter - 14}" y="${y + 4}">${index}</text>
<text class="words" x="${left}" y="${y + 4}">${event}${part('action', action)}${part('code', code?.name)}${part('refused', forbidden && 'NOT ALLOWED')}</text></g>`;
}

const rules = `${lanesStyle}
.space-time .paper { fill: var(--card); } .space-time .rule { stroke: var(--line); }
.space-time .name { fill: var(--ink); font: 640 13px var(--sans); text-anchor: middle; }
.space-time .index { fill: var(--faint); font: 10px var(--mono); text-anchor: end; }
.space-time .words, .space-time .soft { fill: var(--soft); font: 12px var(--mono); }
.space-time .action { fill: var(--ink); font-weight: 700; } .space-time .code { fill: var(--link); }
.space-time .refused { fill: var(--faults); font-weight: 700; } .space-time .forbidden { fill: var(--faults-fill); }
.space-time .partition { fill: var(--faults-fill); opacity: .4; } .space-time .tone-call { stroke: var(--link); opacity: .45; }
`;

/** The diagram is also a file of its own, so it declares the variables that it uses. */
const style = new Markup(`${variablesFor('.space-time', rules)}${rules}`);
