/** Known bugs of replicated databases, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/primary-backup/${name}.ts`;
const [coordinator, primary, replica] = [file('coordinator'), file('primary'), file('replica')];
const [inSync, placement] = [file('in-sync'), file('placement')];
const zoneLoss = 'a zone fails, and its primary moves to the spare capacity';
const losesWrites = (why: string) =>
  brokenSpec(`MCPrimaryBackupBroken${why}.cfg`, 'NoAckedLossInv');

export const mutants: readonly Mutant[] = [
  {
    name: 'the last backup to answer is promoted',
    source: 'a failover that checks only liveness',
    harm: 'An acknowledged write is lost, because the new primary never received it.',
    code: [patch(coordinator, 'promote', 'if (isBehind(best[1], one[1])) best = one;', '{}')],
    shownBy: 'the primary fails, and the backup that has the write is promoted',
    spec: losesWrites('AnyReplica'),
  },
  {
    name: 'the longest log is promoted, whatever its epoch',
    source: 'promoting the server with the most transactions',
    harm: "A deposed primary's unacknowledged writes replace acknowledged ones.",
    code: [
      patch(file('log'), 'isBehind', 'one.last < other.last || (one.last === other.last &&', '('),
    ],
    shownBy: 'the longest log loses, because its epoch is old',
    spec: losesWrites('LongestLog'),
  },
  {
    name: 'backups still follow a deposed primary',
    source: 'GitHub, October 21 post-incident analysis, 2018',
    harm: 'Two primaries acknowledge different writes, and those of one are lost.',
    code: [patch(replica, 'receiveAppend', 'if (epoch < replica.epoch) return undefined;', '')],
    shownBy: 'a deposed primary is fenced, and acknowledges nothing',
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
    shownBy: 'a write that no backup has is neither acknowledged nor read',
    spec: losesWrites('FallBack'),
  },
  {
    name: 'reads see a write before a backup has it',
    source: 'MySQL 5.6: AFTER_COMMIT',
    harm: 'A client reads a value that disappears in the next failover.',
    code: [
      patch(
        primary,
        'receiveRequest',
        'return andThen(accepted, acknowledge);',
        `const { state } = accepted;
        const { serving, log } = state;
        if (serving === null || request.operation.type !== 'get') return andThen(accepted, acknowledge);
        const session = advance(serving, log, lengthOf(log)).store.sessions.get(request.client);
        const { number, client: dest } = request;
        const { self: source, epoch } = replica;
        const early = { number, epoch, position: lengthOf(log), answer: { value: session.answer, lag: 0 } };
        return { state, effects: [...accepted.effects, send({ type: 'Reply', source, dest, ...early })] };`,
      ),
    ],
    shownBy: 'a write that no backup has is neither acknowledged nor read',
  },
  {
    name: 'a fenced backup truncates its log to the high watermark',
    source: 'Kafka before KIP-101',
    harm: 'An acknowledged write is lost, because the backup did not yet know that it was acknowledged.',
    code: [
      patch(
        replica,
        'fence',
        'proposed: null }',
        'proposed: null, log: { ...replica.log, entries: replica.log.entries.slice(0, -1) } }',
      ),
      patch(
        replica,
        'fence',
        "{ kind: 'cancelTimer', timer: 'beat' }",
        `{ kind: 'cancelTimer', timer: 'beat' },
         ...replica.log.entries.slice(-1).map(() => ({ kind: 'persist',
           record: { type: 'took', position: endOf(replica.log).length - 1, after: 1, store: null, entries: [] } }))`,
      ),
    ],
    shownBy: 'the primary fails, and the backup that has the write is promoted',
    spec: losesWrites('AtMark'),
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
    shownBy: 'a returning primary truncates its log where it diverges',
    spec: brokenSpec('MCPrimaryBackupBrokenByLength.cfg', 'PrefixAfterRejoinInv'),
  },
  {
    name: 'a late message truncates newer entries',
    source: 'Raft, section 5.3',
    harm: 'A backup drops a write that it has confirmed, and a failover loses it.',
    code: [patch(replica, 'hasAll', 'length >= position', 'length === position')],
    shownBy: 'a late message truncates nothing',
  },
  {
    name: 'a backup confirms an entry before it is durable',
    source: 'an acknowledgement from memory',
    harm: 'If the backup and the primary both crash, an acknowledged write is lost.',
    code: [
      patch(
        replica,
        'receiveAppend',
        '[...heard.effects, ...taken.effects, send(answer)]',
        '[send(answer), ...heard.effects, ...taken.effects]',
      ),
    ],
    shownBy: 'a write is acknowledged when a majority has it',
  },
  {
    name: 'a replica outside the in-sync set is promoted',
    source: 'Kafka: unclean leader election',
    harm: 'Every write since the replica left the in-sync set is lost.',
    code: [
      patch(coordinator, 'promote', '!membership.inSync.includes(source)', 'false'),
      patch(coordinator, 'timeOut', 'state.membership.inSync', 'state.setting.servers'),
    ],
    shownBy: 'a replica outside the in-sync set is not promoted',
    spec: losesWrites('Unclean'),
  },
  {
    name: 'the primary uses a proposed in-sync set before it is committed',
    source: 'Kafka: KIP-497',
    harm: 'The coordinator promotes a backup that lacks acknowledged writes.',
    code: [patch(inSync, 'safeLength', 'Math.min(safe, ', '(')],
    shownBy: 'a proposed in-sync set is not used before it is committed',
    spec: losesWrites('ShrinkEarly'),
  },
  {
    name: 'a replica joins the in-sync set before it has caught up',
    source: 'Kafka: KIP-320',
    harm: 'An empty replica may be promoted, and the data is lost.',
    code: [
      patch(inSync, 'wantedSet', '>= serving.highWatermark', '>= 0'),
      patch(inSync, 'propose', '< serving.highWatermark', '< 0'),
    ],
    shownBy: 'a replica catches up before it joins the in-sync set',
    spec: losesWrites('JoinEarly'),
  },
  {
    name: 'a silent backup never leaves the in-sync set',
    source: 'synchronous replication to a fixed set',
    harm: 'One failed backup blocks all writes.',
    code: [patch(inSync, 'wantedSet', 'responsive.length >= minInSync', 'false')],
    shownBy: 98,
  },
  {
    name: 'one zone has a majority of the copies',
    source: 'Ford et al., Availability in Globally Distributed Storage Systems, 2010',
    harm: 'The loss of one zone makes the shard unavailable.',
    code: [patch(placement, 'isSpread', '2 * count < sumOf(counts)', 'count < sumOf(counts)')],
    shownBy: zoneLoss,
    spec: brokenSpec('MCPlacementZonesBrokenPair.cfg', 'ZoneSpreadInv'),
  },
  {
    name: 'no capacity is reserved for the loss of a zone',
    source: 'Weiss and Furr, Static stability using Availability Zones',
    harm: 'The shards of a failed zone stay down until new machines arrive.',
    code: [patch(placement, 'place', '(zones.length - 1)', 'zones.length')],
    shownBy: zoneLoss,
    spec: brokenSpec('MCPlacementZonesBrokenFull.cfg', 'SurvivorCapacityInv'),
  },
  {
    name: 'semi-synchronous replication waits for one backup, however many there are',
    source: 'MySQL: the default of rpl_semi_sync_source_wait_for_replica_count',
    harm: 'With five replicas, a failover can miss both copies of an acknowledged write.',
    code: [
      patch(
        inSync,
        'safeIn',
        'writeQuorum(replica.setting, set)',
        "replica.setting.mode === 'synchronous' ? set.length : Math.min(2, set.length)",
      ),
    ],
    shownBy: 31,
  },
  {
    name: 'a primary that reaches only the coordinator is never replaced',
    source: 'Alfatafta et al., partial network partitioning, OSDI 2020',
    harm: 'Clients get no replies although the backups are healthy.',
    code: [patch(primary, 'beat', 'isStalled(replica)', 'false')],
    shownBy: 'soak',
    spec: brokenSpec('MCCheckQuorumBrokenSilent.cfg', 'WritesCompleteProp'),
  },
  {
    name: 'a stalled primary is fenced with its backups, and is promoted again',
    source: 'a failover that asks every member of the in-sync set',
    harm: 'One failover follows another, and clients get no replies.',
    code: [patch(coordinator, 'receivePong', "'Fence', backups", "'Fence', membership.inSync")],
    shownBy: 'soak',
    spec: brokenSpec('MCCheckQuorumBrokenSamePrimary.cfg', 'WritesCompleteProp'),
  },
  {
    name: 'a lagging backup is sent a snapshot for each new entry',
    source: 'etcd pauses replication to a follower while its snapshot is in flight',
    harm: 'Copies of the whole store saturate the network.',
    code: [patch(primary, 'receiveParted', 'isLarge ? transferTo(heard, source) : heard', 'heard')],
    shownBy: 'soak',
  },
  {
    name: 'a replica with a new disk takes part at once',
    source: 'Liskov and Cowling, Viewstamped Replication Revisited, 2012, section 4.3',
    harm: 'A failover counts the empty replica, and loses acknowledged writes.',
    code: [patch(replica, 'recover', 'recoveryId !== undefined', 'false')],
    shownBy: 'soak',
    spec: brokenSpec('MCLostDiskBrokenAtOnce.cfg', 'NoAckedLossInv'),
  },
  {
    name: 'every empty disk is taken for the first start of its replica',
    source: 'Kafka: KIP-903',
    harm: 'A replica that has lost its disk unnoticed takes part, and a failover loses acknowledged writes.',
    code: [patch(coordinator, 'register', 'first === recoveryId', 'first !== undefined')],
    shownBy: 'soak',
    spec: brokenSpec('MCLostDiskBrokenAnyDisk.cfg', 'NoAckedLossInv'),
  },
  {
    name: 'without startId, an empty disk means a new cluster',
    source: 'Liskov and Cowling, Viewstamped Replication Revisited, 2012, section 4.3',
    harm: 'With the default options, a lost disk and a failover lose acknowledged writes.',
    code: [patch(replica, 'recoveryIdOf', 'registersDisks ? null : undefined', 'undefined')],
    shownBy: 'soak',
  },
  {
    name: 'the coordinator repeats the ID of a registered disk',
    source: 'a request from a new disk that is taken for a retransmission',
    harm: 'The new disk is admitted as the first one, and a failover loses acknowledged writes.',
    code: [
      patch(
        coordinator,
        'issueId',
        'recoveryId: ',
        'recoveryId: coordinator.firstDisks.get(dest) ?? ',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'a deposed primary sends its state to a new disk',
    source: 'Liskov and Cowling, Viewstamped Replication Revisited, 2012, section 4.3',
    harm: 'The replica returns to an old epoch, and confirms the writes of a deposed primary.',
    spec: brokenSpec('MCLostDiskBrokenDeposed.cfg', 'NothingForgottenProp'),
  },
  {
    name: 'a new disk takes the state that was sent to the previous one',
    source: 'Viewstamped Replication Revisited: the nonce of a recovery',
    harm: 'The replica lacks entries that it has confirmed.',
    spec: brokenSpec('MCLostDiskBrokenOldAnswer.cfg', 'NothingForgottenProp'),
  },
  {
    name: 'the coordinator repeats its fences after every answer',
    source:
      "a retransmission that a reply triggers, as in the Sorcerer's Apprentice bug of TFTP (RFC 1123, section 4.2.3.1)",
    harm: 'While a majority is down, the remaining replicas are flooded with messages.',
    code: [
      patch(
        coordinator,
        'promote',
        'effects: [] }',
        "effects: sendAll(coordinator, 'Fence', membership.inSync) }",
      ),
    ],
    shownBy: 'soak',
  },
];
