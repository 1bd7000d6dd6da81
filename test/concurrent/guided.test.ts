/**
 * `strategy: 'guided'`: it finds what needs several delays in a row, within the test's limits and
 * the orders that Node keeps.
 */
import http from 'node:http';
import net from 'node:net';
import { expect, test } from 'vitest';
import { type Env, register, unique } from '../../concurrent/concurrent.ts';
import { replicationTest } from '../../examples/replicated-service/test.ts';
import { flawedReplica } from '../../scripts/dev/bench/service-flaws.ts';
import { check, contentOf, sleep, summary } from './support.ts';

const guided = { strategy: 'guided', runs: 25 } as const;

test('the longest log must not win a view change, and the correct code passes the same run', async () => {
  const flawed = { ...replicationTest(await flawedReplica('longest-log')), shrink: false };
  const result = await check(flawed);
  expect(summary(result)).toMatch(/^\[violation].*action is StartView.*Supporters/s);
  const replay = result.token!;
  expect(contentOf(replay)).toMatch(/^\[3,/);
  expect((await check({ ...flawed, replay })).story).toBe(result.story);
  expect(summary(await check({ ...replicationTest(), replay }))).toBe('[ok]');
}, 120_000);

/**
 * A primary copies each write to its backup over HTTP, and wrongly takes it for dead after three
 * timeouts.
 */
async function primaryAndBackup(env: Env) {
  const backup = await env.host('backup', () => {
    const app = { value: 0, version: 0 };
    http
      .createServer(({ url = '' }, response) => {
        const [, , version = 0, value = 0] = url.split('/').map(Number);
        if (version > app.version) Object.assign(app, { version, value });
        response.end();
      })
      .listen(80);
    return app;
  });
  const primary = await env.host('primary', () => ({ version: 0 }));
  const write = (value: number) =>
    primary.call(async (app) => {
      const copied = fetch(`http://backup/set/${++app.version}/${value}`).then((answer) =>
        answer.text(),
      );
      const timeout = () => sleep(50).then(() => env.work());
      await Promise.race([copied, timeout().then(timeout).then(timeout)]);
    });
  return { write, read: () => backup.call(({ value }) => value) };
}

test('a late request is found and shrunk, unless the test allows no delay', async () => {
  const calls = { read: {}, write: { value: unique } };
  const options = { ...guided, create: primaryAndBackup, calls, object: register(0), clients: 2 };
  const result = await check({ ...options, earlyTimersMax: 2, runs: 200 });
  expect(result).toMatchObject({ kind: 'not linearizable', calls: 2 });
  expect(contentOf(result.token)).toMatch(/^\[3,/);
  expect(summary(await check({ ...options, earlyTimersMax: 0 }))).toBe('[ok]');
}, 120_000);

test('TCP and timers keep their order, crashes keep to faultsMax, and no getter is called', async () => {
  async function create(env: Env) {
    let starts = 0;
    let lastDue = 0;
    await env.host('reader', () => {
      net
        .createServer((socket) => {
          let count = 0;
          socket
            .on('error', () => {})
            .on('data', (bytes: Buffer) => {
              for (const byte of bytes) env.assert(byte === count++, 'bytes are out of order');
            });
        })
        .listen(7);
      return {
        get log() {
          return env.assert(false, 'a getter was called');
        },
      };
    });
    const main = () => {
      env.assert(++starts <= 2, 'a second crash');
      return { socket: net.connect(7, 'reader').on('error', () => {}), count: 0 };
    };
    const writer = await env.host('writer', main, { faults: ['crash'] });
    const send = () =>
      writer.call(async (app) => {
        app.socket.write(Buffer.of(app.count++));
        const due = Date.now() + 100 - 10 * app.count;
        await sleep(due - Date.now());
        env.assert(Date.now() >= due && due >= lastDue, 'timers are out of order');
        lastDue = due;
      });
    return { send };
  }
  expect(
    summary(await check({ ...guided, create, calls: { send: {} }, faultsMax: 1, runs: 80 })),
  ).toBe('[ok]');
});
