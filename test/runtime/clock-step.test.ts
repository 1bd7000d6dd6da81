/** The machine's wall clock is an hour fast during one start, and is then corrected. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { http } from '../../impl/http/http.ts';
import type { Response } from '../../impl/http/message.ts';
import { newsql } from '../../impl/newsql/newsql.ts';
import { read, write } from '../../models/lib/transactions/moves.ts';
import { nodesOf } from './nodes.ts';

const { now } = Date;

function setClock(hours: number): void {
  const spy = vi.spyOn(Date, 'now').mockImplementation(() => now() + hours * 3_600_000);
  onTestFinished(() => spy.mockRestore());
}

test('newsql refuses with the cause until the clock has caught up', async () => {
  const shards = [
    { from: '', servers: ['a1'] },
    { from: 'm', servers: ['b1', 'b2'] },
  ];
  const clock = { timeServers: ['t1'] };
  const raft = { segmentFrames: 16 };
  const protocol = newsql({ shards, clients: ['app'], clock, raft });
  // A follower's answer would overtake the leader's refusal.
  const nodes = await nodesOf(protocol, {
    departures: ({ type }) => [type === 'Refused' ? 100 : 0],
  });
  const call = (...accesses: unknown[]) => nodes.at('app').node.call({ accesses });
  const boot = (hours: number) => {
    setClock(hours);
    return nodes.start(protocol.nodes);
  };
  await call(write('x', 'old'));
  await boot(1);
  await call(read('a'));
  await call(write('x', 'new'));
  await boot(0);
  const refusal = { type: 'fail', reason: expect.stringContaining('the clock is behind') };
  expect(await call(read('x'))).toEqual(refusal);
  expect(await call(read('a'), read('x')), 'with the timestamp of another shard').toEqual(refusal);
  expect(await call(write('x', 'refused'))).toEqual(refusal);
  expect(await call(write('a', 'refused')), 'on a shard that was only read').toEqual(refusal);
  await boot(1);
  expect(await call(read('a'), read('x'))).toEqual({ type: 'ok', output: [null, 'new'] });
});

test.each([false, true])(
  'in http, an old date never matches a later change; deleted before: %s',
  async (isDeleted) => {
    const options = {
      workMax: 9,
      hasLifecycle: true,
      secondTicks: 100,
      timeoutTicks: 1e5,
      limitTicks: 1e5,
      idleTicks: 1e5,
    };
    const nodes = await nodesOf(http({ server: 'server', clients: ['app'], ...options }));
    const ask = async (method: string, fields: object = {}) =>
      ((await nodes.at('app').node.call({ method, path: 'p', ...fields })) as { output: Response })
        .output;
    setClock(1);
    await ask('POST', { body: 'one' });
    const { lastModified: date } = await ask('GET');
    setClock(0);
    if (isDeleted) await ask('DELETE', { ifMatch: '*' });
    await ask('POST', { body: 'two' });
    for (const hours of [0, 2]) {
      setClock(hours);
      expect(await ask('PUT', { body: 'three', ifUnmodifiedSince: date })).toEqual({ status: 412 });
      const { status, lastModified = '' } = await ask('GET', { ifModifiedSince: date });
      expect([status, Date.parse(lastModified) <= Date.now()]).toEqual([200, true]);
    }
  },
);
