/**
 * Tracks and delays the messages of one random history. Delayed are a random few, the second copy
 * of a duplicate, and all messages to a lagging node. Such a message arrives after the system has
 * moved on.
 */
import type { Envelope, NodeId } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';
import { linkOf } from '../../simulation/link.ts';
import type { World } from '../../simulation/world.ts';
import { mix } from './features.ts';

interface Transit {
  readonly sentAt: number;
  readonly link: string;
  isLate: boolean;
  isDuplicated: boolean;
  hasArrived: boolean;
}

/** The probability, at each event, that a node starts or stops lagging. */
const lagChanges = 0.05;

export class MessageDelays {
  readonly #lateShare: number;
  readonly #transits = new Map<Envelope, Transit>();
  /** For each link, the send time of the newest delivered message. */
  readonly #newest = new Map<string, number>();
  readonly #crashedAt = new Map<NodeId, number>();
  #lagging: NodeId | undefined;

  constructor(lateShare: number) {
    this.#lateShare = lateShare;
  }

  /**
   * Called before each choice. Decides which new messages are delayed and which node lags. A choice
   * of 0 adds no delay.
   */
  prepare({ network, nodes, time }: World, choice: number): void {
    const roll = (salt: number): number => (choice === 0 ? 1 : (mix(choice, salt) % 1000) / 1000);
    for (const [index, message] of network.inFlight.entries()) {
      if (this.#transits.has(message)) continue;
      const link = linkOf(message);
      const isLate = roll(index) < this.#lateShare;
      this.#transits.set(message, {
        sentAt: time,
        link,
        isLate,
        isDuplicated: false,
        hasArrived: false,
      });
    }
    if (roll(-1) >= lagChanges) return;
    const node = [...nodes.keys()][Math.floor(roll(-2) * nodes.size)];
    this.#lagging = this.#lagging === undefined ? node : undefined;
  }

  /** Called after each event. */
  note(event: Event, before: World, after: World): void {
    for (const [name, { crashes }] of after.nodes) {
      if (crashes !== before.nodes.get(name)?.crashes) this.#crashedAt.set(name, after.time);
    }
    const transit = 'message' in event ? this.#transits.get(event.message) : undefined;
    if (transit === undefined) return;
    if (event.type === 'duplicate') transit.isDuplicated = true;
    if (event.type !== 'deliver') return;
    transit.hasArrived = true;
    transit.isLate = transit.isDuplicated;
    this.#newest.set(transit.link, Math.max(transit.sentAt, this.#newest.get(transit.link) ?? 0));
  }

  isLate(message: Envelope): boolean {
    return message.dest === this.#lagging || this.#transits.get(message)?.isLate === true;
  }

  /**
   * Four flags: a copy was delivered before; the receiver has crashed since the send; the sender
   * has; it was overtaken.
   */
  flagsOf(message: Envelope): number {
    const transit = this.#transits.get(message);
    if (transit === undefined) return 0;
    const isSince = (time = -1): boolean => time >= transit.sentAt;
    return (
      (transit.hasArrived ? 1 : 0) +
      (isSince(this.#crashedAt.get(message.dest)) ? 2 : 0) +
      (isSince(this.#crashedAt.get(message.source)) ? 4 : 0) +
      ((this.#newest.get(transit.link) ?? 0) > transit.sentAt ? 8 : 0)
    );
  }
}
