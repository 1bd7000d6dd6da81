/**
 * The cluster: two rows of nodes with their state inside, and the network between them. Each frame
 * is complete when it stands still. The style sheet adds the motion from the previous one.
 */
import type { Cell, Row } from '../../harness/conformance/model/lesson.ts';
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { Cluster, ClusterNode, Flight, Link, Timer } from '../player/cluster.ts';
import type { ClientOperation } from '../player/history.ts';
import type { Drawing, Frame } from '../player/playback.ts';
import { cellView } from './picture-view.ts';

/**
 * The course of a link, in percent of the network's box. One within a row bends towards the middle.
 */
interface Course {
  readonly x: number;
  readonly y: number;
  readonly dx: number;
  readonly dy: number;
  readonly bend: number;
}

const roundMilliseconds = 650;
const travelMillisecondsMax = 2_600;

const roundsOf = ({ flights }: Cluster): number =>
  Math.max(1, ...flights.map(({ round }) => round));

/** How long the messages of a frame travel at normal speed. */
export const travelMilliseconds = (cluster: Cluster): number =>
  Math.min(travelMillisecondsMax, roundMilliseconds * roundsOf(cluster));

export function clusterView(cluster: Cluster, frame: Frame): Markup {
  const { rows, links, flights } = cluster;
  const [upper, lower] = rows.map(
    (row) =>
      markup`<div class="nodes" style="--columns:${Math.max(2, row.length)}">${row.map((node) => nodeView(node, frame))}</div>`,
  );
  const round = Math.round(travelMilliseconds(cluster) / roundsOf(cluster));
  const wires = links.map((link) => wireView(link, courseOf(cluster, link), flights));
  return markup`<div class="cluster" style="--round:${round}ms">${upper}<div class="net"><svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">${wires}</svg>${flightsView(cluster)}</div>${lower}</div>`;
}

function courseOf({ rows }: Cluster, { source, dest }: Omit<Link, 'isCut'>): Course {
  const portOf = (node: string): readonly [number, number] => {
    const side = rows.findIndex((row) => row.some(({ name }) => name === node));
    const row = rows[side] ?? [];
    return [(100 * (row.findIndex(({ name }) => name === node) + 0.5)) / row.length, 100 * side];
  };
  const [x, y] = portOf(source);
  const [toX, toY] = portOf(dest);
  const depth = 14 + Math.abs(toX - x) / 2.5;
  return { x, y, dx: toX - x, dy: toY - y, bend: y !== toY ? 0 : y === 0 ? depth : -depth };
}

function wireView(link: Link, { x, y, dx, dy, bend }: Course, flights: readonly Flight[]): Markup {
  const isUsed = flights.some(
    ({ arrow: { source, dest }, state }) =>
      (state === 'passed' || state === 'arrived') &&
      [source, dest].every((node) => node === link.source || node === link.dest),
  );
  return markup`<path class="${link.isCut ? 'cut' : isUsed && 'used'}" d="M${x} ${y}q${dx / 2} ${dy / 2 + 2 * bend} ${dx} ${dy}"/>`;
}

/** Where on its course a message may stand, best first. Those of the first states choose first. */
const stands: Readonly<Record<Flight['state'], readonly number[]>> = {
  arrived: [0.84],
  lost: [0.6, 0.44, 0.76, 0.28],
  flying: [0.44, 0.28, 0.6, 0.12, 0.76],
  passed: [],
};

/** The size of a label on a phone, in percent of the network's box. */
const letterWidth = 1.85;
const labelHeight = 15;
const labelsMax = 4;

/**
 * A message is a dot if it has no room for its label, or if it never arrives or is one of a crowd,
 * unless it has just been sent.
 */
function flightsView(cluster: Cluster): readonly Markup[] {
  const taken: { x: number; y: number; width: number }[] = [];
  const active = cluster.rows.flat().find(({ isActive }) => isActive)?.name;
  const isCrowded = cluster.flights.filter(({ state }) => state === 'flying').length > labelsMax;
  const rank = ({ state }: Flight): number => Object.keys(stands).indexOf(state);
  const ranked = [...cluster.flights.entries()].sort(([, a], [, b]) => rank(a) - rank(b));
  return ranked.map(([index, { arrow, text, state, isNew, round }]) => {
    const { x, y, dx, dy, bend } = courseOf(cluster, arrow);
    const width = letterWidth * (text.length + 4);
    const boxAt = (t: number) => ({ x: x + dx * t, y: y + dy * t + 4 * bend * t * (1 - t), width });
    const isFree = (box: (typeof taken)[number]): boolean =>
      taken.every(
        (other) =>
          Math.abs(other.y - box.y) >= labelHeight ||
          Math.abs(other.x - box.x) >= (other.width + width) / 2,
      );
    const isFresh = state !== 'flying' || (isNew && arrow.source === active);
    const isStale = !isFresh && (isCrowded || arrow.ended === undefined);
    const free = isStale ? undefined : stands[state].find((t) => isFree(boxAt(t)));
    if (free !== undefined) taken.push(boxAt(free));
    const to = state === 'passed' ? 1 : (free ?? 0.2 + (arrow.sent % 5) / 20);
    const from = isNew ? 0 : state === 'flying' ? to : stands.flying[0];
    const classes = `flight ${state}${isNew ? ' new' : ''}${free === undefined && state !== 'passed' ? ' dot' : ''}`;
    const style = `--x:${x}%;--y:${y}%;--dx:${dx}%;--dy:${dy}%;--bend:${bend}%;--from:${from};--t:${to};--wait:${round - 1};--half:${text.length / 2 + 2}ch`;
    const heading = dy === 0 ? (dx > 0 ? '→' : '←') : dy > 0 ? '↓' : '↑';
    const label = markup`<span>${state === 'lost' ? '×' : heading} ${text}</span>`;
    const title = `Drop ${text} from ${arrow.source} to ${arrow.dest}`;
    return state === 'flying'
      ? markup`<button type="button" class="${classes}" style="${style}" data-flight="${index}" title="${title}" aria-label="${title}">${label}</button>`
      : markup`<span class="${classes}" style="${style}" aria-hidden="true">${label}</span>`;
  });
}

type NodeState = Omit<Row, 'label'>;

/**
 * A node's row of the `nodes` widget. Without that widget: the first column of its row in a table,
 * or the end of its log.
 */
function stateIn(picture: readonly Drawing[], node: string): NodeState | undefined {
  const own = picture.filter(({ kind }) => kind === 'nodes');
  for (const drawing of own.length > 0 ? own : picture) {
    if (!('rows' in drawing) || drawing.kind === 'window') continue;
    const row = drawing.rows.find(({ label }) => label === node);
    if (row === undefined) continue;
    if (drawing.kind === 'table')
      return { note: row.note || (drawing.columns[0] ?? ''), cells: row.cells.slice(0, 1) };
    if (drawing.kind === 'nodes' || row.cells.length <= 2) return row;
    return { ...row, cells: [{ text: '…' }, ...row.cells.slice(-1)] };
  }
  return undefined;
}

function stateView(picture: readonly Drawing[], node: string): Markup {
  const { note, cells } = stateIn(picture, node) ?? {};
  return markup`<small>${note !== 'down' && note}</small>${cells && markup`<span class="cells">${cells.map((cell) => cellView(cell))}</span>`}`;
}

/** The parts of the correct code's state that the faulty code's does not have. */
function differenceView(right: NodeState | undefined, faulty: NodeState | undefined): Markup {
  const { note, cells = [] } = right ?? {};
  const shown = cells.length > 0 ? cells : [{ text: 'nothing' }];
  return markup`${note !== faulty?.note && markup`<small>${note}</small>`}${JSON.stringify(cells) !== JSON.stringify(faulty?.cells) && markup`<span class="cells">${shown.map((cell) => cellView(cell))}</span>`}`;
}

const cardTextMax = 22;

/**
 * A client without a state in the picture shows its latest operation. The history has the long
 * texts.
 */
function callView({ operation, outcome, isConflicting }: ClientOperation): Markup {
  const short = (text: string): string =>
    text.length > cardTextMax ? `${text.split(/[ :=]/, 1)[0]?.slice(0, cardTextMax)} …` : text;
  const cell: Cell =
    outcome === ''
      ? { text: 'waiting', tone: 'pending' }
      : { text: short(outcome), ...(isConflicting && { tone: 'bad' }) };
  return markup`<small>${short(operation)}</small><span class="cells">${cellView(cell)}</span>`;
}

function nodeView(node: ClusterNode, { picture, previous, correct, clients }: Frame): Markup {
  const { name, status, isActive, round, timer } = node;
  const now = stateView(picture, name);
  const other = (drawn: readonly Drawing[] = []): Markup | undefined => {
    const view = stateView(drawn, name);
    return drawn.length === 0 || view.text === now.text ? undefined : view;
  };
  const state = stateIn(picture, name);
  const call =
    state?.note || state?.cells.length
      ? undefined
      : clients.findLast(({ client }) => client === name);
  const was = call && round > 0 && isActive ? callView({ ...call, outcome: '' }) : other(previous);
  const right =
    picture.some(({ kind }) => kind === 'nodes') &&
    !call &&
    other(correct?.picture) &&
    differenceView(stateIn(correct?.picture ?? [], name), state);
  const sign = status === 'up' ? timer && timerView(timer) : markup`<em>${status}</em>`;
  return markup`<button type="button" class="node ${status}${node.isClient && ' client'}${isActive && ' active'}" style="--wait:${round}" data-node="${name}" title="${status === 'down' ? 'Restart' : 'Crash'} ${name}"><span class="name"><b>${name}</b>${sign}</span>${
    was && markup`<span class="was" aria-hidden="true">${was}</span>`
  }<span class="is">${call ? callView(call) : now}</span>${right && markup`<span class="instead"><em>correct code</em>${right}</span>`}</button>`;
}

function timerView({ name, before, left }: Timer): Markup {
  return markup`<i class="timer${left === 0 && ' fired'}" style="--from:${Math.max(before, left)};--t:${left}" title="Timer: ${name}"></i>`;
}
