/** Known and plausible bugs that lose, repeat or invent changes, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const shop = 'impl/outbox-inbox/shop.ts';
const warehouse = 'impl/outbox-inbox/warehouse.ts';
const book = 'Richardson 2018, section';
const crashes = 'the warehouse crashes before it acknowledges, and applies the change once';
const slowRelay = 'a slow relay publishes an event again, long after it was acknowledged';
const nextVersion = 'event.version !== versionOf(state, event.order) + 1';

/** The shop publishes the event by itself. */
const publishes = `send({ type: 'Publish', source: state.setting.shop, dest: state.setting.broker,
  events: [{ ...event, number }], last: number })`;

export const mutants: readonly Mutant[] = [
  {
    name: 'a polling relay reads past an open transaction',
    source: 'Dudycz, How Postgres sequences issues can impact your messaging guarantees, 2022',
    harm: 'A confirmed change never reaches the warehouse, and nothing reports an error.',
    code: [patch('impl/outbox-inbox/capture.ts', 'poll', 'relay, horizon)', 'relay)')],
    shownBy: 'Bob commits before Alice, and the relay does not read past her lower number',
    spec: brokenSpec('MCOutboxInboxBrokenPastOpen.cfg', 'NoLossInv'),
  },
  {
    name: 'the shop publishes after its commit, without an outbox',
    source: `${book} 3.3.7: the dual write`,
    harm: 'A crash between the two writes leaves a change that the warehouse never gets.',
    code: [
      patch(
        'impl/outbox-inbox/shop-state.ts',
        'withRecord',
        'withEntry(state.outbox, number, event)',
        'state.outbox',
      ),
      patch(shop, 'commit', 'persist(record)', `persist(record), ${publishes}`),
    ],
    shownBy: 'the shop crashes right after the commit, and the event is still published',
    spec: brokenSpec('MCOutboxInboxBrokenDualWrite.cfg', 'NoLossInv'),
  },
  {
    name: 'the shop publishes inside the transaction',
    source: `${book} 3.3.7: the dual write`,
    harm: 'The warehouse applies a change that the shop has rolled back.',
    code: [patch(shop, 'begin', 'persist(record)', `persist(record), ${publishes}`)],
    shownBy: 'the shop crashes before the commit, and no event is published',
    spec: brokenSpec('MCOutboxInboxBrokenGhost.cfg', 'NoGhostInv'),
  },
  {
    name: 'the cursor moves before the broker has the event',
    source: `${book} 3.3.7: the relay must publish before it deletes`,
    harm: 'One lost message between the relay and the broker loses a change for good.',
    code: [
      patch(
        'impl/outbox-inbox/relay.ts',
        'publish',
        'effects: [batch]',
        `effects: [send({ type: 'Poll', source, dest: setting.shop, published: last }), batch]`,
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCOutboxInboxBrokenMarkRead.cfg', 'NoLossInv'),
  },
  {
    name: 'the warehouse has no deduplication',
    source: `${book} 3.3.6: duplicate messages`,
    harm: 'A redelivered event is applied a second time.',
    code: [patch(warehouse, 'handle', nextVersion, 'false')],
    shownBy: crashes,
    spec: brokenSpec('MCOutboxInboxBrokenNoInbox.cfg', 'AtMostOnceEffectInv'),
  },
  {
    name: 'the inbox accepts any later version',
    source: 'several relays or consumers share the events of one aggregate',
    harm: 'An event that was overtaken is taken for a duplicate, and its change is lost.',
    code: [
      patch(warehouse, 'handle', nextVersion, 'event.version <= versionOf(state, event.order)'),
    ],
    shownBy: 'an event overtakes its predecessor, and waits in the broker',
    spec: brokenSpec('MCOutboxInboxBrokenAnyOrder.cfg', 'PerAggregateOrderInv'),
  },
  {
    name: 'the inbox is not written atomically with the change',
    source: `${book} 3.3.6: the message id belongs in the transaction that handles it`,
    harm: 'After a crash the warehouse applies the same change again.',
    code: [
      patch(
        warehouse,
        'handle',
        'persist(record)',
        'persist({ ...record, event: { ...event, version: event.version - 1 } })',
      ),
    ],
    shownBy: crashes,
    spec: brokenSpec('MCOutboxInboxBrokenTwoSteps.cfg', 'InboxPurgeSafeInv'),
  },
  {
    name: 'the inbox is purged while duplicates can still arrive',
    source: 'a retention period that is shorter than the delay of a relay',
    harm: 'An old event is applied again, and overwrites the order.',
    code: [
      patch(
        warehouse,
        'withRecord',
        'withEntry(state.rows, order, { version, value })',
        'new Map([[order, { version, value }]])',
      ),
    ],
    shownBy: slowRelay,
    spec: brokenSpec('MCOutboxInboxBrokenPurged.cfg', 'AtMostOnceEffectInv'),
  },
  {
    name: 'an event is acknowledged before it is applied',
    source: 'automatic acknowledgement, such as enable.auto.commit in Kafka',
    harm: 'A crash of the warehouse loses a change that the broker has already deleted.',
    code: [
      patch(
        warehouse,
        'onDeliver',
        '...step.effects, acknowledgement(message)',
        'acknowledgement(message), ...step.effects',
      ),
    ],
    shownBy: crashes,
    spec: brokenSpec('MCOutboxInboxBrokenAutoAcknowledge.cfg', 'NoLossInv'),
  },
  {
    name: 'a retried request is committed again',
    source: 'Helland, Life beyond Distributed Transactions, CIDR 2007',
    harm: 'One change of a client is made twice in both databases.',
    code: [patch(shop, 'serve', "if (status === 'new')", 'if (true)')],
    shownBy: 'a reply is lost, and the retried change is committed once',
  },
  {
    name: 'a commit is not streamed to the relays that tail the log',
    source: 'a lost wake-up',
    harm: 'Every event waits for the next keep-alive of a relay.',
    code: [patch('impl/outbox-inbox/capture.ts', 'stream', '[...state.tailing]', '[]')],
    shownBy: 34,
  },
  {
    name: 'the warehouse never compacts its records',
    source: 'an unbounded log',
    harm: 'The disk and the restart time of the warehouse grow with every change.',
    code: [
      patch(
        warehouse,
        'warehouseProgram',
        '[record.event.order, record]',
        '[record.event.number, record]',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'the gateway confirms a batch that the quota refused',
    source: 'a fault of an earlier version, during a change from push to pull',
    harm: 'The cursor passes an event that the broker lacks, and its change is lost.',
    code: [
      patch(
        'impl/outbox-inbox/push-gateway.ts',
        'storeBatch',
        'messageFor(step.state, number) === undefined',
        'false',
      ),
    ],
    shownBy: 34,
  },
];
