/**
 * Reads DNS queries and writes responses (RFC 1035, with EDNS from RFC 6891), through dns-packet.
 * The question is read and echoed as bytes, because dns-packet's dotted strings cannot represent
 * every label.
 */
import { isIPv4, isIPv6 } from 'node:net';
import dnsPacket, { type Answer, type OptAnswer, type Packet } from 'dns-packet';
import type { DnsAdapter, DnsResourceRecord, DnsResponse } from '../../adapter.ts';

const codes = {
  NOERROR: 0,
  FORMERR: 1,
  SERVFAIL: 2,
  NXDOMAIN: 3,
  NOTIMP: 4,
  REFUSED: 5,
  BADVERS: 16,
} as const;

export type Reply = Omit<DnsResponse, 'code'> & { readonly code: keyof typeof codes };

export interface Query {
  readonly id: number;
  readonly flags: number;
  /** The question section as it was sent. Empty if it cannot be read. */
  readonly question: Buffer;
  /**
   * The name in its original case. Dots, backslashes and unprintable bytes within a label are
   * escaped as `\DDD`.
   */
  readonly name: string;
  readonly type: string;
  readonly edns?: OptAnswer | undefined;
  /** The response code of a query that the adapter must not see. */
  readonly error?: Reply['code'] | undefined;
}

const headerBytes = 12;
const responseFlag = 0x8000;
const opcodeBits = 0x7800;
/** The limit of a UDP response with EDNS, which avoids IP fragmentation, and without it. */
const ednsBytesMax = 1232;
const plainBytesMax = 512;

/**
 * Undefined for a packet that gets no response. Answering a response could start a loop between two
 * servers.
 */
export function readQuery(bytes: Buffer): Query | undefined {
  if (bytes.length < headerBytes) return undefined;
  const id = bytes.readUInt16BE(0);
  const flags = bytes.readUInt16BE(2);
  if (flags & responseFlag) return undefined;
  const packet = decoded(bytes);
  const options = packet?.additionals?.filter((record) => record.type === 'OPT') ?? [];
  const [edns] = options;
  const [asked, ...others] = packet?.questions ?? [];
  const name = asked === undefined || others.length > 0 ? undefined : nameIn(bytes);
  const unread = { id, flags, edns, question: Buffer.alloc(0), name: '', type: '' };
  const query =
    asked === undefined || name === undefined
      ? unread
      : {
          ...unread,
          question: bytes.subarray(headerBytes, name.end + 4),
          name: name.text,
          type: asked.type,
        };
  const refused = (error: Reply['code']): Query => ({ ...query, error });
  if (flags & opcodeBits) return refused('NOTIMP');
  if (query === unread || options.length > 1 || (edns && edns.name !== '.'))
    return refused('FORMERR');
  if (edns !== undefined && edns.ednsVersion !== 0) return refused('BADVERS');
  if (asked?.class !== 'IN') return refused('REFUSED');
  if (query.type === 'OPT') return refused('FORMERR');
  return query.type === 'AXFR' || query.type === 'IXFR' ? refused('NOTIMP') : query;
}

function decoded(bytes: Buffer): Packet | undefined {
  try {
    return dnsPacket.decode(bytes);
  } catch {
    return undefined;
  }
}

/**
 * The first name of a packet, and the offset after it. It cannot be compressed, since no name
 * precedes it.
 */
function nameIn(bytes: Buffer): { readonly text: string; readonly end: number } | undefined {
  const escaped = (byte: string): string => `\\${String(byte.charCodeAt(0)).padStart(3, '0')}`;
  const labels: string[] = [];
  let at = headerBytes;
  for (let length = bytes[at]; length !== 0; length = bytes[at]) {
    if (length === undefined || length > 63) return undefined;
    labels.push(
      bytes.toString('latin1', at + 1, at + 1 + length).replace(/[^!-~]|[.\\]/g, escaped),
    );
    at += 1 + length;
  }
  return at - headerBytes < 255 ? { text: labels.join('.'), end: at + 1 } : undefined;
}

/**
 * A response that is too large has no records and the flag TC. Throws RangeError for a record that
 * is not valid.
 */
export function writeResponse(
  query: Query,
  reply: Reply,
  { role, transport }: { readonly role: DnsAdapter['role']; readonly transport: 'udp' | 'tcp' },
): Buffer {
  const { id, edns, question } = query;
  const code = codes[reply.code];
  const isAuthoritative =
    role === 'authoritative' && (reply.code === 'NOERROR' || reply.code === 'NXDOMAIN');
  const flags =
    (query.flags & (opcodeBits | dnsPacket.RECURSION_DESIRED | dnsPacket.CHECKING_DISABLED)) |
    (role === 'recursive' ? dnsPacket.RECURSION_AVAILABLE : 0) |
    (isAuthoritative ? dnsPacket.AUTHORITATIVE_ANSWER : 0) |
    (code & 0xf);
  const additionals: OptAnswer[] =
    edns === undefined
      ? []
      : [
          {
            ...edns,
            name: '.',
            udpPayloadSize: ednsBytesMax,
            extendedRcode: code >> 4,
            ednsVersion: 0,
            flags: edns.flags & dnsPacket.DNSSEC_OK,
            options: [],
          },
        ];
  const encoded = (packet: Packet): Buffer => {
    const rest = dnsPacket.encode({ type: 'response', id, flags, additionals, ...packet });
    rest.writeUInt16BE(question.length > 0 ? 1 : 0, 4);
    return Buffer.concat([rest.subarray(0, headerBytes), question, rest.subarray(headerBytes)]);
  };
  const section = (records: readonly DnsResourceRecord[] = []): Answer[] =>
    records.map((record) => answerOf(record, query.name));
  const whole = encoded({
    answers: section(reply.answers),
    authorities: section(reply.authorities),
  });
  const offered = Math.min(Math.max(edns?.udpPayloadSize ?? 0, plainBytesMax), ednsBytesMax);
  if (whole.length <= (transport === 'udp' ? offered : 0xffff)) return whole;
  if (transport === 'tcp') throw new RangeError(`the response has ${whole.length} bytes`);
  return encoded({ flags: flags | dnsPacket.TRUNCATED_RESPONSE });
}

/** dns-packet writes garbage for invalid data, so it is checked here. */
function answerOf(record: DnsResourceRecord, asked: string): Answer {
  const name = checkedName(record.name === asked.toLowerCase() ? asked : record.name);
  const ttl = Math.min(Math.max(0, Math.floor(record.ttl)), 2 ** 31 - 1);
  switch (record.type) {
    case 'A':
    case 'AAAA':
      if (!(record.type === 'A' ? isIPv4 : isIPv6)(record.data) || record.data.includes('%'))
        throw new RangeError(`${record.data} is not valid in an ${record.type} record`);
      return { ...record, name, ttl };
    case 'TXT': {
      const strings = Buffer.from(record.data)
        .toString('latin1')
        .match(/.{1,255}/gs) ?? [''];
      return { type: 'TXT', name, ttl, data: strings.map((text) => Buffer.from(text, 'latin1')) };
    }
    case 'SOA': {
      const { mname, rname } = record.data;
      return {
        type: 'SOA',
        name,
        ttl,
        data: { ...record.data, mname: checkedName(mname), rname: checkedName(rname) },
      };
    }
    default:
      return { type: record.type, name, ttl, data: checkedName(record.data) };
  }
}

function checkedName(name: string): string {
  const isLabel = (label: string): boolean => /^[!-[\]-~]{1,63}$/.test(label);
  if (name === '' || (name.length <= 253 && name.split('.').every(isLabel))) return name;
  throw new RangeError(`${name} is not a valid domain name`);
}
