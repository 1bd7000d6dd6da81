/**
 * What makes a lease safe on Raft (Ongaro 2014, section 6.4.1). A follower that accepts an
 * AppendEntries promises neither to vote nor to campaign for `promiseTicks`. So once a majority has
 * confirmed a read index, no other leader is elected during the lease. Raft's own leader stickiness
 * is not enough: a restart or a message of a later term ends it.
 *
 * A leadership transfer overrides the promises. Its message may arrive at any later time, so a
 * leader that begins one gives up leases for the rest of its term.
 */
import { send, setTimer } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import type { Effect, Envelope, Program, Step, Time } from '../protocol.ts';
import type { Hosted } from '../raft/embedded-server.ts';
import type { ServerMessage } from '../raft/message.ts';
import { resetElectionTimer } from '../raft/server.ts';
import { type Handover, promiseTicks } from './message.ts';
import type { Reader } from './reading.ts';

export type Replica = Hosted<Reader>;
export type ReplicaProgram = Program<Replica, Envelope, unknown, never, unknown, Effect>;
type ReplicaStep = Step<Replica> | undefined;

/** The input of an operator who wants this replica to lead. */
export interface Elected {
  readonly type: 'elected';
}

function withHost(state: Replica, change: Partial<Reader>): Replica {
  return { ...state, host: { ...state.host, ...change } };
}

/** @spec ReadClocks!Promise */
function promise(state: Replica): ReplicaStep {
  const { setting } = state.host;
  if (setting.leaseTicks === 0) return undefined;
  const timer = setTimer('promise', promiseTicks(setting));
  return { state: withHost(state, { hasPromised: true }), effects: [timer] };
}

function breaksPromise(message: ServerMessage): boolean {
  if (message.type === 'RequestVoteRequest') return message.transfer !== true;
  return message.type === 'PreVoteRequest';
}

export function keepingPromises(server: ReplicaProgram): ReplicaProgram {
  const campaign = (state: Replica, now?: Time): ReplicaStep =>
    state.host.hasPromised
      ? { state, effects: [resetElectionTimer(state.raft.server)] }
      : server.timeout?.(state, 'election', now);

  function transferLeadership(
    state: Replica,
    { source: target, term }: Handover,
    now?: Time,
  ): ReplicaStep {
    if (term !== state.raft.server.currentTerm) return undefined;
    const revoked = withHost(state, { lease: undefined, transferTerm: term });
    return server.input?.(revoked, { type: 'transfer', target }, now);
  }

  function receive(state: Replica, message: ServerMessage | Handover, now?: Time): ReplicaStep {
    if (message.type === 'Handover') return transferLeadership(state, message, now);
    if (state.host.hasPromised && breaksPromise(message)) return undefined;
    const step = server.receive(state, message, now);
    const isAccepted =
      message.type === 'AppendEntriesRequest' && message.term >= state.raft.server.currentTerm;
    return isAccepted ? andThen(step, promise) : step;
  }

  return {
    ...server,
    /** A replica may have promised just before it crashed. */
    start(self, records, files, now) {
      const step = server.start(self, records, files, now);
      return step.state.raft.isNew ? step : andThen(step, promise);
    },
    receive,
    timeout(state, timer, now) {
      if (timer === 'promise')
        return { state: withHost(state, { hasPromised: false }), effects: [] };
      return timer === 'election' ? campaign(state, now) : server.timeout?.(state, timer, now);
    },
    /**
     * `Elected`: asks the leader to transfer leadership, or starts an election if no leader is
     * known.
     */
    input(state, _elected, now) {
      const { self: source, leader: dest, currentTerm: term } = state.raft.server;
      if (dest === source || state.raft.mode !== 'running') return undefined;
      if (dest === null) return campaign(state, now);
      return { state, effects: [send({ type: 'Handover', source, dest, term })] };
    },
  };
}
