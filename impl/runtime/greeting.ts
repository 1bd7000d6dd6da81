/**
 * The handshake between two nodes. Ports are reused, so the greeting names the cluster and both
 * ends. The welcome says when the node started listening: on the clock that the processes of one
 * machine share, and as an age for other machines. Both carry the sender's credentials, which
 * admission.ts checks. If the options differ, a node sends the welcome, so that both ends can name
 * them, and closes. For any other cause it sends a refusal instead, which has its credentials too.
 */
import type { NodeId } from '../protocol.ts';
import { fromBytes, toBytes, WireError } from './cbor.ts';
import { type FixedOptions, isFixedOptions } from './fixed-options.ts';
import { frameOf } from './frame.ts';
import { isTimeline, type Timeline } from './timeline.ts';

export interface Credentials {
  /** The disk ID (identity.ts). */
  readonly disk: string;
  readonly options: FixedOptions;
  /** A node that tolerates an older copy sends none, and is sent no `progress`. */
  readonly timeline?: Timeline | undefined;
}

export interface Greeting extends Credentials {
  readonly cluster: string;
  readonly source: NodeId;
  readonly dest: NodeId;
}

export function greet({ cluster, source, dest, ...credentials }: Greeting): Buffer {
  return frameOf(toBytes({ type: 'Greeting', cluster, source, dest, ...fieldsOf(credentials) }));
}

/**
 * Undefined unless this is a greeting from a node of this cluster to this node. Throws if it is
 * malformed.
 */
export function greetingIn(
  bytes: Uint8Array,
  { cluster, dest }: Pick<Greeting, 'cluster' | 'dest'>,
): Greeting | undefined {
  const said = fromBytes(bytes) as Partial<Record<keyof Greeting | 'type', unknown>> | null;
  if (said?.type !== 'Greeting' || said.cluster !== cluster || said.dest !== dest) return undefined;
  const { source } = said;
  if (typeof source !== 'string') return undefined;
  return { cluster, source, dest, ...credentialsIn(said) };
}

type Fields = Partial<Record<keyof Credentials, unknown>>;

/** Options and the timeline travel as the JSON that the folder records. */
function fieldsOf({ disk, options, timeline }: Credentials): Fields {
  return { disk, options: JSON.stringify(options), timeline: JSON.stringify(timeline) };
}

/** Throws if they are malformed. */
function credentialsIn({ disk, ...fields }: Fields): Credentials {
  const [options, timeline] = [fields.options, fields.timeline].map((field): unknown =>
    typeof field === 'string' ? JSON.parse(field) : undefined,
  );
  const isWellFormed =
    typeof disk === 'string' &&
    isFixedOptions(options) &&
    (timeline === undefined || isTimeline(timeline));
  if (!isWellFormed) throw new WireError('malformed credentials');
  return { disk, options, timeline };
}

export type RefusalCause = 'unlisted' | 'options' | 'new disk' | 'older copy' | 'second copy';

export interface Refusal {
  readonly cause: RefusalCause;
  /** Where the refused node's folder was when the sender last heard from it. */
  readonly place?: string | undefined;
}

const refusalTypes: ReadonlyMap<RefusalCause, string> = new Map([
  ['new disk', 'Refusal'],
  ['older copy', 'OlderCopy'],
  ['unlisted', 'Unlisted'],
  ['second copy', 'SecondCopy'],
]);

export function refusal({ cause, place }: Refusal, credentials: Credentials): Buffer {
  return frameOf(toBytes({ type: refusalTypes.get(cause), place, ...fieldsOf(credentials) }));
}

/** Undefined for any other message. Throws if it is malformed. */
export function refusalIn(bytes: Uint8Array): (Refusal & Credentials) | undefined {
  const said = fromBytes(bytes) as (Fields & Partial<Record<'type' | 'place', unknown>>) | null;
  const cause = [...refusalTypes].find(([, type]) => type === said?.type)?.[0];
  if (said === null || cause === undefined) return undefined;
  const place = typeof said.place === 'string' ? said.place : undefined;
  return { cause, place, ...credentialsIn(said) };
}

/** Announces the sender's number of durable writes. It is a bare number, which no message is. */
export function progress(writes: number): Buffer {
  return frameOf(toBytes(writes));
}

export interface Welcome extends Credentials {
  /** When the peer started listening. */
  readonly since: number;
  /** The peer's UDP port, if it has one. See datagram.ts. */
  readonly datagramPort?: number | undefined;
}

export function welcome({ since, datagramPort, ...credentials }: Welcome): Buffer {
  return frameOf(
    toBytes({
      type: 'Welcome',
      since,
      age: now() - since,
      datagramPort,
      ...fieldsOf(credentials),
    }),
  );
}

/**
 * Parses a welcome; undefined for any other message. For a peer on another machine, `greeted` is
 * the time of the greeting: its clock differs, and datagrams do not reach it. Throws if it is
 * malformed.
 */
export function welcomeIn(bytes: Uint8Array, greeted?: number): Welcome | undefined {
  const said = fromBytes(bytes) as Partial<Record<keyof Welcome | 'type' | 'age', unknown>> | null;
  if (said?.type !== 'Welcome') return undefined;
  const since = greeted === undefined ? said.since : greeted - Number(said.age);
  if (typeof since !== 'number' || !Number.isFinite(since)) return undefined;
  const port = Number(said.datagramPort);
  const isPort = Number.isInteger(port) && port > 0 && port < 2 ** 16;
  return {
    since,
    datagramPort: isPort && greeted === undefined ? port : undefined,
    ...credentialsIn(said),
  };
}

/** A monotonic clock, in microseconds. */
export function now(): number {
  return Number(process.hrtime.bigint() / 1000n);
}
