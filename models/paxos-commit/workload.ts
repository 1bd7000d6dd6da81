/**
 * The workload of a transaction, and what it may see of it: as in two-phase commit, and checked by
 * the same object. The transaction ends as long as a majority of the acceptors and one leader are
 * up.
 */

import {
  call,
  callsOf,
  type Event,
  type FinishedRun,
  idleTimer,
  input,
  lastOperation,
  type NodeId,
  openOperation,
  openOperations,
  type World,
} from 'lockstep/model';
import type { ClientOperation } from '../../impl/paxos-commit/client.ts';
import type { Transaction } from '../../impl/paxos-commit/message.ts';
import type { Participant } from '../../impl/paxos-commit/participant.ts';
import { isUp, stateOf } from '../lib/world.ts';

/** The calls and inputs that may happen in a replayed world. */
export function workload(transaction: Transaction) {
  const { client, participants, leaders } = transaction;
  return (world: World): readonly Event[] => {
    const events: Event[] = [];
    if (isUp(world, client)) events.push(...clientEvents(client, world));
    for (const rm of participants) {
      const state = stateOf<Participant>(world, rm);
      if (state === undefined) continue;
      if (callsOf(world, rm) < 2) events.push(call(rm, { type: 'read' }));
      if (state.phase === 'working' && mayRefuse(transaction, world, rm)) {
        events.push(input(rm, { type: 'refuse' }));
      }
    }
    // When a leader is down, an operator asks another to take over.
    if (leaders.some((leader) => !isUp(world, leader))) {
      const isActive = (leader: NodeId) =>
        stateOf<{ isActive: boolean }>(world, leader)?.isActive ?? true;
      events.push(
        ...leaders
          .filter((leader) => !isActive(leader))
          .map((leader) => input(leader, { type: 'take over' })),
      );
    }
    return events;
  };
}

/** The workload of `refine`: there are no queries, and the work succeeds or fails. */
export function everything({ participants, leaders }: Transaction) {
  return (world: World): readonly Event[] => [
    ...participants.flatMap((rm) =>
      stateOf<Participant>(world, rm)?.phase === 'working'
        ? [input(rm, { type: 'prepare' }), input(rm, { type: 'refuse' })]
        : [],
    ),
    ...leaders.flatMap((leader) =>
      stateOf<{ isActive: boolean }>(world, leader)?.isActive === false
        ? [input(leader, { type: 'take over' })]
        : [],
    ),
  ];
}

function clientEvents(client: NodeId, world: World): readonly Event[] {
  const events: Event[] = [];
  // Also when the answer has just come: a client that gives up cannot know.
  const last = lastOperation(world.history, client);
  const mayGiveUp = last !== undefined && (last.return ?? world.time) >= world.time - 2;
  if (mayGiveUp) events.push(input(client, { type: 'give up' }));
  if (openOperation(world, client) !== undefined) return events;
  const asked = (type: string) =>
    world.history.filter(
      ({ process, operation }) =>
        process === client && (operation as ClientOperation).type === type,
    ).length;
  if (asked('commit') < 2) events.push(call(client, { type: 'commit' }));
  if (asked('query') < 2) events.push(call(client, { type: 'query' }));
  return events;
}

/** The last participant may find that its work has failed, once it is asked for its vote. */
function mayRefuse({ participants }: Transaction, { network }: World, rm: NodeId): boolean {
  if (rm !== participants.at(-1)) return false;
  return network.everSent.some(({ type, dest }) => type === 'Prepare' && dest === rm);
}

/** The reason why the run has not settled after the faults have stopped, or undefined. */
export function settledAs({ participants }: Transaction) {
  return (world: World, run: FinishedRun): string | undefined => {
    const phases = new Set(participants.map((rm) => stateOf<Participant>(world, rm)?.phase));
    if (phases.has('prepared') || (phases.has('committed') && phases.size > 1)) {
      return `the participants are ${[...phases].join(' and ')}: EventuallyDecidedProp`;
    }
    const open = openOperations(world)[0];
    if (open !== undefined) return `${open.process} waits for an answer: EventuallyAnsweredProp`;
    return idleTimer(run);
  };
}
