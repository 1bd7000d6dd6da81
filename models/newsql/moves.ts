/**
 * Moves for scenarios on a clock. Messages take no time unless they are held back, so a script
 * names only what matters.
 */
import {
  apply,
  type Event,
  input,
  type Move,
  type NodeId,
  openOperation,
  synced,
  type World,
} from 'lockstep/model';
import type { TimeServer } from '../../impl/clock-sync/server.ts';

export interface Conditions {
  /**
   * These messages stay in flight: `Outcome` by type, or `Outcome b` to the nodes whose names begin
   * so.
   */
  readonly held?: readonly string[];
  /**
   * What the time server adds for the leaders of shards `a` and `b`. By default, `a` is slow and
   * `b` fast, within the bound.
   */
  readonly offsets?: readonly [a: number, b: number];
}

const eventsMax = 2_000;

function candidates(world: World, { held = [], offsets = [-3, 3] }: Conditions): readonly Event[] {
  const nodes = [...world.nodes];
  const deliveries = world.network.inFlight.flatMap((message): Event[] => {
    const { type, source, dest } = message;
    if (held.some((one) => `${type} ${dest}`.startsWith(one.includes(' ') ? one : `${one} `)))
      return [];
    if (!world.nodes.get(dest)?.up) return [{ type: 'drop', message }];
    const offset = offsets[source.startsWith('a') ? 0 : 1];
    const isSet = (world.nodes.get(dest)?.state as TimeServer | undefined)?.calibration === offset;
    if (type === 'TimeRequest' && !isSet) return [input(dest, { type: 'calibrate', offset })];
    return [{ type: 'deliver', message }];
  });
  return [
    ...deliveries,
    ...nodes.flatMap(([node, { timers }]) =>
      [...timers.keys()].map((timer): Event => ({ type: 'timer', node, timer })),
    ),
  ];
}

/** Runs the cluster until `isDone`, or until `ticks` have passed and nothing more is due. */
export function run(
  ticks: number,
  conditions: Conditions = {},
  isDone: (world: World) => boolean = () => false,
): Move {
  return (first) => {
    const end = (first.clock?.now ?? 0) + ticks;
    const events: Event[] = [];
    for (let world = first; events.length < eventsMax && !isDone(world); ) {
      const wait: Event = { type: 'elapse', ticks: end - (world.clock?.now ?? 0) };
      let next: World | undefined;
      const syncs = synced(...world.nodes.keys())(world).slice(0, 1);
      const event = [...syncs, ...candidates(world, conditions), wait].find((one) => {
        next = apply(world, one);
        return next !== undefined;
      });
      if (event === undefined || next === undefined) break;
      events.push(event);
      world = next;
    }
    return events;
  };
}

export function untilAnswered(client: NodeId, conditions: Conditions = {}): Move {
  return run(300, conditions, (world) => openOperation(world, client) === undefined);
}

/** `a1` and `b1` are elected, and synchronize their clocks. */
export function boot(conditions: Conditions = {}): readonly (Event | Move)[] {
  return [{ type: 'startClock' }, run(21, conditions)];
}

/** The messages of these types that are in flight are lost. */
export function loseEvery(...types: readonly string[]): Move {
  return ({ network }) =>
    network.inFlight
      .filter(({ type }) => types.includes(type))
      .map((message) => ({ type: 'drop', message }));
}
