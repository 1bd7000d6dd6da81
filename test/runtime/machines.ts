/**
 * The two machines that a protocol may stand on, the simulated one and the real one, with the same
 * few handles. The program on them does what it is told: an operation is the list of effects that
 * it asks for, and its state is what it has heard.
 */
import { applyDetailed } from '../../harness/simulation/apply.ts';
import { pendingSyncs } from '../../harness/simulation/disk.ts';
import type { Event } from '../../harness/simulation/event.ts';
import { createWorld } from '../../harness/simulation/start.ts';
import type { World } from '../../harness/simulation/world.ts';
import type {
  Effect,
  Envelope,
  NodeId,
  Outcome,
  Program,
  Protocol,
  Step,
} from '../../impl/protocol.ts';
import { type NodeOptions, openNode, type RealNode } from '../../impl/runtime/node.ts';
import { temporaryFolder } from './temporary-folder.ts';

export interface Told {
  readonly records: readonly unknown[];
  readonly files: ReadonlyMap<string, string>;
  /** Messages and timers, in their order. */
  readonly heard: readonly string[];
  /** Syncs that have ended, sorted: which is first is the system's affair. */
  readonly synced: readonly string[];
}

export interface Say extends Envelope {
  readonly text: string;
}

type Effects = readonly Effect<Say>[];

const heard = (state: Told, text: string): Step<Told, Effect<Say>> => ({
  state: { ...state, heard: [...state.heard, text] },
  effects: [],
});

const obedient: Program<Told, Say, unknown, Effects, never, Effect<Say>> = {
  start: (_self, records, files) => ({
    state: { records, files, heard: [], synced: [] },
    effects: [],
  }),
  call: (state, effects) => (effects.length === 0 ? undefined : { state, effects }),
  receive: (state, { text }) => heard(state, text),
  timeout: (state, timer) => heard(state, `timer ${timer}`),
  synced: (state, tag, outcome) => ({
    state: { ...state, synced: [...state.synced, `${tag} ${outcome}`].sort() },
    effects: [],
  }),
};

export const told: Protocol = {
  name: 'told',
  nodes: ['a', 'b'],
  clients: ['a', 'b'],
  program: () => obedient,
};

export interface Machine {
  /** Undefined: the program refuses it. Else how it ended, or `open` if it has not. */
  call(node: NodeId, effects: Effects): Promise<Outcome | 'open' | undefined>;
  /** The process dies and is started again; the system lives on. */
  restart(node: NodeId): Promise<void>;
  isUp(node: NodeId): boolean;
  /**
   * What the program has heard when there is nothing more to hear; the real one is given time until
   * `isAll`.
   */
  state(node: NodeId, isAll?: (state: Told) => boolean): Promise<Told>;
  end(): void;
}

export async function simulatedMachine(): Promise<Machine> {
  let world: World = createWorld(told, { strict: true });
  const take = (event: Event): boolean => {
    const step = applyDetailed(world, event);
    world = step?.after ?? world;
    return step !== undefined;
  };
  const next = (): Event | undefined => {
    for (const [node, { up, disk }] of world.nodes) {
      const [tag] = pendingSyncs(disk);
      if (up && tag !== undefined) return { type: 'sync', node, tag };
    }
    const message = world.network.inFlight.find(({ dest }) => world.nodes.get(dest)?.up);
    if (message !== undefined) return { type: 'deliver', message };
    const timers = [...world.nodes].flatMap(([node, { timers: set }]) =>
      [...set].map(([timer, ticks]) => ({ node, timer, ticks })),
    );
    const [first] = timers.sort((one, other) => one.ticks - other.ticks);
    return first && { type: 'timer', node: first.node, timer: first.timer };
  };
  return {
    async call(node, operation) {
      if (!take({ type: 'call', node, operation })) return undefined;
      return world.history.at(-1)?.outcome ?? 'open';
    },
    async restart(node) {
      take({ type: 'crash', node, kept: { writes: 'cache' } });
      take({ type: 'restart', node });
    },
    isUp: (node) => world.nodes.get(node)?.up === true,
    async state(node) {
      for (let event = next(); event !== undefined; event = next()) take(event);
      return world.nodes.get(node)?.state as Told;
    },
    end() {},
  };
}

const timeoutMillis = 30_000;

export async function realMachine(
  network: Pick<NodeOptions, 'isDatagram' | 'departures'> = {},
): Promise<Machine> {
  const home = temporaryFolder();
  const nodes = new Map<NodeId, RealNode>();
  const halted = new Set<NodeId>();
  const open = async (self: NodeId): Promise<void> => {
    const onHalt = (): void => void halted.add(self);
    const options = { protocol: told, self, cluster: home, tickMillis: 2, onHalt, ...network };
    nodes.set(self, await openNode({ ...options, folder: `${home}/${self}` }));
    halted.delete(self);
  };
  const ports = () => new Map([...nodes].map(([node, { port }]) => [node, port]));
  for (const node of told.nodes) await open(node);
  for (const node of nodes.values()) node.start(ports());
  return {
    async call(node, effects) {
      const outcome = nodes.get(node)?.call(effects);
      return outcome && Promise.race([outcome, Promise.resolve().then(() => 'open' as const)]);
    },
    async restart(node) {
      nodes.get(node)?.close();
      await open(node);
      nodes.get(node)?.start(ports());
      for (const other of nodes.values()) other.lead(ports());
    },
    isUp: (node) => !halted.has(node),
    async state(node, isAll = () => true) {
      const end = performance.now() + timeoutMillis;
      const now = (): Told => nodes.get(node)?.state as Told;
      while (!isAll(now()) && performance.now() < end) {
        await new Promise((resolve) => setTimeout(resolve, 5));
      }
      return now();
    },
    end() {
      for (const node of nodes.values()) node.close();
    },
  };
}
