/**
 * Quiescence, for random histories only: an idle Raft group stops its timers until the next
 * request, as a range of CockroachDB does. Without it a history never comes to rest, and most of
 * its events are heartbeats. To Raft this is a timer that fires late.
 */
import { type Effect, type Envelope, type Step, type Time, withoutEffects } from 'lockstep/model';
import { setTimer } from '../../impl/lib/effects.ts';
import type { Leader } from '../../impl/newsql/leader.ts';
import type { Replicate } from '../../impl/newsql/newsql.ts';
import type { ShardState } from '../../impl/newsql/shard-state.ts';
import { embeddedServer, type Hosted, replicaOf } from '../../impl/raft/embedded-server.ts';
import { electionTicks, lastIndex, resetElectionTimer } from '../../impl/raft/server.ts';

/**
 * No group is quiescent before this time. After it, a synchronized leader stops polling the time
 * servers.
 */
const restTicks = 150;

/**
 * Longer than an election timeout, so that a leader that crashes during a transaction is replaced
 * as usual.
 */
const activeTicks = 50;

const raftTimers = ['election', 'heartbeat', 'quorum'];
const periodicMessages = ['AppendEntriesRequest', 'AppendEntriesResponse', 'TimeReply'];

type Server = Hosted<Leader | null>;

interface Quiescing extends Server {
  /** On the monotonic clock. Null while the server is quiescent. */
  readonly activeUntil: number | null;
}

/** The server knows a leader, has no transaction in doubt, and has applied its whole log. */
function isIdle({ raft }: Server): boolean {
  const { server } = raft;
  const { state, applied } = replicaOf<ShardState>(raft);
  if (applied < lastIndex(server) || state.prepared.size + state.committed.size > 0) return false;
  return server.role === 'Leader' || (server.role === 'Follower' && server.leader !== null);
}

function timersOf({ raft: { server } }: Server): readonly Effect[] {
  if (server.role !== 'Leader') return [resetElectionTimer(server)];
  return [setTimer('heartbeat', 1), setTimer('quorum', electionTicks)];
}

const activeFrom = ({ monotonic }: Time): number => Math.max(restTicks, monotonic + activeTicks);

/** A request or a new log entry keeps the server active, or wakes it. */
function tracked(
  before: Quiescing,
  step: Step<Server> | undefined,
  { now, isRequest = false }: { readonly now: Time; readonly isRequest?: boolean },
): Step<Quiescing> | undefined {
  const { state, effects } = step ?? { state: before, effects: [] };
  const isActive = isRequest || lastIndex(state.raft.server) !== lastIndex(before.raft.server);
  const activeUntil = isActive ? activeFrom(now) : before.activeUntil;
  if (state === before && activeUntil === before.activeUntil)
    return step && { state: before, effects };
  const timers = isActive && before.activeUntil === null ? timersOf(before) : [];
  return { state: { ...state, activeUntil }, effects: [...timers, ...effects] };
}

function quiescing(program: ReturnType<Replicate>): ReturnType<Replicate> {
  return {
    start(self, records, files, now: Time) {
      const { state, effects } = program.start(self, records, files, now);
      return { state: { ...state, activeUntil: activeFrom(now) }, effects };
    },
    receive(server: Quiescing, message: Envelope, now: Time) {
      const isRequest = !periodicMessages.includes(message.type);
      return tracked(server, program.receive(server, message, now), { now, isRequest });
    },
    timeout(server: Quiescing, timer, now: Time) {
      if (
        raftTimers.includes(timer) &&
        now.monotonic >= (server.activeUntil ?? 0) &&
        isIdle(server)
      )
        return { state: { ...server, activeUntil: null }, effects: [] };
      return tracked(server, program.timeout?.(server, timer, now), { now });
    },
    synced: (server: Quiescing, tag, outcome, now: Time) =>
      tracked(server, program.synced?.(server, tag, outcome, now), { now }),
    input(server: Quiescing, given, now: Time) {
      const step = program.input?.(server, given, now);
      return step && tracked(server, step, { now, isRequest: true });
    },
  };
}

/** The real Raft. A leader without followers needs no heartbeats at any time. */
export const quiescingRaft: Replicate = (machine, host, options) => {
  const isAlone = options.servers.length === 1;
  const program = embeddedServer(machine, host, options);
  return withoutEffects(
    isAlone ? program : quiescing(program),
    (effect, { host: leader }: Server, { monotonic }) => {
      if (effect.kind !== 'setTimer') return false;
      if (effect.timer === 'heartbeat' || effect.timer === 'quorum') return isAlone;
      return effect.timer === 'poll' && monotonic >= restTicks && Boolean(leader?.clock.slew);
    },
  );
};
