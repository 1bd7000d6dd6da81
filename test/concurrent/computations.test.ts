/**
 * Blobs, the callbacks of `crypto` and content codings give the same results in a host as on Node.
 */
import crypto from 'node:crypto';
import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import zlib from 'node:zlib';
import { test } from 'vitest';
import { expectSame, host, outcome } from './real-node.ts';

async function served<T>(
  listener: http.RequestListener,
  use: (url: string) => Promise<T>,
): Promise<T> {
  const server = http.createServer(listener).listen(0, host);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return use(`http://${host}:${port}/`).finally(() => server.close().closeAllConnections());
}

test('a Blob is read, and uploaded in a form', () =>
  expectSame(async () => {
    const blob = new Blob(['ab', 'c']);
    const body = new FormData();
    body.set('file', blob, 'a.txt');
    const echo: http.RequestListener = async (request, response) =>
      response.end(await text(request));
    const echoed = await served(echo, async (url) =>
      (await fetch(url, { method: 'POST', body })).text(),
    );
    const streams = [blob, new Blob([])].map((one) => new Response(one.stream()).text());
    return [await blob.text(), await Promise.all(streams), echoed.includes('\r\nabc\r\n')];
  }));

test('crypto calls back with its results and errors', () =>
  expectSame(async () => {
    const { publicKey, privateKey } = await promisify(crypto.generateKeyPair)('ed25519', {});
    const data = Buffer.from('a');
    const signature = await promisify(crypto.sign)(null, data, privateKey);
    return [
      await promisify(crypto.verify)(null, data, publicKey, signature),
      crypto.sign(null, data, privateKey).equals(signature),
      await promisify(crypto.checkPrime)(7n),
      await promisify(crypto.pbkdf2)('a', 'b', 1, 4, 'sha1'),
      await new Promise((resolve) =>
        crypto.randomFill(Buffer.alloc(4), 1, (_, { length }) => resolve(length)),
      ),
      await outcome(() => crypto.scrypt('a', 'b', -1, () => {})),
      await new Promise((resolve) =>
        crypto.sign('sha256', data, privateKey, (error) => resolve(error !== null)),
      ),
    ];
  }));

const zstd: ((text: string) => Buffer) | undefined = Reflect.get(zlib, 'zstdCompressSync');

test.each<[string, Buffer]>([
  ['GZIP', zlib.gzipSync('hello')],
  ['x-gzip', zlib.gzipSync('hello')],
  ['deflate', zlib.deflateSync('hello')],
  ['deflate', zlib.deflateRawSync('hello')],
  ['gzip, br', zlib.brotliCompressSync(zlib.gzipSync('hello'))],
  ['gzip, other', zlib.gzipSync('hello')],
  ['zstd', zstd?.('hello') ?? Buffer.from('hello')],
])('fetch decodes %s into a stream of bytes', (coding, body) =>
  expectSame(() =>
    served(
      (_, response) => response.setHeader('content-encoding', coding).end(body),
      async (url) => {
        const reader = (await fetch(url)).body!.getReader({ mode: 'byob' });
        const { value } = await reader.read(new Uint8Array(99));
        return [value, (await reader.read(new Uint8Array(1))).done];
      },
    ),
  ),
);
