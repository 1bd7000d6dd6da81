/**
 * Decides which messages of one random history are *late*. A late message gets a low weight
 * (event-weights.ts), so it tends to arrive after the system has moved on, which is where many bugs
 * show. Three kinds of message are late:
 *
 * - a random few, as the plan says;
 * - the second copy of a duplicated message;
 * - all messages to a *lagging* node. Now and then one node starts or stops lagging.
 */
import type { Envelope, NodeId } from '../../../impl/protocol.ts';
import type { Event } from '../../simulation/event.ts';
import { linkOf } from '../../simulation/link.ts';
import type { World } from '../../simulation/world.ts';
import { mix } from './features.ts';

/** What has happened to one message. Equal copies of a message are one object, and share this. */
interface Transit {
  readonly sentAt: number;
  readonly link: string;
  isLate: boolean;
  isDuplicated: boolean;
  hasArrived: boolean;
}

/** The probability, at each event, that a node starts or stops lagging. */
const lagChangeProbability = 0.05;

export class MessageDelays {
  readonly #lateShare: number;
  readonly #transits = new Map<Envelope, Transit>();
  /** For each link, the send time of the newest delivered message. */
  readonly #newestDelivered = new Map<string, number>();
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
    // Each salt derives another number between 0 and 1 from the choice. The messages use their
    // indexes as salts, and the two decisions on lagging use -1 and -2.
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
    if (roll(-1) >= lagChangeProbability) return;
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
    // From now on, the transit describes the remaining copy, if there is one.
    transit.isLate = transit.isDuplicated;
    this.#newestDelivered.set(
      transit.link,
      Math.max(transit.sentAt, this.#newestDelivered.get(transit.link) ?? 0),
    );
  }

  isLate(message: Envelope): boolean {
    return message.dest === this.#lagging || this.#transits.get(message)?.isLate === true;
  }

  /**
   * The message's past as four bits. A delivery with a new combination counts as a new situation.
   */
  flagsOf(message: Envelope): number {
    const transit = this.#transits.get(message);
    if (transit === undefined) return 0;
    const { sentAt, link, hasArrived } = transit;
    const hasReceiverCrashed = (this.#crashedAt.get(message.dest) ?? -1) >= sentAt;
    const hasSenderCrashed = (this.#crashedAt.get(message.source) ?? -1) >= sentAt;
    const wasOvertaken = (this.#newestDelivered.get(link) ?? 0) > sentAt;
    return (
      (hasArrived ? 1 : 0) +
      (hasReceiverCrashed ? 2 : 0) +
      (hasSenderCrashed ? 4 : 0) +
      (wasOvertaken ? 8 : 0)
    );
  }
}
