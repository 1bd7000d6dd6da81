/**
 * Messages that may be lost: which of them are datagrams, and what becomes of datagrams that are
 * none of ours. All on sockets of this test.
 */
import { createSocket, Socket } from 'node:dgram';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Effect, Envelope } from '../../impl/protocol.ts';
import { toBytes } from '../../impl/runtime/cbor.ts';
import { type Datagrams, openDatagrams } from '../../impl/runtime/datagram.ts';
import { frameOf } from '../../impl/runtime/frame.ts';
import { Link } from '../../impl/runtime/link.ts';
import { type Listener, listen } from '../../impl/runtime/listener.ts';
import { realMachine, type Say } from './machines.ts';

const credentials = { disk: 'd', options: {} };
const greeting = { cluster: 'this one', source: 'a', dest: 'b', ...credentials };
const patience = { timeout: 30_000, interval: 5 };

afterEach(() => vi.restoreAllMocks());

function frame(text: string, dest = 'b'): Buffer {
  return frameOf(toBytes({ type: 'Say', source: 'a', dest, text }));
}

async function receiver(secret?: string): Promise<Listener & { readonly heard: string[] }> {
  const heard: string[] = [];
  const onMessage = (message: Envelope): void => {
    heard.push((message as Say).text);
  };
  const options = {
    cluster: 'this one',
    self: 'b',
    credentials,
    connectionsMax: 8,
    onMessage,
    secret,
  };
  const listener = await listen({ ...options, hearsDatagrams: true });
  onTestFinished(() => listener.close());
  listener.begin();
  return { ...listener, heard };
}

async function sender(): Promise<Datagrams> {
  const datagrams = await openDatagrams(greeting.cluster, () => {});
  if (datagrams === undefined) throw new Error('this machine has no port');
  onTestFinished(() => datagrams.close());
  return datagrams;
}

/** Its connection stands, so that it knows where datagrams are heard. */
async function linkTo({ port, heard }: Awaited<ReturnType<typeof receiver>>): Promise<Link> {
  const way = new Link(greeting, () => {});
  onTestFinished(() => way.close());
  way.leadTo(port);
  way.send(frame('first'));
  await vi.waitFor(() => expect(heard).toEqual(['first']), patience);
  return way;
}

test('a message that may be lost is a datagram, unless it is too long or too many wait', async () => {
  const other = await receiver();
  const way = await linkTo(other);
  const datagrams = await sender();
  const send = vi.spyOn(Socket.prototype, 'send');
  const hears = async (text: string, count: number): Promise<void> => {
    way.send(frame(text), datagrams);
    await vi.waitFor(() => expect(other.heard.at(-1)).toBe(text), patience);
    expect(send).toHaveBeenCalledTimes(count);
  };
  await hears('short', 1);
  await hears('long'.repeat(5_000), 1);
  vi.spyOn(Socket.prototype, 'getSendQueueSize').mockReturnValue(2 ** 21);
  await hears('one too many', 1);
});

test('datagrams of others, and damaged ones, are ignored', async () => {
  const other = await receiver();
  const socket = createSocket('udp4');
  onTestFinished(() => void socket.close());
  const ours = frameOf(toBytes(greeting.cluster));
  const damaged = frame('damaged');
  damaged.writeUInt8(damaged.readUInt8(20) ^ 1, 20);
  const strangers = [
    [Buffer.alloc(0)],
    [Buffer.from('GET / HTTP/1.1\r\n\r\n')],
    [frame('of no cluster')],
    [frameOf(toBytes('that one')), frame('of another cluster')],
    [ours, frame('to another node', 'c')],
    [ours, damaged],
    [ours, frame('cut off').subarray(0, -1)],
    [ours, frameOf(toBytes(null))],
    [ours],
  ];
  for (const frames of [...strangers, [ours, frame('one of us')]])
    socket.send(frames, other.datagrams?.port, '127.0.0.1');
  await vi.waitFor(() => expect(other.heard).toEqual(['one of us']), patience);
});

test('a node whose socket for datagrams fails goes on', async () => {
  const bind = vi.spyOn(Socket.prototype, 'bind');
  const other = await receiver();
  const way = await linkTo(other);
  const [socket] = bind.mock.contexts as Socket[];
  socket?.emit('error', new Error('no buffer space'));
  way.send(frame('second'), await sender());
  await vi.waitFor(() => expect(other.heard).toEqual(['first', 'second']), patience);
});

test('connections carry everything to a node that has no port for datagrams, or has a secret', async () => {
  const datagrams = await sender();
  expect((await receiver('sixteen characters or more')).datagrams).toBe(undefined);
  vi.spyOn(Socket.prototype, 'bind').mockImplementation(function (this: Socket) {
    this.emit('error', new Error('no port'));
    return this;
  });
  const other = await receiver();
  const way = await linkTo(other);
  way.send(frame('second'), datagrams);
  await vi.waitFor(() => expect(other.heard).toEqual(['first', 'second']), patience);
  expect(other.datagrams).toBe(undefined);
});

test('a test drive loses and doubles datagrams as it does other messages', async () => {
  const copies: Readonly<Record<string, readonly number[]>> = { lost: [], twice: [0, 3] };
  const departures = (message: Envelope) => copies[(message as Say).text] ?? [0];
  const machine = await realMachine({ isDatagram: () => true, departures });
  onTestFinished(() => machine.end());
  const say = async (text: string): Promise<void> => {
    const message = { type: 'Say', source: 'a', dest: 'b', text };
    const done: Effect<Say> = { kind: 'complete', outcome: { type: 'ok', output: 'done' } };
    await machine.call('a', [{ kind: 'send', message }, done]);
  };
  await say('first');
  await machine.state('b', ({ heard }) => heard.length === 1);
  const send = vi.spyOn(Socket.prototype, 'send');
  for (const text of ['lost', 'twice']) await say(text);
  const { heard } = await machine.state('b', ({ heard: all }) => all.length >= 3);
  expect(heard).toEqual(['first', 'twice', 'twice']);
  expect(send).toHaveBeenCalledTimes(2);
});
