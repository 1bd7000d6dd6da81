/**
 * The network of a cluster: a wire for each link, and the messages in flight on those wires. All
 * lengths are in percent of the network's box, whose top and bottom edges touch the rows of nodes.
 */
import { type Markup, markup } from '../../harness/lib/markup.ts';
import type { Cluster, Flight, Link } from '../player/cluster.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}

/** The curve of a wire, from the point (x, y) to the point (x + dx, y + dy). */
interface Course extends Point {
  readonly dx: number;
  readonly dy: number;
  /** How far its middle lies below the straight line. */
  readonly bend: number;
}

export function networkView(cluster: Cluster): Markup {
  const wires = cluster.links.map((link) => wireView(link, cluster));
  const flights = placedFlights(cluster).map(flightView);
  return markup`<div class="net"><svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">${wires}</svg>${flights}</div>`;
}

/** The point at which the wires of a node begin. */
function portOf({ rows }: Cluster, node: string): Point {
  const rowIndex = rows.findIndex((row) => row.some(({ name }) => name === node));
  const row = rows[rowIndex] ?? [];
  const column = row.findIndex(({ name }) => name === node);
  return { x: (100 * (column + 0.5)) / row.length, y: 100 * rowIndex };
}

/** A wire between two nodes of one row would run along the edge, so it bends into the box. */
function courseOf(cluster: Cluster, { source, dest }: Omit<Link, 'isCut'>): Course {
  const start = portOf(cluster, source);
  const end = portOf(cluster, dest);
  const dx = end.x - start.x;
  const dy = end.y - start.y;
  const depth = 14 + Math.abs(dx) / 2.5;
  const inwardBend = start.y === 0 ? depth : -depth;
  return { ...start, dx, dy, bend: dy === 0 ? inwardBend : 0 };
}

/** `progress` is 0 at the source and 1 at the destination. */
function pointOn({ x, y, dx, dy, bend }: Course, progress: number): Point {
  return { x: x + dx * progress, y: y + dy * progress + 4 * bend * progress * (1 - progress) };
}

function wireView(link: Link, cluster: Cluster): Markup {
  const { x, y, dx, dy, bend } = courseOf(cluster, link);
  const isEnd = (node: string): boolean => node === link.source || node === link.dest;
  const hasDelivered = cluster.flights.some(
    ({ arrow, state }) =>
      (state === 'passed' || state === 'arrived') && isEnd(arrow.source) && isEnd(arrow.dest),
  );
  const kind = link.isCut ? 'cut' : hasDelivered && 'used';
  return markup`<path class="${kind}" d="M${x} ${y}q${dx / 2} ${dy / 2 + 2 * bend} ${dx} ${dy}"/>`;
}

/** For each state of a message, the values of progress at which its label may stand, best first. */
const labelPositions: Readonly<Record<Flight['state'], readonly number[]>> = {
  arrived: [0.84],
  lost: [0.6, 0.44, 0.76, 0.28],
  flying: [0.44, 0.28, 0.6, 0.12, 0.76],
  passed: [],
};

/** Labels compete for room, so the messages that matter most to the step choose first. */
const choosingOrder: readonly Flight['state'][] = ['arrived', 'lost', 'flying', 'passed'];

/** The size of a label on a phone, where there is least room. */
const letterWidth = 1.85;
const labelHeight = 15;

/** With more messages in flight, the network counts as crowded. */
const labelsMax = 4;

interface LabelBox extends Point {
  readonly width: number;
}

interface PlacedFlight {
  readonly flight: Flight;
  /** Its index in the cluster's flights, by which a click names it. */
  readonly index: number;
  readonly course: Course;
  /** The progress at which its label stands. Undefined if it gets no label. */
  readonly labelPosition: number | undefined;
}

/** Gives each message that deserves a label the best position that no earlier label covers. */
function placedFlights(cluster: Cluster): readonly PlacedFlight[] {
  const deservesLabel = labelFilter(cluster);
  const rank = ({ state }: Flight): number => choosingOrder.indexOf(state);
  const ranked = [...cluster.flights.entries()].sort(([, a], [, b]) => rank(a) - rank(b));
  const labels: LabelBox[] = [];
  return ranked.map(([index, flight]) => {
    const course = courseOf(cluster, flight.arrow);
    const width = letterWidth * (flight.text.length + 4);
    const boxAt = (progress: number): LabelBox => ({ ...pointOn(course, progress), width });
    const candidates = deservesLabel(flight) ? labelPositions[flight.state] : [];
    const labelPosition = candidates.find((progress) =>
      labels.every((label) => areApart(label, boxAt(progress))),
    );
    if (labelPosition !== undefined) labels.push(boxAt(labelPosition));
    return { flight, index, course, labelPosition };
  });
}

/**
 * A message that is still in flight gets no label if the network is crowded, or if the message
 * stays in flight until the run ends. The exception is a message that the active node has just
 * sent, because it is the result of the step.
 */
function labelFilter({ rows, flights }: Cluster): (flight: Flight) => boolean {
  const activeNode = rows.flat().find(({ isActive }) => isActive)?.name;
  const isCrowded = flights.filter(({ state }) => state === 'flying').length > labelsMax;
  return ({ state, isNew, arrow }) => {
    const isJustSent = isNew && arrow.source === activeNode;
    if (state !== 'flying' || isJustSent) return true;
    return !isCrowded && arrow.ended !== undefined;
  };
}

function areApart(a: LabelBox, b: LabelBox): boolean {
  return Math.abs(a.y - b.y) >= labelHeight || Math.abs(a.x - b.x) >= (a.width + b.width) / 2;
}

/** The progress of a message before and after the animation of the frame. */
function motionOf({ flight, labelPosition }: PlacedFlight): { from: number; to: number } {
  const { state, isNew, arrow } = flight;
  // Dots that were sent in different steps stand at different places, so that they stay apart.
  const dotPosition = 0.2 + (arrow.sent % 5) / 20;
  const to = state === 'passed' ? 1 : (labelPosition ?? dotPosition);
  if (isNew) return { from: 0, to };
  // The previous frame is not known here, so a message leaves from where it most likely stood.
  return { from: state === 'flying' ? to : (labelPositions.flying[0] as number), to };
}

function headingOf({ dx, dy }: Course): string {
  if (dy === 0) return dx > 0 ? '→' : '←';
  return dy > 0 ? '↓' : '↑';
}

/** A message without a label is a dot. A message in flight is a button that drops the message. */
function flightView(placed: PlacedFlight): Markup {
  const { flight, index, course, labelPosition } = placed;
  const { arrow, text, state, isNew, round } = flight;
  const { x, y, dx, dy, bend } = course;
  const { from, to } = motionOf(placed);
  const isDot = labelPosition === undefined && state !== 'passed';
  const classes = markup`flight ${state}${isNew && ' new'}${isDot && ' dot'}`;
  const style = `--x:${x}%;--y:${y}%;--dx:${dx}%;--dy:${dy}%;--bend:${bend}%;--from:${from};--t:${to};--wait:${round - 1};--half:${text.length / 2 + 2}ch`;
  const label = markup`<span>${state === 'lost' ? '×' : headingOf(course)} ${text}</span>`;
  if (state !== 'flying')
    return markup`<span class="${classes}" style="${style}" aria-hidden="true">${label}</span>`;
  const title = `Drop ${text} from ${arrow.source} to ${arrow.dest}`;
  return markup`<button type="button" class="${classes}" style="${style}" data-flight="${index}" title="${title}" aria-label="${title}">${label}</button>`;
}
