/** Bugs with a history: how replicated databases have lost what they had acknowledged, in the code and in the spec. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const coordinator = 'impl/primary-backup/coordinator.ts';
const log = 'impl/primary-backup/log.ts';
const primary = 'impl/primary-backup/primary.ts';
const replica = 'impl/primary-backup/replica.ts';
const setting = 'impl/primary-backup/setting.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'whichever backup answers is promoted',
    source: 'a failover that only asks who is alive',
    code: [patch(coordinator, 'promote', 'if (isBehind(best[1], one[1])) best = one;', '{}')],
    shownBy: 'The primary fails, and the backup that has the write takes over',
    spec: brokenSpec('MCPrimaryBackupBrokenAnyReplica.cfg', 'NoAckedLossInv'),
  },
  {
    name: 'the longest log wins, however old its epoch is',
    source: 'promoting the server with the most transactions',
    code: [
      patch(
        log,
        'isBehind',
        'one.last < other.last || (one.last === other.last && one.length < other.length)',
        'one.length < other.length',
      ),
    ],
    shownBy: 'The longest log loses, because its epoch is old',
    spec: brokenSpec('MCPrimaryBackupBrokenLongestLog.cfg', 'NoAckedLossInv'),
  },
  {
    name: 'backups still follow the old primary',
    source: 'GitHub, October 21 post-incident analysis, 2018',
    code: [patch(replica, 'receiveAppend', 'if (epoch < replica.epoch) return undefined;', '')],
    shownBy: 'The old primary goes on, and its write counts for nothing',
    spec: brokenSpec('MCPrimaryBackupBrokenNoFence.cfg', 'NoAckedLossInv'),
  },
  {
    name: 'semi-synchronous turns into asynchronous when backups are slow',
    source: 'MySQL Reference Manual, rpl_semi_sync_source_timeout',
    code: [
      patch(setting, 'lagOf', "mode === 'asynchronous' ? lagMax : 0", 'lagMax'),
      patch(primary, 'safeLength', 'copies(setting))', 'copies(setting)) || 1'),
      // And nobody is told.
      patch(primary, 'reply', 'Math.max(0, position - safeLength(replica, serving))', '0'),
    ],
    shownBy: 'No backup answers, and Alice waits',
    spec: brokenSpec('MCPrimaryBackupBrokenFallBack.cfg', 'NoAckedLossInv'),
  },
  {
    name: 'readers see a write before a backup has it',
    source: 'MySQL 5.6: AFTER_COMMIT',
    code: [
      patch(
        primary,
        'receiveRequest',
        'return andThen(accepted, acknowledge);',
        `const { state } = accepted;
        const { serving, log } = state;
        if (serving !== null && request.operation.type === 'get') {
          const session = advance(serving, log, lengthOf(log)).store.sessions.get(request.client);
          const answer = { value: session?.answer ?? null, lag: 0 };
          const { number, client: dest } = request;
          const { self: source, epoch } = replica;
          const told = { number, epoch, position: lengthOf(log), answer };
          return {
            state,
            effects: [...accepted.effects, send({ type: 'Reply', source, dest, ...told })],
          };
        }
        return andThen(accepted, acknowledge);`,
      ),
    ],
    shownBy: 'Bob does not see what a failover can still take away',
  },
  {
    name: 'a backup cuts off what it does not know to be acknowledged',
    source: 'Kafka before KIP-101: truncation to the high watermark',
    code: [
      patch(
        replica,
        'fence',
        'state: { ...replica, epoch, serving: null }',
        `state: { ...replica, epoch, serving: null,
          log: { ...replica.log, entries: replica.log.entries.slice(0, -1) } }`,
      ),
      patch(
        replica,
        'fence',
        "{ kind: 'cancelTimer', timer: 'beat' }",
        `{ kind: 'cancelTimer', timer: 'beat' },
         { kind: 'persist',
           record: { type: 'took', position: endOf(replica.log).length - 1, after: 1, store: null,
             entries: [] } }`,
      ),
    ],
    shownBy: 'The primary fails, and the backup that has the write takes over',
    spec: brokenSpec('MCPrimaryBackupBrokenAtMark.cfg', 'NoAckedLossInv'),
  },
  {
    name: 'who comes back compares lengths, and not epochs',
    source: 'Kafka before KIP-279: logs that differ in the middle',
    code: [
      patch(
        replica,
        'replicate',
        'epochAt(log, position) !== after',
        'endOf(log).length < position',
      ),
    ],
    shownBy: 'n1 comes back, and its log is cut where the histories part',
    spec: brokenSpec('MCPrimaryBackupBrokenByLength.cfg', 'PrefixAfterRejoinInv'),
  },
  {
    name: 'a late message cuts off what newer ones have brought',
    source: 'Raft: a follower deletes entries only where they differ',
    code: [patch(replica, 'hasAll', 'length >= position', 'length === position')],
    shownBy: 'An old entry comes late, and takes nothing away',
  },
  {
    name: 'a backup answers before the write is on its disk',
    source: 'an acknowledgement from memory',
    code: [
      patch(
        replica,
        'receiveAppend',
        '[...heard.effects, ...taken.effects, send(answer)]',
        '[send(answer), ...heard.effects, ...taken.effects]',
      ),
    ],
    shownBy: 'n2 dies as it takes a write, and has it or has said nothing',
  },
  {
    name: 'two of three copies are in one zone',
    source: 'replicas are placed wherever there is a machine',
    spec: brokenSpec('MCPlacementZonesBrokenPair.cfg', 'ZoneSpreadInv'),
  },
  {
    name: 'all zones are full, and none can take over',
    source: 'Weiss and Furr: on the day of the failure there are no new machines',
    spec: brokenSpec('MCPlacementZonesBrokenFull.cfg', 'SurvivorCapacityInv'),
  },
  {
    name: 'semi-synchronous waits for one backup, however many there are',
    source:
      'MySQL: rpl_semi_sync_source_wait_for_replica_count is 1 by default. With five replicas a failover loses the write',
    code: [
      patch(
        primary,
        'safeLength',
        'copies(setting))',
        "setting.mode === 'synchronous' ? copies(setting) : 2)",
      ),
    ],
  },
  {
    name: 'a primary that reaches only the coordinator is never replaced',
    source: 'Alfatafta et al., partial network partitioning, OSDI 2020: clients get no answer',
    code: [patch(primary, 'beat', 'isStalled(replica)', 'false')],
    shownBy: 'soak',
  },
  {
    name: 'a backup that is behind is sent a snapshot for each new entry',
    source: 'etcd pauses replication to a follower while its snapshot is under way',
    code: [patch(primary, 'receiveParted', 'isLarge ? transferTo(heard, source) : heard', 'heard')],
    shownBy: 'soak',
  },
  {
    name: 'a replica with a new disk takes part at once',
    source: 'Liskov and Cowling 2012, section 4.3: a failover then loses acknowledged writes',
    code: [patch(replica, 'recover', 'records.length === 0 && recoveryId !== undefined', 'false')],
    shownBy: 'soak',
  },
];
