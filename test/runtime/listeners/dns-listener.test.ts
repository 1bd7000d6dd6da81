/**
 * The DNS listener with a small adapter of its own: malformed packets, size limits and TCP framing.
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect } from 'node:net';
import dnsPacket, { type OptAnswer, type Packet } from 'dns-packet';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import type { DnsAdapter } from '../../../impl/adapter.ts';
import { listenDns } from '../../../impl/runtime/listeners/dns-listener.ts';
import { readQuery, writeResponse } from '../../../impl/runtime/listeners/dns-message.ts';

/** A name that is a number has that many addresses. Any other name has an invalid one. */
const adapter: DnsAdapter = {
  type: 'dns',
  role: 'authoritative',
  examples: [],
  handle: ({ name }) => ({
    code: 'NOERROR',
    answers: Array(Number(name) || 1).fill({
      name,
      type: 'A',
      ttl: 7,
      data: Number(name) ? '192.0.2.1' : '192.0.2.256',
    }),
  }),
};

const warnings: string[] = [];
const { address, close } = await listenDns(adapter, {
  address: { host: '127.0.0.1', port: 0 },
  clients: { call: () => Promise.reject(new Error('unused')) },
  onWarning: (text) => warnings.push(text),
});
afterAll(close);

const edns = (udpPayloadSize: number) => ({ type: 'OPT', name: '.', udpPayloadSize }) as OptAnswer;
const query = (name: string, more: Packet = {}): Buffer =>
  dnsPacket.encode({ id: 7, questions: [{ name, type: 'A' }], ...more });

/** The first response to these datagrams. */
async function responseTo(...datagrams: readonly Buffer[]) {
  const socket = createSocket('udp4');
  await new Promise<void>((resolve) => socket.bind(0, '127.0.0.1', resolve));
  for (const bytes of datagrams) socket.send(bytes, address.port, address.host);
  const [bytes] = await once(socket, 'message');
  socket.close();
  return dnsPacket.decode(bytes);
}

test('an authoritative answer has AA, and neither RA nor an OPT record that was not asked for', async () => {
  expect(await responseTo(query('1'))).toMatchObject({
    id: 7,
    flag_aa: true,
    flag_ra: false,
    answers: [{ ttl: 7, data: '192.0.2.1' }],
    additionals: [],
  });
});

const header = query('1').subarray(0, 12);
const one = { name: '1', type: 'A' } as const;

test.each([
  ['no question', query('1', { questions: [] })],
  ['two questions', query('1', { questions: [one, one] })],
  ['a question that is cut off', query('1').subarray(0, -1)],
  ['a pointer to itself', Buffer.concat([header, Buffer.from([0xc0, 12, 0, 1, 0, 1])])],
  ['a label of 64 bytes', query('x'.repeat(64))],
  ['a name of 256 bytes', query(`${'x.'.repeat(126)}xx`)],
  ['two OPT records', query('1', { additionals: [edns(512), edns(512)] })],
])('%s is a FORMERR', async (_, bytes) => {
  expect(await responseTo(bytes)).toMatchObject({ id: 7, rcode: 'FORMERR', answers: [] });
});

test('a response, and less than a header, get no response', async () => {
  const ignored = [query('1', { type: 'response' }), header.subarray(0, 11), Buffer.alloc(0)];
  expect(await responseTo(...ignored, query('1', { id: 8 }))).toMatchObject({ id: 8 });
});

test('a zone transfer is not implemented', async () => {
  expect(await responseTo(query('1', { questions: [{ name: '1', type: 'AXFR' }] }))).toMatchObject({
    rcode: 'NOTIMP',
  });
});

// A response has 20 bytes, 18 for each address, and 11 for EDNS.
test.each([
  [27, undefined, false],
  [28, undefined, true],
  [26, 100, false],
  [42, 800, false],
  [43, 800, true],
  [66, 4096, false],
  [67, 4096, true],
])('%i addresses with an EDNS size of %s: truncated is %s', async (count, size, isTruncated) => {
  const response = await responseTo(query(`${count}`, { additionals: size ? [edns(size)] : [] }));
  expect([response.flag_tc, response.answers?.length]).toEqual([
    isTruncated,
    isTruncated ? 0 : count,
  ]);
  expect(response.additionals).toHaveLength(size ? 1 : 0);
});

test('an invalid record becomes SERVFAIL and a warning', async () => {
  expect(await responseTo(query('bad'))).toMatchObject({ rcode: 'SERVFAIL', flag_aa: false });
  expect(warnings).toEqual([expect.stringContaining('192.0.2.256 is not valid')]);
});

test('over TCP, pipelined queries that arrive in pieces are all answered before the connection ends', async () => {
  const framed = dnsPacket.streamEncode({ id: 7, questions: [{ name: '70', type: 'A' }] });
  const bytes = Buffer.concat(Array(100).fill(framed));
  const socket = connect(address).setNoDelay();
  for (const piece of [bytes.subarray(0, 1), bytes.subarray(1, 9)]) {
    socket.write(piece);
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  const received = Buffer.concat(await socket.end(bytes.subarray(9)).toArray());
  expect(dnsPacket.streamDecode(received).answers).toHaveLength(70);
  expect(received).toHaveLength(100 * (2 + 20 + 70 * 18));
});

test('a damaged query gets a response with its ID that is no longer than itself, or none', () => {
  const valid = query('www.example', { additionals: [edns(1232)] });
  const changes = fc.array(fc.tuple(fc.nat(valid.length - 1), fc.nat(255)), { maxLength: 4 });
  for (const change of fc.sample(changes, { seed: 1, numRuns: 3_000 })) {
    const bytes = Buffer.from(valid);
    for (const [at, byte] of change) bytes[at] = byte;
    const read = readQuery(bytes);
    if (read === undefined) continue;
    const response = writeResponse(
      read,
      { code: read.error ?? 'NXDOMAIN' },
      { role: 'recursive', transport: 'udp' },
    );
    expect(dnsPacket.decode(response).id).toBe(bytes.readUInt16BE(0));
    expect(response.length).toBeLessThanOrEqual(bytes.length);
  }
});
