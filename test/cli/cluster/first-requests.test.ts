/**
 * What a cluster offers from its start: all operations of `lockstep call`, and the listener's
 * examples.
 */
import { Resolver } from 'node:dns/promises';
import { expect, test, vi } from 'vitest';
import { askControl } from '../../../scripts/cluster/control.ts';
import { readClusterFile } from '../../../scripts/cluster/data-folder.ts';
import { temporaryFolder } from '../../runtime/temporary-folder.ts';
import { runHere, timeoutMillis } from './started.ts';

/** Asks as soon as the cluster has written its file, which it does before its nodes are up. */
async function ask(data: string, ...words: readonly string[]) {
  const file = await vi.waitUntil(() => readClusterFile(data), {
    timeout: timeoutMillis,
    interval: 1,
  });
  return askControl(file, { words }, timeoutMillis);
}

test('a starting cluster takes an operation that its workload offers only later', async () => {
  const data = temporaryFolder();
  const [answer, running] = await Promise.all([
    ask(data, 'get', 'photo'),
    runHere('blob-store', { data, tick: 10 }),
  ]);
  expect(answer).toMatchObject({ kind: 'outcome' });
  expect(await ask(data)).toMatchObject({
    lines: expect.arrayContaining([expect.stringMatching(/^ {2}delete /)]),
  });
  await running.end();
});

test('setup runs at the first start with --listen, and keeps the names of the user', async () => {
  const data = temporaryFolder();
  const first = await runHere('dns-resolution', { data, tick: 10 });
  const content = { type: 'address', value: '192.0.2.9' };
  const own = JSON.stringify({ type: 'publish', name: 'www.example', content });
  expect(await ask(data, own)).toMatchObject({ outcome: { type: 'ok' } });
  await first.end();
  const second = await runHere('dns-resolution', { data, tick: 10, listen: '127.0.0.1:0' });
  await second.until(/Listening on \S+\. /);
  const resolver = new Resolver({ timeout: 20_000, tries: 6 });
  resolver.setServers([/Listening on (\S+)\. /.exec(second.printed())?.[1] ?? '']);
  expect(await resolver.resolve4('www.shop')).toEqual(['192.0.2.9']);
  await second.end();
});
