/**
 * The clusters in which overload control is checked, and readers of their state. The load shedder's
 * node is named `door`.
 */
import {
  type LinkAssumption,
  type NodeId,
  nodeNames,
  type Protocol,
  setupOf,
  type World,
  withSetup,
} from 'lockstep/model';
import type { LoadShedder } from '../../impl/overload-control/load-shedder.ts';
import type { Done, Message, Setting } from '../../impl/overload-control/message.ts';
import { overloadControl } from '../../impl/overload-control/overload-control.ts';
import type { Stage } from '../../impl/overload-control/stage.ts';

export interface Setup extends Setting {
  /**
   * The bodies of the requests, as `Urgent` and `Other` in the configuration: `u1` is urgent, and
   * `o1` is not.
   */
  readonly requests: readonly string[];
}

const isInside = (node: NodeId): boolean => /^(door|s\d)$/.test(node);

/** Stages are linked by connections. Each request of a client has a connection of its own. */
export function link(source: NodeId, dest: NodeId): LinkAssumption {
  const order = isInside(source) && isInside(dest) ? 'fifo' : 'any';
  return { order, lossy: true, duplicating: false };
}

/** The stages `s1`, `s2` and so on, with these service times. */
export const stagesWith = (workTicks: readonly number[]): Setting['stages'] =>
  workTicks.map((ticks, index) => ({ name: `s${index + 1}`, workTicks: ticks })) as never;

/** A fixed limit, and no renewal of credits. */
export const smallest: Setup = {
  clients: ['alice', 'bob'],
  door: 'door',
  stages: stagesWith([4]),
  lineMax: 2,
  longWait: 2,
  shortWait: 2,
  beatTicks: 10,
  limit: 1,
  patienceTicks: 100,
  requests: ['o1', 'o2'],
};

export const replayed: Setup = {
  ...smallest,
  clients: ['alice', 'bob', 'carol', 'dave', 'erin'],
  stages: stagesWith([4, 4]),
  longWait: 3,
  renewTicks: 40,
  learning: { targetBeats: 1, limitMax: 4 },
  requests: [...nodeNames('u', 8), ...nodeNames('o', 12)],
};

export function clusterOf(setup: Setup, readsClock = true): Protocol {
  const { requests: _, ...setting } = setup;
  return withSetup({ ...overloadControl(setting), readsClock }, setup);
}

/** Both are undefined while the node is down. */
export const shedderOf = ({ nodes }: World) => nodes.get('door')?.state as LoadShedder | undefined;
export const stageOf = ({ nodes }: World, s: NodeId) => nodes.get(s)?.state as Stage | undefined;

export const stagesIn = (world: World): readonly NodeId[] =>
  setupOf<Setup>(world).stages.map(({ name }) => name);

export function doneIn(world: World): readonly Done[] {
  const records = stagesIn(world).flatMap((s) => world.nodes.get(s)?.records ?? []);
  return records.filter((record): record is Done => (record as Done).type === 'done');
}

export const inFlight = ({ network }: World) => network.inFlight as readonly Message[];
