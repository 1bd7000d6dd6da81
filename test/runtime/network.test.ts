/**
 * The way between two nodes: it breaks and comes back, and whoever does not belong to it is cut
 * off. All on sockets of this test.
 */
import { connect } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Envelope } from '../../impl/protocol.ts';
import { toBytes } from '../../impl/runtime/cbor.ts';
import { frameOf } from '../../impl/runtime/frame.ts';
import { greet } from '../../impl/runtime/greeting.ts';
import { Link } from '../../impl/runtime/link.ts';
import { type Listener, listen } from '../../impl/runtime/listener.ts';

const credentials = { disk: 'd', options: {} };
const greeting = { cluster: 'this one', source: 'a', dest: 'b', ...credentials };
const patience = { timeout: 30_000, interval: 5 };

function frame(text: string, dest = 'b'): Buffer {
  return frameOf(toBytes({ type: 'Say', source: 'a', dest, text }));
}

interface Receiver extends Listener {
  readonly heard: string[];
}

async function receiver(): Promise<Receiver> {
  const heard: string[] = [];
  const onMessage = (message: Envelope): void => {
    heard.push((message as Envelope & { readonly text: string }).text);
  };
  const options = { cluster: 'this one', self: 'b', credentials, connectionsMax: 8, onMessage };
  const listener = await listen(options);
  onTestFinished(() => listener.close());
  return { ...listener, heard };
}

function link(): { readonly link: Link; readonly lost: () => number } {
  let lost = 0;
  const way = new Link(greeting, (count) => {
    lost += count;
  });
  onTestFinished(() => way.close());
  return { link: way, lost: () => lost };
}

test('what is sent before the other end listens to messages waits for it', async () => {
  const other = await receiver();
  const { link: way, lost } = link();
  way.leadTo(other.port);
  way.send(frame('one'));
  await new Promise((resolve) => setTimeout(resolve, 50));
  expect(other.heard).toEqual([]);
  other.begin();
  way.send(frame('two'));
  await vi.waitFor(() => expect(other.heard).toEqual(['one', 'two']), patience);
  expect(lost()).toBe(0);
});

test('what was sent to a node while it was down is lost; what follows its return is not', async () => {
  const first = await receiver();
  first.begin();
  const { link: way, lost } = link();
  way.leadTo(first.port);
  way.send(frame('before'));
  await vi.waitFor(() => expect(first.heard).toEqual(['before']), patience);
  first.close();
  way.leadTo(undefined);
  way.send(frame('meanwhile'));
  await new Promise((resolve) => setTimeout(resolve, 5));
  const second = await receiver();
  second.begin();
  way.leadTo(second.port);
  way.send(frame('after'));
  await vi.waitFor(() => expect(second.heard).toContain('after'), patience);
  expect([second.heard, lost()]).toEqual([['after'], 1]);
});

test('a connection that breaks is made anew', async () => {
  const other = await receiver();
  other.begin();
  const { link: way } = link();
  way.leadTo(other.port);
  way.send(frame('one'));
  await vi.waitFor(() => expect(other.heard).toEqual(['one']), patience);
  // No message of this node: the receiver cuts the connection.
  way.send(frame('astray', 'c'));
  await vi.waitFor(() => {
    way.send(frame('again'));
    expect(other.heard).toContain('again');
  }, patience);
  expect(other.heard).not.toContain('astray');
});

test('what is more than the system takes at once waits, and keeps its order', async () => {
  const other = await receiver();
  other.begin();
  const { link: way } = link();
  way.leadTo(other.port);
  const texts = Array.from({ length: 200 }, (_, index) => `${index}${'.'.repeat(20_000)}`);
  for (const text of texts) way.send(frame(text));
  await vi.waitFor(() => expect(other.heard.length).toBe(texts.length), patience);
  expect(other.heard.every((text, index) => text === texts[index])).toBe(true);
});

test('a queue that nobody empties is bounded', () => {
  const { link: way, lost } = link();
  for (let count = 0; count < 10_003; count++) way.send(frame('x'));
  expect(lost()).toBe(3);
});

const secret = 'sixteen characters or more';

test('with a secret nodes find each other at any address, and who does not know it is not heard', async () => {
  const heard: string[] = [];
  const onMessage = (message: Envelope): void => {
    heard.push((message as Envelope & { readonly text: string }).text);
  };
  const place = { host: 'localhost', port: 0 };
  const options = { cluster: 'this one', self: 'b', credentials, connectionsMax: 8, onMessage };
  const other = await listen({ ...options, listen: place, secret });
  onTestFinished(() => other.close());
  other.begin();
  const address = { host: 'localhost', port: other.port };
  const knowing = [undefined, 'another secret, as long', secret].map((word) => {
    const way = new Link(greeting, () => {}, word);
    onTestFinished(() => way.close());
    return way;
  });
  for (const [index, way] of knowing.entries()) {
    way.leadTo(address);
    way.send(frame(`${index}`));
  }
  await vi.waitFor(() => expect(heard).toEqual(['2']), patience);
  other.close();
  const again = await listen({ ...options, listen: address, secret });
  onTestFinished(() => again.close());
  again.begin();
  await vi.waitFor(() => {
    knowing[2]?.send(frame('again'));
    expect(heard).toContain('again');
  }, patience);
  expect(heard).not.toContain('0');
  expect(heard).not.toContain('1');
});

test('nobody listens to other machines without a secret, or with a short one', async () => {
  const options = {
    cluster: 'this one',
    self: 'b',
    credentials,
    connectionsMax: 8,
    onMessage: () => {},
  };
  const everywhere = { host: '0.0.0.0', port: 0 };
  await expect(listen({ ...options, listen: everywhere })).rejects.toThrow('takes a secret');
  await expect(listen({ ...options, listen: everywhere, secret: 'short' })).rejects.toThrow(
    'at least 16 characters',
  );
});

test('strangers are cut off, and the node goes on', async () => {
  const other = await receiver();
  other.begin();
  const strangers = [
    Buffer.from('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'),
    Buffer.concat([greet({ ...greeting, cluster: 'another one' }), frame('no')]),
    Buffer.concat([greet({ ...greeting, dest: 'c' }), frame('no')]),
    frame('no greeting'),
    Buffer.concat([greet(greeting), frameOf(Buffer.from([0xff]))]),
    Buffer.concat([greet(greeting), frameOf(toBytes(null))]),
  ];
  for (const bytes of strangers) {
    const socket = connect({ host: '127.0.0.1', port: other.port });
    socket.on('error', () => {});
    const closed = new Promise((resolve) => socket.on('close', resolve));
    socket.resume().write(bytes);
    await closed;
  }
  const { link: way } = link();
  way.leadTo(other.port);
  way.send(frame('one of us'));
  await vi.waitFor(() => expect(other.heard).toEqual(['one of us']), patience);
});
