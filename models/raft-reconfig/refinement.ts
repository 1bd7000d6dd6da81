/**
 * The scopes of refine, for specs/raft-reconfig/MCRaftReconfigRefine.tla. A message that was sent
 * may arrive at any time and any number of times, and an election timeout or CheckQuorum may come
 * at any time. Replay and the soak have the crashes.
 */
import type { Effect, Event, NodeId, RefineScopeDefinition, World } from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import { lastIndex, type Server } from '../../impl/raft/server.ts';
import type { Change } from '../../impl/raft-reconfig/change.ts';
import { handTo, withInstantDisk } from '../raft/instant-disk.ts';
import { mayLog, votersOf } from './properties.ts';
import { configured, replayedSetting, sectorBytes } from './scopes.ts';
import { serversIn } from './workload.ts';

/**
 * The messages that the network loses. Each would double the worlds, and the specification has no
 * step that needs it. Raft's own model compares them with its specification.
 */
function isLost(message: Message): boolean {
  switch (message.type) {
    case 'AppendEntriesRequest':
      return message.entries.length === 0;
    // One refusal is enough to tell s1 of the second term.
    case 'AppendEntriesResponse':
      if (message.success || message.dest !== 's1') return false;
      return message.source !== 's2' || message.prevLogIndex > 0;
    case 'RequestVoteResponse':
      return !message.voteGranted;
    case 'RequestVoteRequest':
    case 'TimeoutNowRequest':
      return false;
    default:
      return true;
  }
}

function isDropped(effect: Effect): boolean {
  if (effect.kind === 'setTimer') return effect.timer === 'heartbeat';
  return effect.kind === 'send' && isLost(effect.message as Message);
}

/** The specification has no PreVote, so the voters grant every one, in their order. */
function preVotes({ self: dest, role, votes, configuration, currentTerm }: Server): Message[] {
  const source = votersOf(configuration).find((name) => !votes.includes(name));
  if (role !== 'PreCandidate' || source === undefined) return [];
  return [{ type: 'PreVoteResponse', source, dest, term: currentTerm + 1, voteGranted: true }];
}

interface Bounds {
  readonly servers: readonly NodeId[];
  readonly voters: readonly NodeId[];
  readonly changes: readonly Change[];
  readonly logMax: number;
  readonly termMax: number;
}

/**
 * A leader is asked for each change that it may log now. The step properties try those that must
 * wait or fail.
 */
function requests(server: Server, { changes, logMax }: Bounds): readonly Message[] {
  const last = lastIndex(server);
  return changes
    .filter((change) => last < logMax && mayLog(server, change))
    .map((operation) => ({
      type: 'ClientRequest',
      source: 'c1',
      dest: server.self,
      request: { client: 'c1', number: last, operation },
      opened: 0,
    }));
}

/** `bounds` must match the constants of `config`. */
function scope(config: string, bounds: Bounds): RefineScopeDefinition {
  const { servers, voters, termMax } = bounds;
  const sizes = { termMax, batchMax: 1, segmentFrames: 16, keptEntries: 100 };
  const setting = { ...replayedSetting, ...sizes, servers, voters, clients: [] };
  return {
    config,
    protocol: configured(setting, (protocol) => withInstantDisk(protocol, isDropped)),
    options: { network: 'set', sectorBytes },
    workload: (world: World): readonly Event[] =>
      serversIn(world)
        .flatMap((server) => [...preVotes(server), ...requests(server, bounds)])
        .map(handTo),
    faults: [],
    crashesMax: 0,
    worldsMax: 200_000,
  };
}

/** One voter, a second server, and every kind of change. */
export const everyChange = scope('MCRaftReconfigRefine.cfg', {
  servers: ['s1', 's2'],
  voters: ['s1'],
  changes: [
    { type: 'add', server: 's2' },
    { type: 'promote', server: 's2' },
    { type: 'remove', server: 's1' },
    { type: 'remove', server: 's2' },
    { type: 'voters', servers: ['s2'] },
  ],
  logMax: 4,
  termMax: 3,
});

/**
 * Three voters remove the leader or a follower. The second leader commits the change, or rolls it
 * back.
 */
export const shrinking = scope('MCRaftReconfigRefineShrinkLarge.cfg', {
  servers: ['s1', 's2', 's3'],
  voters: ['s1', 's2', 's3'],
  changes: [
    { type: 'remove', server: 's1' },
    { type: 'remove', server: 's3' },
  ],
  logMax: 2,
  termMax: 2,
});

/** A third server joins two voters. It is promoted, or replaces the leader by joint consensus. */
export const replacement = scope('MCRaftReconfigRefineJointLarge.cfg', {
  servers: ['s1', 's2', 's3'],
  voters: ['s1', 's2'],
  changes: [
    { type: 'add', server: 's3' },
    { type: 'promote', server: 's3' },
    { type: 'voters', servers: ['s2', 's3'] },
  ],
  logMax: 3,
  termMax: 2,
});
