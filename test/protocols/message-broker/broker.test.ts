/** The broker's options, its older snapshots, and the reading of dead letters. */

import { expect, test } from 'vitest';
import { arrive, call, createWorld, timer } from '../../../harness/model-api.ts';
import { brokerProgram } from '../../../impl/message-broker/broker.ts';
import type { Broker } from '../../../impl/message-broker/broker-state.ts';
import { consumerProgram } from '../../../impl/message-broker/consumer.ts';
import type { BrokerRecord } from '../../../impl/message-broker/message.ts';
import { defaultTopicOptions } from '../../../impl/message-broker/message.ts';
import { messageBroker, type Parties } from '../../../impl/message-broker/message-broker.ts';
import { playedOrThrow } from '../../../models/lib/played-or-throw.ts';
import { logOf } from '../../../models/message-broker/log.ts';
import { replayed } from '../../../models/message-broker/scopes.ts';
import { send } from '../../../models/message-broker/workload.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const sends = ['a', 'b'].flatMap((body) => [send('alice', body), ...arrive('Send', 'Sent')]);

test('a snapshot without topics and groups still opens', () => {
  const { world } = playedOrThrow(createWorld(replayed), sends);
  const state = world.nodes.get('broker')?.state as Broker;
  const program = brokerProgram(state.setting);
  const [{ topics: _, groups: __, ...old }] = program.compacted(
    'broker',
    logOf(world),
  ) as unknown as [Broker];
  expect(program.start('broker', [old as unknown as BrokerRecord], new Map()).state).toEqual(state);
});

const smallest: Parties = {
  broker: 'broker',
  receivesMax: 1,
  quota: 1,
  producers: ['alice'],
  consumers: new Map(),
};

test('options have their documented defaults, and invalid ones are refused', () => {
  expect(defaultTopicOptions).toMatchObject({ partitions: 3, backlogMax: 1_000, fetchMax: 8 });
  expectRefusedOptions(
    (options: Partial<Parties>) => messageBroker({ ...smallest, ...options }),
    [
      [{ receivesMax: 0 }, 'receivesMax'],
      [{ quota: 0 }, 'quota'],
      [{ partitions: 0 }, 'partitions'],
      [{ backlogMax: 0 }, 'backlogMax'],
      [{ fetchMax: 0 }, 'fetchMax'],
      [{ ticks: { visibility: 0 } }, 'visibility'],
      [{ quota: 0.5 }, 'quota'],
      [{ ticks: { heartbeat: 45 } }, 'less than ticks.session'],
      [{ weights: new Map([['noisy', 0]]) }, 'weight'],
      [{ members: new Map([['grace', 'billing']]) }, 'has no subscription'],
      [{ producers: ['broker'] }, 'two nodes have one name'],
    ],
    [{ partitions: 1, backlogMax: 1, fetchMax: 1 }],
  );
});

test('a consumer that is restarted for another queue takes the deliveries of that queue', () => {
  const program = consumerProgram({ ...defaultTopicOptions, ...smallest }, 'new');
  const done = { type: 'processed', queue: 'old', receipt: 9 };
  const { state } = program.start('dave', [done as never], new Map());
  const takes = (queue: string, receipt: number) =>
    program.receive(state, { type: 'Deliver', delivery: { queue, receipt } } as never) !==
    undefined;
  expect([takes('new', 1), takes('old', 10)]).toEqual([true, false]);
});

test('peek returns the next dead letter', () => {
  const broker = messageBroker({ ...smallest, quota: 2, consumers: new Map([['dave', 'jobs']]) });
  const peek = (after: number) => call('alice', { type: 'peek', queue: 'jobs', after });
  const peeks = [0, 1].flatMap((after) => [peek(after), ...arrive('Peek', 'Peeked')]);
  const moves = [...sends, ...arrive('Receive'), timer('broker', '1 jobs'), ...peeks];
  const outcomes = playedOrThrow(createWorld(broker), moves).world.history.map((op) => op.outcome);
  expect(outcomes.slice(2)).toMatchObject([{ output: { number: 1, body: 'a' } }, { output: null }]);
});

test('a restart may add a group, which begins at the oldest retained message, but not drop one', () => {
  const of = (...groups: string[]) => ({ subscriptions: new Map(groups.map((one) => [one, 't'])) });
  const records = [
    ...[0, 1].map((offset) => ({ type: 'appended', topic: 't', partition: 0, offset })),
    { type: 'committed', group: 'old', partition: 0, offset: 1 },
    { type: 'subscribed', ...of('old') },
  ] as BrokerRecord[];
  const start = (options: object) =>
    brokerProgram({ ...defaultTopicOptions, ...smallest, ...options }).start(
      '',
      records,
      new Map(),
    );
  expect(start(of('old', 'new')).state.groups.get('new')?.committed.get(0)).toBe(1);
  expect(() => start(of('new'))).toThrow('subscriptions must keep the group old');
});
