/**
 * The packets in flight in a guided run, and which of them may arrive. Their types are guesses, and
 * a wrong one only weakens the search.
 */
import type { Event, Route } from '../../run/events.ts';

export interface Packet extends Route {
  readonly event: Event;
  readonly type: string;
  /** The type and both ends. */
  readonly kind: string;
}

/**
 * The ranks of events. A `held` packet waits for the next cut, and a `late` one until it is
 * released. `local` work is no packet.
 */
export const rank = { late: 0, held: 1, free: 2, local: 3, start: 4 } as const;

/** Gives a packet its rank. */
export type Cut = (packet: Packet) => number;

export const noCut: Cut = () => rank.free;

export const isHost = (end: Route['source']): end is string => typeof end === 'string';

const headBytes = 160;

/**
 * A tag in JSON, or else the first words: the method and path of HTTP, a command, or names of
 * fields.
 */
function typeOf({ bytes }: Route): string {
  const head = Buffer.from(bytes?.subarray(0, headBytes) ?? []).toString('latin1');
  return (
    /"(?:type|kind|t|op|method|cmd|command)":"([^"]+)"/.exec(head)?.[1] ??
    /^[A-Z]+ \/[a-z]*|^HTTP\S+ \d+/.exec(head)?.[0] ??
    head
      .match(/\b[a-z_]{2,}\b/gi)
      ?.slice(0, head[0] === '{' ? 3 : 1)
      .join(' ') ??
    ''
  );
}

export class Packets {
  readonly inFlight = new Map<Event, Packet>();
  /** How many of each type were sent. */
  readonly counts = new Map<string, number>();
  /** The kinds that were sent in this phase, and the types of those between hosts. */
  readonly kinds = new Set<string>();
  readonly types = new Set<string>();
  /** The last host to send a new kind, and the last to answer a client. */
  active: string | undefined;
  leader: string | undefined;
  /** The datagram that was duplicated last. Its copy is late. */
  copied: Packet | undefined;
  hasDatagrams = false;
  #cut = noCut;

  /** Ranks a new event. */
  add(event: Event): void {
    const { route } = event;
    event.rank = event.kind === 'start' ? rank.start : rank.local;
    if (route === undefined || route.source === route.dest) return;
    const { source, dest, bytes, isDatagram } = route;
    const type = typeOf(route);
    const packet = {
      event,
      source,
      dest,
      bytes,
      isDatagram,
      type,
      kind: `${type} ${source} ${dest}`,
    };
    this.hasDatagrams ||= isDatagram;
    this.inFlight.set(event, packet);
    event.rank = isDatagram && bytes === this.copied?.bytes ? rank.late : this.#cut(packet);
    this.counts.set(type, (this.counts.get(type) ?? 0) + 1);
    if (isHost(source) && isHost(dest)) this.types.add(type);
    if (isHost(source) && !this.kinds.has(packet.kind)) this.active = source;
    this.kinds.add(packet.kind);
  }

  /** The packets up to the rank `lateMax` become late, and the new cut ranks the others. */
  recut(cut: Cut, lateMax: (packet: Packet) => number): void {
    this.#cut = cut;
    for (const [event, packet] of this.inFlight)
      event.rank = event.rank! <= lateMax(packet) ? rank.late : cut(packet);
  }

  get waiting(): readonly Packet[] {
    return [...this.inFlight.values()].filter(({ event }) => event.rank! < rank.free);
  }
}
