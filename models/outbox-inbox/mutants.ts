/** Bugs with a history: how changes are lost, doubled and invented between two databases, in the code and in the spec. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const shop = 'impl/outbox-inbox/shop.ts';
const relay = 'impl/outbox-inbox/relay.ts';
const warehouse = 'impl/outbox-inbox/warehouse.ts';
const book = 'Richardson 2018, section';

/** The shop publishes the event by itself. */
const publishes = `send({ type: 'Publish', source: state.setting.shop, dest: state.setting.broker,
  events: [event], last: event.number })`;

export const mutants: readonly Mutant[] = [
  {
    name: 'the relay reads past a transaction that is open',
    source: 'Dudycz, How Postgres sequences issues can impact your messaging guarantees, 2022',
    code: [patch(shop, 'read', '.filter(({ number }) => number < horizon)', '')],
    shownBy: 'the gap: Bob commits before Alice, and the relay does not read past her lower number',
    spec: brokenSpec('MCOutboxInboxBrokenPastOpen.cfg', 'NoLossInv'),
  },
  {
    name: 'the shop commits, and publishes then, without an outbox',
    source: `${book} 3.3.7: the dual write`,
    code: [
      patch(
        shop,
        'withRecord',
        '[...unread(state), record.event].sort((one, other) => one.number - other.number)',
        'state.outbox',
      ),
      patch(
        shop,
        'commit',
        `persist(record)`,
        `persist(record), ${publishes.replaceAll('event', 'record.event').replace('record.events', 'events')}`,
      ),
    ],
    shownBy: 'the dual write that loses a message: the shop dies between the change and its event',
    spec: brokenSpec('MCOutboxInboxBrokenDualWrite.cfg', 'NoLossInv'),
  },
  {
    name: 'the shop publishes inside the transaction',
    source: `${book} 3.3.7: the dual write`,
    code: [patch(shop, 'begin', `persist(record)`, `persist(record), ${publishes}`)],
    shownBy: 'the dual write that invents a message: the shop dies before the change is made',
    spec: brokenSpec('MCOutboxInboxBrokenGhost.cfg', 'NoGhostInv'),
  },
  {
    name: 'an event leaves the outbox before the broker has it',
    source: `${book} 3.3.7: the relay publishes first, and deletes then`,
    code: [
      patch(
        relay,
        'passOn',
        'effects: [',
        `effects: [send({ type: 'Poll', source, dest: setting.shop, published: last }), `,
      ),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCOutboxInboxBrokenMarkRead.cfg', 'NoLossInv'),
  },
  {
    name: 'the warehouse handles whatever arrives',
    source: `${book} 3.3.6: duplicate messages`,
    code: [
      patch(
        warehouse,
        'handle',
        'if (event.version !== versionOf(state, event.order) + 1) return undefined;',
        '',
      ),
    ],
    shownBy:
      'the warehouse dies between the change and the acknowledgement, and makes the change once',
    spec: brokenSpec('MCOutboxInboxBrokenNoInbox.cfg', 'AtMostOnceEffectInv'),
  },
  {
    name: 'the inbox lets a change overtake the one before it',
    source: 'several relays or consumers share the events of one order',
    code: [
      patch(
        warehouse,
        'handle',
        'event.version !== versionOf(state, event.order) + 1',
        'event.version <= versionOf(state, event.order)',
      ),
    ],
    shownBy: 'a change overtakes the one before it, and waits with the broker',
    spec: brokenSpec('MCOutboxInboxBrokenAnyOrder.cfg', 'PerAggregateOrderInv'),
  },
  {
    name: 'the change is durable and its version is not',
    source: `${book} 3.3.6: the id of the message is recorded in the transaction that handles it`,
    code: [
      patch(
        warehouse,
        'handle',
        `persist(record)`,
        `{ kind: 'persist', record: { ...record, event: { ...event, version: event.version - 1 } } }`,
      ),
    ],
    shownBy:
      'the warehouse dies between the change and the acknowledgement, and makes the change once',
    spec: brokenSpec('MCOutboxInboxBrokenTwoSteps.cfg', 'InboxPurgeSafeInv'),
  },
  {
    name: 'the inbox forgets events that can still arrive',
    source: 'an inbox that is purged sooner than the last copy of its events',
    code: [
      patch(
        warehouse,
        'withRecord',
        'withEntry(state.rows, order, { version, value })',
        'new Map([[order, { version, value }]])',
      ),
    ],
    shownBy: 'a relay that was slow publishes an event again, long after it was acknowledged',
    spec: brokenSpec('MCOutboxInboxBrokenPurged.cfg', 'AtMostOnceEffectInv'),
  },
  {
    name: 'an event is acknowledged before it is handled',
    source: 'automatic acknowledgement, such as enable.auto.commit of Kafka: at most once',
    code: [
      patch(
        warehouse,
        'handle',
        `persist(record), acknowledgement(state, event.number)`,
        `acknowledgement(state, event.number), persist(record)`,
      ),
    ],
    spec: brokenSpec('MCOutboxInboxBrokenAutoAcknowledge.cfg', 'NoLossInv'),
  },
  {
    name: 'a request that comes again is done again',
    source: 'Helland, Life beyond Distributed Transactions, CIDR 2007: messages that are retried',
    code: [patch(shop, 'serve', "if (status === 'new')", 'if (true)')],
  },
  {
    name: 'the warehouse never compacts its records',
    source: 'unbounded logs: the disk and the restart time grow with every change',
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
];
