/** The workload: the calls of clients, and the readings of the physical clocks. */
import {
  call as callAny,
  type Event,
  type FinishedRun,
  giveUp,
  giveUpAfter,
  idleTimer,
  input,
  openOperations,
  type World,
} from 'lockstep/model';
import type { LockNode } from '../../impl/logical-clocks/lock-program.ts';
import type { Operation, ProcessInput } from '../../impl/logical-clocks/message.ts';
import { holdsLock, ticketFor } from '../../impl/logical-clocks/process.ts';
import { holdersIn } from './condition.ts';
import { processIn } from './mapping.ts';

const call = (node: string, operation: Operation): Event => callAny(node, operation);
const jobs = 'jobs';
export const acquire = (node: string, lock = jobs) => call(node, { type: 'acquire', lock });
export const release = (node: string, lock = jobs) => call(node, { type: 'release', lock });
export const clockShows = (node: string, now: number) =>
  input(node, { type: 'time', now } satisfies ProcessInput);

/** Any text may be the name of a lock. */
export const locks = [jobs, 'constructor'];

/**
 * The physical clocks of a run: one millisecond for each event, and a year too much where a clock
 * is wrong.
 */
const year = 365 * 24 * 3600 * 1000;

export const anything = competeFor(locks);

export function competeFor(names: readonly string[]): (world: World) => readonly Event[] {
  return (world) => offers(world, names);
}

/**
 * Every process wants both locks; some time out. The clock of the last process is sometimes wrong.
 */
function offers(world: World, names: readonly string[]): readonly Event[] {
  const { nodes } = world.protocol;
  const last = nodes.at(-1) as string;
  const up = nodes.filter((name) => world.nodes.get(name)?.up);
  return [
    ...up.flatMap((name) =>
      names.map((lock) =>
        holdsLock(processIn(world, name), lock) ? release(name, lock) : acquire(name, lock),
      ),
    ),
    ...giveUpAfter(world, 60),
    ...up.filter((name) => isStale(world, name)).map((name) => clockShows(name, world.time)),
    ...(up.includes(last) && isStale(world, last) ? [clockShows(last, world.time + year)] : []),
  ];
}

/** Clocks are read now and then. */
function isStale({ nodes, time }: World, name: string): boolean {
  const state = nodes.get(name)?.state as LockNode | undefined;
  return state !== undefined && Math.abs(time - state.now) > 10;
}

/**
 * Each process wants one lock until it is too late for the specification, waits or gives up, and
 * releases it.
 */
export function until(timeMax: number, { mayGiveUp = true } = {}) {
  return (world: World): readonly Event[] =>
    world.protocol.nodes.flatMap((name) => {
      const process = processIn(world, name);
      if (world.nodes.get(name)?.up !== true) return [];
      if (holdsLock(process, jobs)) return [release(name)];
      if (ticketFor(process, jobs) !== undefined) return mayGiveUp ? [giveUp(name)] : [];
      return process.stamp.time < timeMax ? [acquire(name)] : [];
    });
}

/**
 * When the faults have stopped: a client waits for a lock only while another one holds it; every
 * message has arrived; and nothing is kept of a lock without requests.
 */
export function settled(world: World, run: FinishedRun): string | undefined {
  const holders = holdersIn(run);
  for (const { process, operation } of openOperations(world))
    if (!holders.has((operation as Operation).lock))
      return `${process} waits for a lock that is free: RequestGrantedProp`;
  for (const name of world.protocol.nodes) {
    const { links, queue } = processIn(world, name);
    if ([...links.values()].some(({ waiting }) => waiting.length > 0))
      return `${name} sends for ever what has arrived`;
    if ([...queue.values()].some(({ size }) => size === 0))
      return `${name} remembers a lock without requests: BoundedMemory`;
  }
  return idleTimer(run);
}
