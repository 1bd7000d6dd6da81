/**
 * Cluster configurations (thesis, chapter 4): which servers vote, and which only receive the log. A
 * server uses the latest configuration in its log, committed or not. impl/raft-reconfig decides
 * when a leader may append one.
 */
import { includesMajority } from '../../lib/quorum.ts';
import type { NodeId } from '../../protocol.ts';
import type { Configuration, Entry } from '../command.ts';

export function configurationOf(
  voters: readonly NodeId[],
  learners: readonly NodeId[] = [],
): Configuration {
  return { voters, learners, outgoing: [], request: null };
}

export function isJoint({ outgoing }: Configuration): boolean {
  return outgoing.length > 0;
}

export function isVoter({ voters, outgoing }: Configuration, server: NodeId): boolean {
  return voters.includes(server) || outgoing.includes(server);
}

export function isMember(configuration: Configuration, server: NodeId): boolean {
  return isVoter(configuration, server) || configuration.learners.includes(server);
}

/** A majority of the voters. A joint configuration also needs a majority of the outgoing voters. */
export function isQuorumOf(configuration: Configuration, servers: readonly NodeId[]): boolean {
  if (!includesMajority(servers, configuration.voters)) return false;
  return !isJoint(configuration) || includesMajority(servers, configuration.outgoing);
}

/** The parts of a server that determine its configuration. */
interface Logged {
  readonly bootstrap: Configuration;
  readonly log: readonly Entry[];
  readonly snapshot: {
    readonly index: number;
    readonly machine: { readonly configuration?: Configuration };
  };
}

export interface Configured {
  /** The latest configuration in the log or the snapshot. */
  readonly configuration: Configuration;
  /** The index of its entry. Once a snapshot covers that entry, any index up to the snapshot's. */
  readonly configurationIndex: number;
}

/**
 * Call it whenever entries are replaced: an uncommitted configuration is rolled back with its
 * entry.
 */
export function latestConfiguration({ bootstrap, log, snapshot }: Logged): Configured {
  const offset = log.findLastIndex((entry) => entry.configuration !== undefined);
  return {
    configuration: log[offset]?.configuration ?? snapshot.machine.configuration ?? bootstrap,
    configurationIndex: snapshot.index + offset + 1,
  };
}

/** The configuration before the latest one, or the latest one if the snapshot covers it. */
export function previousConfiguration(server: Logged & Configured): Configuration {
  const { bootstrap, log, snapshot, configurationIndex } = server;
  const earlier = log.slice(0, Math.max(0, configurationIndex - snapshot.index - 1));
  return latestConfiguration({ bootstrap, log: earlier, snapshot }).configuration;
}

interface Member extends Logged, Configured {
  readonly self: NodeId;
  readonly servers: readonly NodeId[];
  readonly commitIndex: number;
}

/**
 * Learners and removed servers start no election. A server whose removal may be uncommitted still
 * does, without counting its own vote: it may have the only log that can win (thesis, section
 * 4.2.2).
 */
export function mayCampaign(server: Member): boolean {
  const { self, configuration, configurationIndex, commitIndex } = server;
  if (isVoter(configuration, self)) return true;
  return configurationIndex > commitIndex && isVoter(previousConfiguration(server), self);
}

/** The other servers that the latest configuration has removed. */
export function justRemoved(server: Member): readonly NodeId[] {
  const { self, servers, configuration } = server;
  const previous = previousConfiguration(server);
  return servers.filter(
    (peer) => peer !== self && isMember(previous, peer) && !isMember(configuration, peer),
  );
}
