/** Scenarios of SWIM: false positives, their refutation, and stale updates. */
import {
  call,
  crash,
  cut,
  type Event,
  type FinishedRun,
  heal,
  type Move,
  type NodeId,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Claim } from '../../impl/failure-detector/message.ts';

/** Time passes for this node, and no message arrives. */
function silence(node: NodeId, beats: number): readonly (Event | Move)[] {
  return Array.from({ length: beats }, () => timer(node, 'beat'));
}

/** Time passes, and messages between these nodes take less than a beat. */
export function calm(beats: number, ...nodes: readonly NodeId[]): readonly (Event | Move)[] {
  const round = [...nodes.map((node) => timer(node, 'beat')), work(...nodes)];
  return [work(...nodes), ...Array.from({ length: beats }, () => round).flat()];
}

/** After a pause, overdue timers fire before any message is read. */
function resume(node: NodeId): Move {
  return ({ nodes }) => [...(nodes.get(node)?.timers.keys() ?? [])].map((it) => timer(node, it));
}

const ask = (node: NodeId): Event => call(node, { type: 'members' });

/** The members that the last answer does not list as alive. */
function notAlive({ world }: FinishedRun): string {
  const outcome = world.history.at(-1)?.outcome;
  if (outcome?.type !== 'ok') return 'no answer';
  const claims = (outcome.output as readonly Claim[]).filter(({ status }) => status !== 'alive');
  return claims.map(({ node, status }) => `${node} ${status}`).join(', ') || 'none';
}

const swim = 'Das, Gupta and Motivala, SWIM, DSN 2002';

const lifeguard = 'Dadgar, Phillips and Currey, Lifeguard, 2017';

const all = ['a', 'b', 'c', 'd'] as const;

const everybody = work(...all);

/** All know each other, and a will probe b next. */
const together = calm(4, ...all);

/** A probe of b fails, so do the indirect probes, and the next probe carries the suspicion to b. */
const suspicion = silence('a', 3);

export const scenarios: readonly Scenario[] = [
  scenario('the link between two nodes is down, and helpers find that both are alive')
    .from(`${swim}, section 3.1: ping-req`)
    .play(together, cut(['a'], ['b']), cut(['b'], ['a']), calm(12, ...all), ask('a'))
    .expect(notAlive, 'none'),
  scenario('a node learns that it is suspect, and refutes it')
    .from(`${swim}, section 4.2: incarnations`)
    .play(together, suspicion, ask('a'), everybody, ask('a'))
    .expect(notAlive, 'none'),
  scenario('the observer is paused, wakes up, and declares no node dead')
    .from(`${lifeguard}: a slow observer accuses healthy members`)
    // The others continue for longer than any suspicion lasts.
    .play(together, suspicion, calm(12, 'b', 'c', 'd'), resume('a'), calm(6, ...all), ask('a'))
    .expect(notAlive, 'none'),
  scenario("a stale 'alive' arrives late, and the dead node stays dead")
    .from('Cassandra: gossip about a removed node brought it back')
    // The last message of c, its probe of d, stays in the network.
    .play(calm(3, ...all), silence('c', 1), crash('c'), cut(['c'], ['a', 'b', 'd']))
    .play(calm(12, 'a', 'b', 'd'), heal, everybody, ask('d'))
    .expect(notAlive, 'c dead'),
];
