/**
 * The handshake between two nodes. Ports are reused, so the greeting names the cluster and both ends. The welcome says
 * when the node started listening: on the clock that the processes of one machine share, and as an age for other
 * machines. Both carry the sender's disk ID (identity.ts) and its fixed options. A node that knows its peer with another disk
 * sends a refusal instead. If the options differ, it sends the welcome, so that both ends can name them, and closes.
 */
import type { NodeId } from '../protocol.ts';
import { fromBytes, toBytes } from './cbor.ts';
import { type FixedOptions, isFixedOptions } from './fixed-options.ts';
import { frameOf } from './frame.ts';

export interface Greeting {
  readonly cluster: string;
  readonly source: NodeId;
  readonly dest: NodeId;
  /** The disk ID of the source. Nodes of the first release send none. */
  readonly disk?: string | undefined;
  /** Nodes of version 0.1 send none. */
  readonly options?: FixedOptions | undefined;
}

export function greet({ cluster, source, dest, disk, options }: Greeting): Buffer {
  return frameOf(
    toBytes({ type: 'Greeting', cluster, source, dest, disk, options: JSON.stringify(options) }),
  );
}

/** Undefined unless this is a greeting from a node of this cluster to this node. Throws if it is malformed. */
export function greetingIn(
  bytes: Uint8Array,
  { cluster, dest }: Pick<Greeting, 'cluster' | 'dest'>,
): Greeting | undefined {
  const said = fromBytes(bytes) as Partial<Record<keyof Greeting | 'type', unknown>> | null;
  if (said?.type !== 'Greeting' || said.cluster !== cluster || said.dest !== dest) return undefined;
  const { source, disk, options } = said;
  if (typeof source !== 'string') return undefined;
  return { cluster, source, dest, disk: diskIn(disk), options: optionsIn(options) };
}

/** Options travel as the JSON that the folder records. */
function optionsIn(field: unknown): FixedOptions | undefined {
  const options: unknown = typeof field === 'string' ? JSON.parse(field) : undefined;
  return isFixedOptions(options) ? options : undefined;
}

function diskIn(field: unknown): string | undefined {
  return typeof field === 'string' ? field : undefined;
}

/** The answer to a greeting from a known node with a new disk. */
export function refusal(): Buffer {
  return frameOf(toBytes({ type: 'Refusal' }));
}

/** Throws WireError. */
export function isRefusal(bytes: Uint8Array): boolean {
  return (fromBytes(bytes) as { readonly type?: unknown } | null)?.type === 'Refusal';
}

export interface Welcome {
  /** When the peer started listening. */
  readonly since: number;
  /** The peer's UDP port, if it has one. See datagram.ts. */
  readonly datagramPort?: number | undefined;
  readonly disk?: string | undefined;
  readonly options?: FixedOptions | undefined;
}

export function welcome({ since, datagramPort, disk, options }: Welcome): Buffer {
  return frameOf(
    toBytes({
      type: 'Welcome',
      since,
      age: now() - since,
      datagramPort,
      disk,
      options: JSON.stringify(options),
    }),
  );
}

/**
 * Parses a welcome; undefined for any other message. For a peer on another machine, `greeted` is the time of the
 * greeting: its clock differs, and datagrams do not reach it. Throws if it is malformed.
 */
export function welcomeIn(bytes: Uint8Array, greeted?: number): Welcome | undefined {
  const said = fromBytes(bytes) as Partial<
    Record<'type' | 'since' | 'age' | 'datagramPort' | 'disk' | 'options', unknown>
  > | null;
  if (said?.type !== 'Welcome') return undefined;
  const since = greeted === undefined ? said.since : greeted - Number(said.age);
  if (typeof since !== 'number' || !Number.isFinite(since)) return undefined;
  const port = Number(said.datagramPort);
  const isPort = Number.isInteger(port) && port > 0 && port < 2 ** 16;
  return {
    since,
    datagramPort: isPort && greeted === undefined ? port : undefined,
    disk: diskIn(said.disk),
    options: optionsIn(said.options),
  };
}

/** A monotonic clock, in microseconds. */
export function now(): number {
  return Number(process.hrtime.bigint() / 1000n);
}
