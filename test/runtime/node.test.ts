/**
 * Real nodes and their peers: invalid operations, lost disks, wrong secrets, and connections that
 * never speak. All on loopback.
 */

import { once } from 'node:events';
import { type AddressInfo, connect, createServer, Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Program } from '../../impl/protocol.ts';
import { systemCalls } from '../../impl/runtime/file-calls.ts';
import { Link } from '../../impl/runtime/link.ts';
import { listen } from '../../impl/runtime/listener.ts';
import { diskRefused, type NodeOptions } from '../../impl/runtime/node.ts';
import { keeper, openKeeper, startKeeper, type Watched } from './keeper.ts';
import { systemError, temporaryFolder } from './temporary-folder.ts';

const soon = (check: () => void) => vi.waitFor(check, { timeout: 30_000, interval: 5 });
const secret = 'the secret of this test';

/** `a` connects to `b` and sends it a record. */
async function send(a: Watched, b: Watched, record: string): Promise<void> {
  a.node.lead(new Map([['b', b.node.port]]));
  await a.node.call(record);
}

test('close before start frees the port and the folder, and start then does nothing', async () => {
  const folder = temporaryFolder();
  const { node } = await openKeeper(folder);
  node.close();
  node.start(new Map());
  expect(node.state).toBeUndefined();
  await openKeeper(folder, { listen: { host: '127.0.0.1', port: node.port } });
});

test('an invalid operation or input is refused with its cause, and never reaches the program', async () => {
  const validate = (value: unknown, node: string) =>
    value === 'good' ? undefined : `${node} takes only "good"`;
  const protocol = { ...keeper, validateOperation: validate, validateInput: validate };
  const folder = temporaryFolder();
  const { node, warnings } = await startKeeper(folder, { protocol });
  expect(await node.call('bad')).toEqual({ type: 'fail', reason: 'a takes only "good"' });
  expect(await node.call('good')).toMatchObject({ type: 'ok' });
  expect([node.input('bad'), node.input('good'), node.state]).toEqual([false, true, ['good']]);
  expect(warnings).toEqual(['ignores an invalid input: a takes only "good"']);
  node.close();
  expect((await startKeeper(folder)).node.state).toEqual(['good']);
});

test.each([
  ['close', 'the node was closed'],
  ['halt', 'the node has stopped: the disk is full'],
])('after a %s, the open call ends with info and a later one fails', async (how, reason) => {
  const program: Program<null> = {
    start: () => ({ state: null, effects: [] }),
    receive: () => undefined,
    call: (state) => ({ state, effects: [] }),
    input: (state) => ({ state, effects: [{ kind: 'halt', reason: 'the disk is full' }] }),
  };
  const { node } = await startKeeper(temporaryFolder(), {
    protocol: { ...keeper, program: () => program },
  });
  const open = node.call('first');
  if (how === 'close') node.close();
  else node.input('halt');
  expect(await open).toEqual({ type: 'info', reason });
  expect(await node.call('second')).toEqual({ type: 'fail', reason });
});

describe('a node that comes back', () => {
  /** Two nodes that have met and stopped. */
  async function acquainted(): Promise<{ readonly a: string; readonly b: string }> {
    const folders = { a: temporaryFolder(), b: temporaryFolder() };
    const { a, b } = await pair(folders);
    await soon(() => expect(b.node.state).toEqual(['note']));
    for (const { node } of [a, b]) node.close();
    return folders;
  }

  async function pair(
    folders: { readonly a: string; readonly b: string },
    options: Partial<NodeOptions> = {},
  ) {
    const a = await startKeeper(folders.a, options);
    const b = await startKeeper(folders.b, { ...options, self: 'b' });
    await send(a, b, 'note');
    return { a, b };
  }

  test('with its own disk is admitted', async () => {
    const { a, b } = await pair(await acquainted());
    await soon(() => expect(b.node.state).toEqual(['note']));
    expect([a.halts, a.warnings, b.halts, b.warnings].flat()).toEqual([]);
  });

  test('with an empty disk is not heard, and stops with the reason', async () => {
    const { a, b } = await pair({ ...(await acquainted()), a: temporaryFolder() });
    await soon(() =>
      expect(a.halts).toEqual([expect.stringContaining(`${diskRefused}: b knows it`)]),
    );
    expect(b.warnings).toEqual(['refuses a, which has come back with another data folder']);
    expect([b.node.state, b.halts]).toEqual([[], []]);
  });

  test('with an empty disk is sent nothing', async () => {
    const { a, b } = await pair({ ...(await acquainted()), b: temporaryFolder() });
    await soon(() => expect(a.warnings).toEqual([expect.stringContaining('refuses b')]));
    await pause(200);
    expect([b.node.state, a.warnings.length]).toEqual([[], 1]);
  });

  test('with an empty disk is admitted if the protocol supports that', async () => {
    const folders = { ...(await acquainted()), a: temporaryFolder() };
    const { b } = await pair(folders, { mayLoseDisk: (peer) => peer === 'a' });
    await soon(() => expect(b.node.state).toEqual(['note']));
  });
});

test('a node that cannot record the disk of a new peer stops before it hears the peer', async () => {
  const calls = { ...systemCalls };
  const b = await startKeeper(temporaryFolder(), { self: 'b', calls });
  calls.renameSync = () => {
    throw systemError('ENOSPC');
  };
  await send(await startKeeper(temporaryFolder()), b, 'note');
  await soon(() =>
    expect(b.halts).toEqual([expect.stringMatching(/cannot record the disk of a.*ENOSPC/)]),
  );
});

test('a wrong secret is named once', async () => {
  const a = await startKeeper(temporaryFolder(), { secret });
  const b = await startKeeper(temporaryFolder(), { self: 'b', secret: `not ${secret}` });
  await send(a, b, 'note');
  await soon(() => expect(a.warnings).not.toEqual([]));
  // Several more attempts fail in this time.
  await pause(400);
  expect(a.warnings).toEqual([expect.stringContaining('b refuses the secret')]);
});

test('both ends of a connection use keep-alive', async () => {
  const spy = vi.spyOn(Socket.prototype, 'setKeepAlive');
  onTestFinished(() => spy.mockRestore());
  const b = await startKeeper(temporaryFolder(), { self: 'b', secret });
  await send(await startKeeper(temporaryFolder(), { secret }), b, 'note');
  await soon(() => expect(b.node.state).toEqual(['note']));
  expect(spy.mock.calls.filter(([isOn]) => isOn)).toHaveLength(2);
});

describe.each([secret, undefined])(
  'with the secret %s, a connection that never speaks',
  (secret) => {
    const credentials = { disk: 'd', options: {} };

    async function silentConnection(timeoutMillis: number) {
      const options = { cluster: 'test', self: 'b', connectionsMax: 4, onMessage: () => {} };
      const listener = await listen({ ...options, credentials, secret, timeoutMillis });
      onTestFinished(() => listener.close());
      listener.begin();
      const socket = connect(listener.port, '127.0.0.1')
        .on('error', () => {})
        .resume();
      await once(socket, 'connect');
      return { listener, socket };
    }

    test('is closed after the timeout', async () => {
      const { socket } = await silentConnection(50);
      await soon(() => expect(socket.destroyed).toBe(true));
    });

    test('is closed with the listener', async () => {
      const { listener, socket } = await silentConnection(600_000);
      await pause(50);
      listener.close();
      await soon(() => expect(socket.destroyed).toBe(true));
    });

    test('is given up by the end that dialled, which dials again', async () => {
      let count = 0;
      const server = createServer((socket) => {
        count += 1;
        socket.on('error', () => {}).resume();
      });
      await once(server.listen(0, '127.0.0.1'), 'listening');
      const greeting = { cluster: 'test', source: 'a', dest: 'b', ...credentials };
      const link = new Link(greeting, () => {}, secret, { timeoutMillis: 50 });
      onTestFinished(() => {
        link.close();
        server.close();
      });
      link.leadTo((server.address() as AddressInfo).port);
      await soon(() => expect(count).toBeGreaterThan(1));
    });
  },
);
