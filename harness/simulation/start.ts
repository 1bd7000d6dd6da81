/** The initial world of a run: every node starts from an empty disk, in the protocol's order. */
import type { NodeId, Protocol } from '../../impl/protocol.ts';
import { newClock } from './clock.ts';
import { emptyDisk } from './disk.ts';
import { memoized } from './memoize.ts';
import { ask, nodeOf, perform, withNode } from './step.ts';
import type { NodeWorld, World, WorldOptions } from './world.ts';

const blank: NodeWorld = {
  up: true,
  state: undefined,
  records: [],
  disk: emptyDisk,
  timers: new Map(),
  crashes: 0,
};

/**
 * Creates the initial world. All nodes are up before any of them starts, so messages sent at
 * startup are not lost.
 *
 * @param protocol The nodes and their programs.
 * @param options The behaviour of links and disks, and the checks on programs.
 * @throws ProgramError if a program throws.
 * @throws TypeError if the protocol lists a node twice, or a client that is not a node.
 */
export function createWorld(protocol: Protocol, options: WorldOptions = {}): World {
  const first = protocol.readsClock === true ? { ...blank, clock: newClock } : blank;
  const nodes = new Map<NodeId, NodeWorld>(protocol.nodes.map((node) => [node, { ...first }]));
  if (nodes.size !== protocol.nodes.length) {
    throw new TypeError(`${protocol.name} names a node twice: ${protocol.nodes.join(', ')}`);
  }
  const unknown = protocol.clients.find((client) => !nodes.has(client));
  if (unknown !== undefined) {
    throw new TypeError(`client ${unknown} of ${protocol.name} is not one of its nodes`);
  }
  let world: World = {
    protocol,
    options,
    nodes,
    network: { inFlight: [], everSent: [], blocked: new Set() },
    time: 0,
    history: [],
  };
  for (const node of protocol.nodes) {
    const answer = ask(world, node, (program, now) => program.start(node, [], new Map(), now));
    world = perform(world, node, { answer }).world;
  }
  return world;
}

/** Marks a crashed node as up, with only its durable state. Its `start` handler has not run yet. */
export function powerOn(world: World, node: NodeId): World {
  const before = nodeOf(world, node);
  const on = memoized(world, before, 'on', () => ({ ...before, up: true }));
  return withNode(world, node, on);
}
