/** Short text summaries of a scenario's result, and the opening moves that most scenarios share. */
import {
  createWorld,
  type Effect,
  type Event,
  type FinishedRun,
  type Move,
  openOperation,
  played,
  type RunCheck,
  synced,
  work,
} from 'lockstep/model';
import type { Node } from '../../impl/raft/node-state.ts';
import { elect, servers } from './moves.ts';

export const allNodes = [...servers, 'c1', 'c2', 'c3'];

/** The counts of requests, responses and disk operations: `AppendEntries 10:9, sync 21`. */
function costs({ steps }: FinishedRun): string {
  const counts = new Map<string, [number, number]>();
  for (const { effects } of steps) {
    for (const effect of effects) {
      if (/cancelTimer|complete|persist/.test(effect.kind)) continue;
      const type = typeOf(effect);
      const what = type.replace(/(Request|Response)$/, '');
      const [asked, answered] = counts.get(what) ?? [0, 0];
      const isAnswer = type.endsWith('Response');
      counts.set(what, isAnswer ? [asked, answered + 1] : [asked + 1, answered]);
    }
  }
  return [...counts].map(([what, [n, m]]) => `${what} ${n}${m > 0 ? `:${m}` : ''}`).join(', ');
}

function typeOf(effect: Effect): string {
  if (effect.kind === 'halt') return `halt (${effect.reason})`;
  // Scenarios have no clock, so they count how often a timer is set. A timer that is not restarted would fire too soon.
  if (effect.kind === 'setTimer') return `${effect.timer} timer`;
  return effect.kind === 'send' ? effect.message.type : effect.kind;
}

function outcomes({ world }: FinishedRun): string {
  if (world.history.length === 0) return 'no calls';
  return world.history
    .map(({ process, outcome }) => {
      if (outcome === undefined) return `${process} waits`;
      if (openOperation(world, process) === undefined && world.nodes.get(process)?.timers.size)
        return `${process} waits for nothing`;
      if (outcome.type === 'ok') return `${process} ${JSON.stringify(outcome.output)}`;
      return `${process} ${outcome.type} ${outcome.reason}`;
    })
    .join(', ');
}

/** `s1 Leader 2, 3 + 1 2 (4)`: its term, its snapshot, the terms of the entries after it, and its commit index. */
function serverStates({ world }: FinishedRun): string {
  return servers
    .map((name) => {
      const node = world.nodes.get(name)?.state as Node | undefined;
      if (node === undefined) return `${name} down`;
      const { role, currentTerm, snapshot, log, commitIndex } = node.server;
      const terms = log.map(({ term }) => term);
      const timers = [...(world.nodes.get(name)?.timers.keys() ?? [])].sort().join(' ');
      if (timers !== (role === 'Leader' ? 'heartbeat quorum' : 'election'))
        return `${name} ${role} waits for ${timers}`;
      return `${name} ${role} ${currentTerm}, ${[snapshot.index, '+', ...terms].join(' ')} (${commitIndex})`;
    })
    .join('; ');
}

/** The store and the open sessions of s1: `x=1a; c1 2, c2 1`. */
function machine({ world }: FinishedRun): string {
  const leader = world.nodes.get('s1')?.state as Node | undefined;
  if (leader === undefined) return 's1 down';
  const { store, sessions } = leader.server.machine;
  const values = [...store].map(([key, value]) => `${key}=${value}`);
  const open = [...sessions].map(([client, { number }]) => `${client} ${number}`);
  return `${values.join(' ')}; ${open.sort().join(', ')}`;
}

/** Checks the clients' results, the cost, the final servers and the state machine. */
export const reports =
  (...wanted: readonly string[]): RunCheck =>
  (run) => {
    const found = [outcomes, costs, serverStates, machine].map((describe) => describe(run));
    const index = wanted.findIndex((text, i) => text !== found[i]);
    return index < 0 ? undefined : `it came to: ${found[index]}; wanted: ${wanted[index]}`;
  };

/** Checks the clients' results and the final servers. */
export const ending =
  (...wanted: readonly [clients: string, servers: string]): RunCheck =>
  (run) => {
    const found = [outcomes(run), serverStates(run)];
    const index = wanted.findIndex((text, i) => text !== found[i]);
    return index < 0 ? undefined : `it came to: ${found[index]}; wanted: ${wanted[index]}`;
  };

/**
 * Plays moves in a separate world that the specification does not cover: with more clients than sessions, or with flipped bits on
 * disk.
 */
export const apart =
  (moves: readonly (Move | Event)[], wrong: RunCheck): RunCheck =>
  ({ world: { protocol, options } }) => {
    const more = ['c4', 'c5'];
    const nodes = [...protocol.nodes, ...more];
    const clients = [...protocol.clients, ...more];
    const run = played(createWorld({ ...protocol, nodes, clients }, options), moves);
    return typeof run === 'string' ? run : wrong(run);
  };

export const ready = [synced(...servers), ...elect('s1', 's2', 's3'), work(...servers)];

/** s1, s2 and the named clients run until they are idle. */
export const two = (...clients: readonly string[]) => work('s1', 's2', ...clients);
export const all = work(...allNodes);
export const wide = work(...allNodes, 'c4', 'c5');
