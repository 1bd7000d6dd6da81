/**
 * What one step of the code allows and requires of the specification's network:
 *
 * - The actions add every message that the code has sent, and no other. A set may have it already.
 * - They remove no message that is still in flight in the code.
 * - A queue keeps the order in which the code has sent its messages.
 *
 * So a message that was delivered or lost may stay in the specification's network. A set of all
 * messages sent keeps it for ever, and an action that takes several messages removes it later.
 *
 * The first two rules become limits on the copies of each *entry*, which is a message of the
 * specification (network.ts). For example, a bag has two copies of `Ack`, and the step delivers one
 * of them. The bag must then keep at least one copy, and may keep both.
 */
import type { Envelope } from '../../../../impl/protocol.ts';
import type { State } from '../../../tla/spec.ts';
import type { Entry, Network, NetworkVariable } from './network.ts';

/** The compared messages of one step of the code. */
export interface Traffic {
  readonly sent: readonly Envelope[];
  /** The messages that the actions may add, such as those that a crash has cut off. */
  readonly optional: readonly Envelope[];
  /** The messages that have left the network: the delivered one, or the lost ones. */
  readonly taken: readonly Envelope[];
  /** The message of which the network has made another copy. */
  readonly copied?: Envelope | undefined;
  /** The messages in flight after the step. */
  readonly inFlight: readonly Envelope[];
}

/** How many copies of an entry the network may have after the step. */
interface Limits {
  readonly atLeast: number;
  readonly atMost: number;
  /** The minimum between two actions of the step, when some messages are not yet sent. */
  readonly atLeastMeanwhile: number;
  /** The number of copies if the specification's network does just what the code's has done. */
  readonly exact: number;
}

type Counts = ReadonlyMap<Entry, number>;

function countsOf(entries: readonly Entry[]): Counts {
  const counts = new Map<Entry, number>();
  for (const entry of entries) counts.set(entry, (counts.get(entry) ?? 0) + 1);
  return counts;
}

export class NetworkChange {
  readonly #network: Network;
  readonly #traffic: Traffic;
  /** The copies of each entry before the step. */
  readonly #before: Counts;
  readonly #limits = new Map<Entry, Limits>();
  readonly #counts = new WeakMap<readonly Entry[], Counts>();
  /** The entries that the event has taken or copied. */
  readonly #touched: readonly Entry[];

  constructor(network: Network, from: State, traffic: Traffic) {
    this.#network = network;
    this.#traffic = traffic;
    this.#before = this.#countsIn(from);
    const touched = [...traffic.taken, ...(traffic.copied ? [traffic.copied] : [])];
    this.#touched = [...this.#before.keys()].filter(
      (entry) => this.#countMatches(touched, entry) > 0,
    );
  }

  /** The entries that the state has, although the code has not sent them. */
  unexpected(state: State): readonly Entry[] {
    const found: Entry[] = [];
    for (const [entry, count] of this.#countsIn(state))
      if (count > (this.#before.get(entry) ?? 0) && count > this.#limitsOf(entry).atMost)
        found.push(entry);
    return found;
  }

  /** The entries that the state has lost, although they are still in flight. */
  removedEarly(state: State): readonly Entry[] {
    const counts = this.#countsIn(state);
    const found: Entry[] = [];
    for (const [entry, before] of this.#before) {
      const count = counts.get(entry) ?? 0;
      if (count < before && count < this.#limitsOf(entry).atLeastMeanwhile) found.push(entry);
    }
    return found;
  }

  /** The messages that the code has sent, and the state lacks. */
  unsent(state: State): readonly Envelope[] {
    const { sent } = this.#traffic;
    if (sent.length === 0) return sent;
    const counts = new Map(this.#countsIn(state));
    const entries = [...counts.keys()];
    const isMissingFrom = (variable: NetworkVariable, message: Envelope): boolean => {
      const entry = entries.find(
        (candidate) => candidate.variable === variable && this.#network.matches(message, candidate),
      );
      if (entry === undefined) return true;
      const count = counts.get(entry) as number;
      // The copy counts as present from now on. If the code has sent three equal messages and one
      // is missing, only one of them is reported.
      counts.set(entry, count + 1);
      return count < this.#limitsOf(entry).atLeast;
    };
    return sent.filter((message) =>
      this.#network.variablesOf(message).some((variable) => isMissingFrom(variable, message)),
    );
  }

  /** An entry of a queue whose messages are in another order than the code's. */
  misordered(state: State): Entry | undefined {
    const queues = new Map<string, Entry[]>();
    for (const entry of this.#network.entriesIn(state))
      if (entry.variable.shape.container === 'queue')
        queues.set(entry.container, [...(queues.get(entry.container) ?? []), entry]);
    return [...queues.values()].find((queue) => !this.#isInOrder(queue))?.[0];
  }

  /** Whether the state has also lost what the event took, and gained what it copied. */
  isExact(state: State): boolean {
    const counts = this.#countsIn(state);
    return this.#touched.every((entry) => (counts.get(entry) ?? 0) === this.#limitsOf(entry).exact);
  }

  /** Whether an action removes the event's message from the network, and no other message. */
  takesOnlyOwn(from: State, to: State): boolean {
    const after = this.#countsIn(to);
    const [removed, alsoRemoved] = [...this.#countsIn(from)]
      .filter(([entry, count]) => (after.get(entry) ?? 0) < count)
      .map(([entry]) => entry);
    return alsoRemoved === undefined && removed !== undefined && this.#touched.includes(removed);
  }

  /** Whether the event's message is in a set, while another copy of it is still in flight. */
  hasOtherCopy(): boolean {
    const { inFlight } = this.#traffic;
    return this.#touched.some((entry) => isInSet(entry) && this.#countMatches(inFlight, entry) > 0);
  }

  /** The entries for the event's message before the step. */
  touched(): readonly Entry[] {
    return this.#touched;
  }

  /** Whether the code's messages in flight for this queue are a subsequence of the queue. */
  #isInOrder(queue: readonly Entry[]): boolean {
    const distinct = [...new Set(queue)];
    const messages = this.#traffic.inFlight.filter((message) =>
      distinct.some((entry) => this.#network.matches(message, entry)),
    );
    // A specification that cannot duplicate has fewer copies, whose order is then not defined.
    if (messages.length > queue.length) return true;
    let next = 0;
    for (const entry of queue)
      if (next < messages.length && this.#network.matches(messages[next] as Envelope, entry))
        next++;
    return next === messages.length;
  }

  #countsIn(state: State): Counts {
    const entries = this.#network.entriesIn(state);
    const counts = this.#counts.get(entries) ?? countsOf(entries);
    this.#counts.set(entries, counts);
    return counts;
  }

  #countMatches(messages: readonly Envelope[], entry: Entry): number {
    let count = 0;
    for (const message of messages) if (this.#network.matches(message, entry)) count++;
    return count;
  }

  #limitsOf(entry: Entry): Limits {
    const limits = this.#limits.get(entry) ?? this.#computeLimits(entry);
    this.#limits.set(entry, limits);
    return limits;
  }

  #computeLimits(entry: Entry): Limits {
    const traffic = this.#traffic;
    const before = this.#before.get(entry) ?? 0;
    const sent = this.#countMatches(traffic.sent, entry);
    const taken = this.#countMatches(traffic.taken, entry);
    const copied = this.#countMatches(traffic.copied ? [traffic.copied] : [], entry);
    const optional = this.#countMatches(traffic.optional, entry) + copied;
    const inFlight = this.#countMatches(traffic.inFlight, entry);
    const copies = { before, sent, taken, copied, optional, inFlight };
    return isInSet(entry) ? limitsInSet(copies) : limitsInBagOrQueue(copies);
  }
}

/**
 * The copies of one entry: before the step in the specification, and in each part of `Traffic`. A
 * duplicate need not reach the specification's network, so `optional` includes `copied`.
 */
type Copies = Readonly<Record<'before' | keyof Traffic, number>>;

function limitsInSet({ before, sent, taken, optional, inFlight }: Copies): Limits {
  // An entry must stay while its message is in flight, unless the event has taken a copy.
  const mustStay = before > 0 && inFlight > 0 && taken === 0;
  return {
    atLeast: sent > 0 || mustStay ? 1 : 0,
    // Messages that differ only in hidden fields are one entry, so a set may have it many times.
    atMost: sent + optional > 0 ? Number.POSITIVE_INFINITY : before,
    atLeastMeanwhile: mustStay ? 1 : 0,
    exact: sent > 0 ? Math.max(before, 1) : before - Math.min(taken, 1),
  };
}

/** A bag or a queue must keep the copies that are still in flight, as far as it has had them. */
function limitsInBagOrQueue({ before, sent, taken, copied, optional, inFlight }: Copies): Limits {
  const atLeast = Math.max(0, Math.min(inFlight, before + sent - taken));
  return {
    atLeast,
    atMost: before + sent + optional,
    atLeastMeanwhile: Math.min(atLeast, before - taken),
    exact: Math.max(0, before + sent + copied - taken),
  };
}

function isInSet({ variable }: Entry): boolean {
  return variable.shape.container === 'set';
}
