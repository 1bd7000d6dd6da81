/**
 * A run as a cluster, in plain data: two rows of nodes, and the messages that travel between them
 * from one stop to the next.
 */
import { arrowsOf } from '../../harness/conformance/explain/scene-of-run.ts';
import type { Arrow } from '../../harness/conformance/result/scene.ts';
import type { Applied } from '../../harness/simulation/apply.ts';
import { dueTime, isPaused } from '../../harness/simulation/clock.ts';
import { showValue } from '../../harness/simulation/describe.ts';
import type { Envelope } from '../../impl/protocol.ts';
import type { Play } from './player.ts';

export interface Timer {
  readonly name: string;
  /** The share of its duration that remains, at the previous stop and at this one. */
  readonly before: number;
  readonly left: number;
}

export interface ClusterNode {
  readonly name: string;
  readonly status: 'up' | 'down' | 'paused';
  readonly isClient: boolean;
  /** It takes the step of this stop. */
  readonly isActive: boolean;
  /** The round in which its last message arrives, or 0. */
  readonly round: number;
  /** The timer that is closest to firing. */
  readonly timer: Timer | undefined;
}

export interface Flight {
  readonly arrow: Arrow;
  readonly text: string;
  /**
   * `passed`: delivered on the way to this stop. `arrived`: the last delivery to the active node.
   */
  readonly state: 'flying' | 'passed' | 'arrived' | 'lost';
  /** It was sent after the previous stop. */
  readonly isNew: boolean;
  /** From 1. A message travels one round after those that its sender had received. */
  readonly round: number;
}

export interface Link {
  readonly source: string;
  readonly dest: string;
  readonly isCut: boolean;
}

export interface Cluster {
  readonly rows: readonly (readonly ClusterNode[])[];
  readonly links: readonly Link[];
  readonly flights: readonly Flight[];
}

/**
 * Returns the cluster of these nodes after the step `index`, with what has moved after the step
 * `since`.
 */
export function clusterOf(
  { run: { steps, initial }, model: { lesson } }: Pick<Play, 'run' | 'model'>,
  nodes: readonly string[],
): (since: number, index: number) => Cluster {
  const arrows = arrowsOf(steps)
    .map((arrow) => fromSender(arrow, steps))
    .filter(
      ({ source, dest }) => source !== dest && nodes.includes(source) && nodes.includes(dest),
    );
  const routes = new Set(arrows.map(({ source, dest }) => `${source}>${dest}`));
  const { clients } = initial.protocol;
  const upper = lesson?.upperNodes ?? (clients.length < initial.nodes.size ? clients : []);
  const rows = rowsOf(nodes, routes, upper);
  const textOf = (arrow: Arrow): string => {
    const { effects, after } = steps[arrow.sent] as Applied;
    const sent = effects.flatMap((each) => (each.kind === 'send' ? each.message : []));
    const message = sent.find((each) => isMessageOf(arrow, each));
    return (message && lesson?.messageText?.(message as never, after)) ?? arrow.label;
  };
  return (since, index) => {
    const { after, node: active, event } = steps[index] as Applied;
    const flights = flightsOf(arrows, { since, index, active });
    const nodeOf = (name: string): ClusterNode => ({
      name,
      status: !after.nodes.get(name)?.up ? 'down' : isPaused(after, name) ? 'paused' : 'up',
      isClient: clients.includes(name) && upper.includes(name),
      isActive: name === active && event.type !== 'drop',
      round: lastRound(flights, name, index),
      timer: timerOf(steps, name, { since, index }),
    });
    const links = nodes.flatMap((source, i) =>
      nodes.slice(i + 1).flatMap((dest) => {
        const isCut = joins(after.network.blocked, source, dest);
        return joins(routes, source, dest) ? { source, dest, isCut } : [];
      }),
    );
    return {
      rows: rows.map((row) => row.map(nodeOf)),
      links,
      flights: flights.map((flight) => ({ ...flight, text: textOf(flight.arrow) })),
    };
  };
}

/** `claimed` is the source that an attacker has written into the message. */
type Drawn = Arrow & { readonly claimed?: string };

function fromSender(arrow: Arrow, steps: readonly Applied[]): Drawn {
  const { node, effects } = steps[arrow.sent] as Applied;
  const isForged =
    node !== arrow.source &&
    effects.some((each) => each.kind === 'send' && isMessageOf(arrow, each.message));
  return isForged ? { ...arrow, source: node, claimed: arrow.source } : arrow;
}

export function isMessageOf(arrow: Drawn, { type, source, dest, ...content }: Envelope): boolean {
  const isOnRoute =
    arrow.label === type && (arrow.claimed ?? arrow.source) === source && arrow.dest === dest;
  return isOnRoute && arrow.content === showValue(content);
}

const joins = (links: ReadonlySet<string>, one: string, other: string): boolean =>
  links.has(`${one}>${other}`) || links.has(`${other}>${one}`);

const rowMax = 5;

/**
 * The chosen nodes stand above the others, as far as those fit in a row. Among equals, each goes
 * opposite most of its peers.
 */
function rowsOf(
  nodes: readonly string[],
  routes: ReadonlySet<string>,
  chosen: readonly string[],
): readonly (readonly string[])[] {
  const rest = nodes.filter((node) => !chosen.includes(node));
  const surplus = Math.max(0, rest.length - Math.max(rowMax, Math.ceil(nodes.length / 2)));
  if (rest.length > 0 && rest.length < nodes.length)
    return [
      [...chosen.filter((node) => nodes.includes(node)), ...rest.slice(0, surplus)],
      rest.slice(surplus),
    ];
  const peers = (node: string, among: readonly string[]): number =>
    among.filter((other) => joins(routes, node, other)).length;
  const room = Math.max(4, Math.ceil(nodes.length / 2));
  const [upper, lower]: [string[], string[]] = [[], []];
  for (const node of nodes.toSorted((a, b) => peers(b, nodes) - peers(a, nodes))) {
    const cost = (row: readonly string[]): number =>
      row.length === room ? Infinity : peers(node, row) + row.length / room;
    (upper.length === 0 || cost(upper) < cost(lower) ? upper : lower).push(node);
  }
  return [upper, lower].map((row) => nodes.filter((node) => row.includes(node)));
}

interface Interval {
  readonly since: number;
  readonly index: number;
}

type Unnamed = Omit<Flight, 'text'>;

function flightsOf(
  arrows: readonly Arrow[],
  { since, index, active }: Interval & { readonly active: string },
): readonly Unnamed[] {
  const shown = arrows.filter(({ sent, ended = Infinity }) => sent <= index && since < ended);
  const arrivals = shown.flatMap(({ dest, fate, ended = Infinity }) =>
    dest === active && fate === 'delivered' && ended <= index ? ended : [],
  );
  const flights: Unnamed[] = [];
  for (const arrow of shown.toSorted((a, b) => a.sent - b.sent)) {
    const { source, sent, ended = Infinity, fate } = arrow;
    const delivery = ended === Math.max(...arrivals) ? 'arrived' : 'passed';
    const state = ended > index ? 'flying' : fate === 'dropped' ? 'lost' : delivery;
    flights.push({
      arrow,
      state,
      isNew: sent > since,
      round: lastRound(flights, source, sent) + 1,
    });
  }
  return flights;
}

/** The last round of the messages that this node has received up to a step. */
function lastRound(flights: readonly Unnamed[], node: string, index: number): number {
  const received = flights.filter(
    ({ arrow: { dest, fate, ended = Infinity } }) =>
      dest === node && fate === 'delivered' && ended <= index,
  );
  return Math.max(0, ...received.map(({ round }) => round));
}

function timerOf(
  steps: readonly Applied[],
  node: string,
  { since, index }: Interval,
): Timer | undefined {
  const { event, before, after } = steps[index] as Applied;
  const fired = event.type === 'timer' && event.node === node ? event.timer : undefined;
  // Programs use a timer of one tick for their next step.
  const timers = [...((fired ? before : after).nodes.get(node)?.timers ?? [])]
    .filter(([, ticks]) => ticks > 1)
    .map(([name]) => ({
      name,
      before: shareLeft(steps, since, { node, name }),
      left: name === fired ? 0 : shareLeft(steps, index, { node, name }),
    }));
  return timers.sort((a, b) => a.left - b.left)[0];
}

/**
 * A run without a clock has only an order. There a timer runs down towards the step that fires it,
 * if one does.
 */
function shareLeft(
  steps: readonly Applied[],
  index: number,
  { node, name }: { readonly node: string; readonly name: string },
): number {
  const world = steps[index]?.after;
  const { timers, clock } = world?.nodes.get(node) ?? {};
  const ticks = timers?.get(name);
  if (!ticks) return 1;
  if (world?.clock !== undefined && clock !== undefined)
    return Math.min(1, Math.max(0, (dueTime(clock, name) - world.clock.now) / ticks));
  const sets = (step: Applied): boolean =>
    step.node === node &&
    step.effects.some((each) => each.kind === 'setTimer' && each.timer === name);
  const fires = ({ event }: Applied): boolean =>
    event.type === 'timer' && event.node === node && event.timer === name;
  const start = steps.findLastIndex((step, i) => i <= index && sets(step));
  const end = steps.findIndex((step, i) => i > index && (fires(step) || sets(step)));
  return end >= 0 && fires(steps[end] as Applied) ? (end - index) / (end - start) : 1;
}
