/**
 * Known and plausible bugs that lose, repeat or invent changes, planted in the code and in the
 * specification.
 */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const shop = 'impl/outbox-inbox/shop.ts';
const warehouse = 'impl/outbox-inbox/warehouse.ts';
const book = 'Richardson 2018, section';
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
    spec: brokenSpec('MCOutboxInboxBrokenPastOpen.cfg', 'NoLossInv'),
    demonstration: 'Bob commits before Alice, and the relay does not read past her lower number',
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
    spec: brokenSpec('MCOutboxInboxBrokenDualWrite.cfg', 'NoLossInv'),
    demonstration: 'the shop crashes right after the commit, and the event is still published',
  },
  {
    name: 'the shop publishes inside the transaction',
    source: `${book} 3.3.7: the dual write`,
    harm: 'The warehouse applies a change that the shop has rolled back.',
    code: [patch(shop, 'begin', 'persist(record)', `persist(record), ${publishes}`)],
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
    spec: brokenSpec('MCOutboxInboxBrokenMarkRead.cfg', 'NoLossInv'),
  },
  {
    name: 'the warehouse has no deduplication',
    source: `${book} 3.3.6: duplicate messages`,
    harm: 'A redelivered event is applied a second time.',
    code: [patch(warehouse, 'handle', nextVersion, 'false')],
    spec: brokenSpec('MCOutboxInboxBrokenNoInbox.cfg', 'AtMostOnceEffectInv'),
    demonstration: 'the warehouse crashes before it acknowledges, and applies the change once',
  },
  {
    name: 'the inbox accepts any later version',
    source: 'several relays or consumers share the events of one aggregate',
    harm: 'An event that was overtaken is taken for a duplicate, and its change is lost.',
    code: [
      patch(warehouse, 'handle', nextVersion, 'event.version <= versionOf(state, event.order)'),
    ],
    spec: brokenSpec('MCOutboxInboxBrokenAnyOrder.cfg', 'PerAggregateOrderInv'),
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
    spec: brokenSpec('MCOutboxInboxBrokenAutoAcknowledge.cfg', 'NoLossInv'),
  },
];
