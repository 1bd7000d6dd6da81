/**
 * Draws a scene as a space-time diagram (Lamport 1978) in self-contained SVG: a column for each node, a row for each
 * event, and time running down. Each event is labelled with its spec action and function. Bands show partitions,
 * hatching shows a node that is down, and a forbidden step is highlighted. Tooltips show the content.
 */
import { type Markup, markup } from './markup.ts';
import { type Arrow, type Scene, type SceneStep, timedEvent } from './scene.ts';

const row = 26;
const lane = 118;
const gutter = 44;
const head = 44;
const letter = 7.2;

/** `name` makes the element IDs unique on a page with several diagrams. */
export function spaceTime(scene: Scene, name = ''): Markup {
  const { nodes, steps } = scene;
  const words = gutter + nodes.length * lane + 12;
  const texts = steps.map(wordsOf);
  const width = words + 40 + letter * Math.max(30, ...texts.map((text) => text.length));
  const height = y(scene, steps.length) + row / 2;
  return markup`<svg class="space-time" xmlns="http://www.w3.org/2000/svg" width="${Math.ceil(width)}" height="${height}"
  viewBox="0 0 ${Math.ceil(width)} ${height}" role="img" aria-label="space-time diagram, ${steps.length} events">
<style>${style}</style>
<defs><pattern id="hatch${name}" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
<line class="hatch" x1="0" y1="0" x2="0" y2="6"/></pattern>
<marker id="head${name}" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto">
<path class="point" d="M0 0 8 4 0 8z"/></marker></defs>
${cuts(scene)}${settling(scene, width)}${lanes(scene, name)}${calls(scene)}
${arrowsOf(scene, name)}
${steps.map((step, index) => stepOf(scene, step, index, words))}</svg>`;
}

/** Leaves an empty row for the caption before the first step of settling. */
const y = ({ settles = Infinity }: Scene, index: number): number =>
  head + row * (index + (index >= settles ? 1.5 : 0.5));
const x = (scene: Scene, node: string): number =>
  gutter + lane * (Math.max(0, scene.nodes.indexOf(node)) + 0.5);

function wordsOf(step: SceneStep): string {
  const { action, code, forbidden } = step;
  return `${timedEvent(step)}  ${action ?? ''}  ${code?.name ?? ''}${forbidden === true ? '  NOT ALLOWED' : ''}`;
}

function cuts(scene: Scene): Markup[] {
  const width = lane * scene.nodes.length;
  return scene.cut.map(({ from, to, links }) => {
    const end = to ?? scene.steps.length;
    return markup`<g><title>partition: ${links}</title><rect class="cut" x="${gutter}" y="${y(scene, from)}" width="${width}"
 height="${y(scene, end) - y(scene, from)}"/></g>`;
  });
}

function settling({ settles, ...scene }: Scene, width: number): Markup | undefined {
  if (settles === undefined) return undefined;
  const at = y(scene, settles) + row / 2;
  return markup`<line class="settles" x1="0" x2="${width}" y1="${at}" y2="${at}"/>
<text class="soft" x="${gutter + scene.nodes.length * lane + 12}" y="${at - 5}">the faults stop</text>`;
}

function lanes(scene: Scene, name: string): Markup[] {
  const bottom = y(scene, scene.steps.length);
  return scene.nodes.map((node) => {
    const at = x(scene, node);
    const down = scene.down
      .filter((stretch) => stretch.node === node)
      .map(({ from, to }) => {
        const end = to === undefined ? bottom : y(scene, to);
        return markup`<rect class="down" fill="url(#hatch${name})" x="${at - 9}" y="${y(scene, from)}" width="18" height="${end - y(scene, from)}"/>`;
      });
    return markup`<text class="name" x="${at}" y="${head - 20}">${node}</text>
<line class="lane" x1="${at}" x2="${at}" y1="${head - 10}" y2="${bottom}"/>${down}`;
  });
}

/** A client's operation, from its call to its return. */
function calls(scene: Scene): Markup[] {
  const bottom = scene.steps.length - 0.5;
  return scene.calls.map(({ node, call, outcome, from, to }) => {
    const at = x(scene, node);
    const height = Math.max(8, y(scene, to ?? bottom) - y(scene, from) + 8);
    return markup`<g><title>${node}: ${call} -> ${outcome}</title><rect class="call${to === undefined ? ' open' : ''}"
 x="${at - 6}" y="${y(scene, from) - 4}" width="12" height="${height}" rx="5"/></g>`;
  });
}

interface Line {
  readonly from: Point;
  readonly to: Point;
}
interface Point {
  readonly x: number;
  readonly y: number;
}
interface Label extends Point {
  readonly width: number;
}

function arrowsOf(scene: Scene, name: string): Markup[] {
  const taken: Label[] = [];
  return scene.arrows.map((arrow) => {
    const { source, dest, sent, ended, fate, label } = arrow;
    const from = { x: x(scene, source), y: y(scene, sent) };
    const last = Math.min(sent + 1, scene.steps.length);
    const endX = fate === 'delivered' ? x(scene, dest) : lostAt(scene, source, dest);
    const line = { from, to: { x: endX, y: y(scene, ended ?? last) } };
    const at = placeOfLabel(line, label.length * small, taken);
    taken.push(at);
    return arrowOf(arrow, line, { at, name });
  });
}

/** An undelivered message ends between two lanes. */
function lostAt(scene: Scene, source: string, dest: string): number {
  const [from = 0, to = 0] = [source, dest].map((node) => scene.nodes.indexOf(node));
  // The destination is the sender itself, or is not drawn.
  if (to < 0 || to === from) return x(scene, source) + lane / 2;
  return x(scene, dest) + (to > from ? -lane : lane) / 2;
}

const small = 6.4;
const lineHeight = 11;

/** The left end of a label: near the arrowhead, or further back if another label is in the way. */
function placeOfLabel({ from, to }: Line, width: number, taken: readonly Label[]): Label {
  const side = to.x >= from.x ? 1 : -1;
  const places = [0, 0.2, 0.4, 0.6].map((back) => ({
    x: to.x - (to.x - from.x) * back - side * 12 - (side > 0 ? width : 0),
    y: to.y - (to.y - from.y) * back - 4,
    width,
  }));
  const isFree = (at: Label) =>
    taken.every(
      (other) =>
        Math.abs(other.y - at.y) >= lineHeight ||
        other.x >= at.x + at.width ||
        at.x >= other.x + other.width,
    );
  return places.find(isFree) ?? (places[0] as Label);
}

function arrowOf(
  { source, dest, fate, label, content }: Arrow,
  { from: { x: x1, y: y1 }, to: { x: x2, y: y2 } }: Line,
  { at, name }: { readonly at: Point; readonly name: string },
): Markup {
  const end =
    fate === 'dropped' ? markup`<text class="lost" x="${x2}" y="${y2 + 4}">&#215;</text>` : '';
  return markup`<g class="arrow ${fate.replace(' ', '-')}"><title>${label} ${source} -> ${dest} ${content} (${fate === 'under way' ? 'in flight' : fate})</title>
<line class="reach" x1="${x1}" y1="${y1}" x2="${x2}" y2="${y2}"/>
<line x1="${x1}" y1="${y1}" x2="${x2}" y2="${y2}"${fate === 'delivered' ? markup` marker-end="url(#head${name})"` : ''}/>${end}
<text class="label" x="${round(at.x)}" y="${round(at.y)}">${label}</text></g>`;
}

const round = (value: number) => Math.round(value * 10) / 10;

function stepOf(scene: Scene, step: SceneStep, index: number, words: number): Markup {
  const { node, action, code, forbidden, effect, type } = step;
  const event = timedEvent(step);
  const band =
    forbidden === true
      ? markup`<rect class="forbidden" x="0" y="${y(scene, index) - row / 2}" width="100%" height="${row}"/>`
      : '';
  const mark = inNetwork.has(type)
    ? ''
    : node === ''
      ? markup`<line class="everywhere" x1="${gutter}" x2="${gutter + lane * scene.nodes.length}" y1="${y(scene, index)}" y2="${y(scene, index)}"/>`
      : markup`<circle class="event ${faulty.has(type) ? 'fault' : ''}" cx="${x(scene, node)}" cy="${y(scene, index)}" r="4.5"/>`;
  const name = action === undefined ? '' : markup`<tspan class="action" dx="10">${action}</tspan>`;
  const where = code === undefined ? '' : markup`<tspan class="code" dx="10">${code.name}</tspan>`;
  const refused =
    forbidden === true ? markup`<tspan class="refused" dx="10">NOT ALLOWED</tspan>` : '';
  return markup`<g class="step"><title>${event} ${effect}</title>${band}
<text class="index" x="${gutter - 12}" y="${y(scene, index) + 4}">${index}</text>${mark}
<text class="words" x="${words}" y="${y(scene, index) + 4}">${event}${name}${where}${refused}</text></g>`;
}

/** Events inside the network, which no node observes. */
const inNetwork = new Set(['drop', 'duplicate']);

/** Faults injected into a node. */
const faulty = new Set(['crash', 'loseDisk', 'rot', 'rollBack', 'drift', 'jump', 'pause']);

/** The diagram is also a file of its own, so it repeats the colours of theme.ts that it needs. */
const style = `
.space-time { --ink: #1b2330; --soft: #5b6577; --line: #c3c8d0; --message: #08766a; --bad: #b3261e; --fault: #b8680a;
  --call: #1f5fc4; --cut: #f5e3c8; --paper: #fbfaf6; font: 12px ui-monospace, SFMono-Regular, Menlo, monospace; }
@media (prefers-color-scheme: dark) { .space-time { --ink: #e7e9ed; --soft: #a3acba; --line: #454d59; --message: #62d2c0;
  --bad: #ff9085; --fault: #f0b054; --call: #8ab4ff; --cut: #3d3120; --paper: #14171c; } }
.space-time text { fill: var(--ink); } .space-time .soft, .space-time .index { fill: var(--soft); }
.space-time .index { text-anchor: end; } .space-time .name { text-anchor: middle; font-weight: 700; }
.lane { stroke: var(--line); } .hatch { stroke: var(--bad); stroke-width: 2; } .down { stroke: var(--bad); opacity: .7; }
.cut { fill: var(--cut); opacity: .7; } .settles, .everywhere { stroke: var(--fault); stroke-dasharray: 5 4; }
.call { fill: var(--call); opacity: .28; } .call.open { stroke: var(--call); stroke-dasharray: 3 3; }
.arrow line { stroke: var(--message); stroke-width: 1.3; } .arrow .reach { stroke: transparent; stroke-width: 9; }
.point { fill: var(--message); } .arrow.dropped line:not(.reach), .arrow.under-way line:not(.reach) { stroke-dasharray: 4 3; opacity: .75; }
.space-time .label { fill: var(--message); font-size: 10.5px; paint-order: stroke; stroke: var(--paper); stroke-width: 3px; }
.space-time .lost { fill: var(--bad); text-anchor: middle; font-size: 15px; font-weight: 700; }
.event { fill: var(--ink); } .event.fault { fill: var(--fault); } .forbidden { fill: var(--bad); opacity: .14; }
.space-time .action { fill: var(--message); font-weight: 600; } .space-time .code { fill: var(--call); } .space-time .refused { fill: var(--bad); font-weight: 700; }
.step:hover .words, .arrow:hover .label { text-decoration: underline; }
`;
