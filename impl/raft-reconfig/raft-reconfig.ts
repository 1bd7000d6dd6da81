/**
 * Raft with membership changes (Ongaro's thesis, chapter 4): learners, single-server changes and
 * joint consensus. The servers are those of impl/raft, which keep configurations in their logs and
 * snapshots. This folder adds the leader's decisions and the clients' operations.
 */
import type { Shape } from '../lib/validation/shape.ts';
import type { Protocol } from '../protocol.ts';
import { configurationOf } from '../raft/membership/configuration.ts';
import type { Reconfiguration } from '../raft/membership/reconfiguration.ts';
import { named } from '../raft/node/named-step.ts';
import type { NodeOptions } from '../raft/node/node-state.ts';
import { type RaftOptions, serverOptions } from '../raft/options.ts';
import { storeFor } from '../raft/raft.ts';
import { replicatedStateMachine } from '../raft/replicated-state-machine.ts';
import type { StateMachine } from '../raft/state-machine.ts';
import { isChange, isMembersRead, membershipShape, membersOf } from './change.ts';
import { leaveJoint } from './configure.ts';
import { decideNext, enqueue, type LoggedChange, nextRound, refuseOverdue } from './pending.ts';
import { chooseSuccessor, notifyRemoved, resign, stillLeaving } from './removal.ts';

export interface RaftReconfigOptions extends Omit<RaftOptions, 'reconfiguration'> {
  /**
   * After how many election timeouts the leader refuses a change that still has to wait; default
   * 10, at least 2.
   */
  readonly roundsMax?: number;
}

/**
 * A key-value store whose members change. `servers` lists all servers that may ever be members, and
 * `voters` the first members. Throws RangeError if an option is out of range.
 */
export function raftReconfig(options: RaftReconfigOptions): Protocol {
  return reconfigurable(store(options), options);
}

/**
 * As `replicatedStateMachine`, with the further operations of change.ts. The state machine must not
 * use their types: `add`, `promote`, `remove`, `voters` and `members`.
 */
export function reconfigurable(machine: StateMachine, options: RaftReconfigOptions): Protocol {
  return replicatedStateMachine(withMembership(machine, options), withReconfiguration(options));
}

/** The options of each server of `raftReconfig`. */
export function nodeOptions(options: RaftReconfigOptions): NodeOptions {
  return serverOptions(withMembership(store(options), options), withReconfiguration(options));
}

function store(options: RaftReconfigOptions): StateMachine {
  return { ...storeFor(options), name: 'raft-reconfig' };
}

function withReconfiguration({ roundsMax = 10, ...options }: RaftReconfigOptions): RaftOptions {
  // The first round ends at the next CheckQuorum, which may be at once.
  if (!Number.isInteger(roundsMax) || roundsMax < 2)
    throw new RangeError('roundsMax must be an integer of at least 2');
  const reconfiguration: Reconfiguration = {
    isChange,
    request: enqueue,
    preVote: notifyRemoved,
    endRound(server) {
      const resigned = named(['Resign', server.self], resign(server));
      if (resigned.length > 0) return resigned;
      const refusals = refuseOverdue(server, roundsMax);
      const rest = refusals.at(-1)?.state ?? server;
      const state = { ...rest, changes: nextRound(rest), leaving: stillLeaving(rest) };
      return [...refusals, ...named(null, { state, effects: [] })];
    },
    followUp: (server) => [
      ...named(['LeaveJoint', server.self], leaveJoint(server)),
      ...named(null, chooseSuccessor(server)),
      ...decideNext(server),
    ],
  };
  return { ...options, reconfiguration };
}

/** A change leaves the state as it is. Its output is the leader's refusal, or null. */
function withMembership(machine: StateMachine, options: RaftReconfigOptions): StateMachine {
  const { servers, voters = servers } = options;
  const membership = membershipShape(servers);
  const operations: Shape<unknown> = {
    check: (value, path) =>
      (isChange(value) || isMembersRead(value) ? membership : machine.operations).check(
        value,
        path,
      ),
  };
  return {
    ...machine,
    operations,
    isRead: (operation) =>
      isMembersRead(operation) || (!isChange(operation) && machine.isRead(operation)),
    read: (state, operation, configuration = configurationOf(voters)) =>
      isMembersRead(operation)
        ? membersOf(configuration)
        : machine.read(state, operation, configuration),
    apply: (state, operation, context) =>
      isChange(operation)
        ? { state, output: (operation as LoggedChange).refusal ?? null }
        : machine.apply(state, operation, context),
    outcome(operation, output) {
      if (isChange(operation) && output !== null) return { type: 'fail', reason: output };
      const isOwn = isChange(operation) || isMembersRead(operation);
      return (isOwn ? undefined : machine.outcome?.(operation, output)) ?? { type: 'ok', output };
    },
  };
}
