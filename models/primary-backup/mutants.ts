/** Known bugs of replicated databases, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/primary-backup/${name}.ts`;
const coordinator = file('coordinator');
const primary = file('primary');
const replica = file('replica');
const losesWrites = (why: string) =>
  brokenSpec(`MCPrimaryBackupBroken${why}.cfg`, 'NoAckedLossInv');

export const mutants: readonly Mutant[] = [
  {
    name: 'the last backup to answer is promoted',
    source: 'a failover that checks only liveness',
    harm: 'An acknowledged write is lost, because the new primary never received it.',
    code: [patch(coordinator, 'promote', 'if (isBehind(best[1], one[1])) best = one;', '{}')],
    demonstration: 'the primary fails, and the backup that has the write is promoted',
    spec: losesWrites('AnyReplica'),
  },
  {
    name: 'the longest log is promoted, whatever its epoch',
    source: 'promoting the server with the most transactions',
    harm: "A deposed primary's unacknowledged writes replace acknowledged ones.",
    code: [
      patch(file('log'), 'isBehind', 'one.last < other.last || (one.last === other.last &&', '('),
    ],
    spec: losesWrites('LongestLog'),
  },
  {
    name: 'backups still follow a deposed primary',
    source: 'GitHub, October 21 post-incident analysis, 2018',
    harm: 'A deposed primary acknowledges a write that the new primary lacks, so the write is lost.',
    code: [patch(replica, 'receiveAppend', 'if (epoch < replica.epoch) return undefined;', '')],
    demonstration: 'a deposed primary is fenced, and acknowledges nothing',
    spec: losesWrites('NoFence'),
  },
  {
    name: 'semi-synchronous replication silently falls back to asynchronous',
    source: 'MySQL Reference Manual, rpl_semi_sync_source_timeout',
    harm: 'A write is acknowledged as safe, and is lost with the primary.',
    code: [
      patch(file('setting'), 'lagOf', "mode === 'asynchronous' ? lagMax : 0", 'lagMax'),
      patch(primary, 'reply', 'Math.max(0, position - safeLength(replica, serving))', '0'),
    ],
    demonstration: 'a write that no backup has is neither acknowledged nor read',
    spec: losesWrites('FallBack'),
  },
  {
    name: 'a returning replica compares lengths instead of epochs',
    source: 'Kafka before KIP-279',
    harm: 'Replicas disagree about old writes, so a later failover changes values.',
    code: [
      patch(
        replica,
        'replicate',
        'epochAt(log, position) !== after',
        'endOf(log).length < position',
      ),
    ],
    spec: brokenSpec('MCPrimaryBackupBrokenByLength.cfg', 'PrefixAfterRejoinInv'),
  },
  {
    name: 'a replica outside the in-sync set is promoted',
    source: 'Kafka: unclean leader election',
    harm: 'Every write since the replica left the in-sync set is lost.',
    code: [
      patch(coordinator, 'promote', '!membership.inSync.includes(source)', 'false'),
      patch(coordinator, 'timeOut', 'state.membership.inSync', 'state.setting.servers'),
    ],
    spec: losesWrites('Unclean'),
  },
  {
    name: 'a primary that reaches only the coordinator is never replaced',
    source: 'Alfatafta et al., partial network partitioning, OSDI 2020',
    harm: 'Clients get no replies although the backups are healthy.',
    code: [patch(primary, 'beat', 'isStalled(replica)', 'false')],
    spec: brokenSpec('MCCheckQuorumBrokenSilent.cfg', 'WritesCompleteProp'),
  },
  {
    name: 'a replica with a new disk takes part at once',
    source: 'Liskov and Cowling, Viewstamped Replication Revisited, 2012, section 4.3',
    harm: 'A failover counts the empty replica, and loses acknowledged writes.',
    code: [patch(replica, 'recover', 'recoveryId !== undefined', 'false')],
    spec: brokenSpec('MCLostDiskBrokenAtOnce.cfg', 'NoAckedLossInv'),
  },
];
