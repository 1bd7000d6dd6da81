/**
 * Looks up and extends `everSent`. A short list is searched. A long list has an index, which it
 * passes on to the lists that extend it, so that a long run does not compare each new message with
 * all earlier ones.
 */
import type { Envelope } from '../../impl/protocol.ts';
import { keyOf } from './key.ts';
import { withItem } from './long-lists.ts';

/** The length from which a list has an index. */
export const indexedLengthMin = 512;

/**
 * The positions at which a key occurs in any of the lists that share the index. A search extends
 * one list in many ways, so each position must be checked.
 */
interface Index {
  readonly positions: Map<string, number[]>;
  size: number;
}

const indexes = new WeakMap<readonly Envelope[], Index>();

/** The list's own object for a message. */
export function indexedCopyOf(sent: readonly Envelope[], message: Envelope): Envelope | undefined {
  const key = keyOf(message);
  const positions = indexOf(sent).positions.get(key);
  const at = positions?.find((each) => each < sent.length && keyOf(sent[each]) === key);
  return at === undefined ? undefined : sent[at];
}

/** The list with a message that it does not have yet. */
export function withSent(sent: readonly Envelope[], message: Envelope): readonly Envelope[] {
  const longer = withItem(sent, sent.length, message);
  if (sent.length < indexedLengthMin) return longer;
  firsts.set(longer, withFirst(firstOfEachKind(sent), message));
  const index = indexOf(sent);
  add(index, message, sent.length);
  // Otherwise the index would keep the keys of all lists that a search has given up.
  if (index.size <= 4 * longer.length) indexes.set(longer, index);
  else indexes.delete(sent);
  return longer;
}

const firsts = new WeakMap<readonly Envelope[], readonly Envelope[]>();

/** The list, without the later messages of each type on each link if it is long. */
export function firstOfEachKind(sent: readonly Envelope[]): readonly Envelope[] {
  if (sent.length < indexedLengthMin) return sent;
  const known = firsts.get(sent) ?? sent.reduce(withFirst, []);
  firsts.set(sent, known);
  return known;
}

function withFirst(known: readonly Envelope[], message: Envelope): readonly Envelope[] {
  const isAlike = ({ type, source, dest }: Envelope): boolean =>
    type === message.type && source === message.source && dest === message.dest;
  return known.some(isAlike) ? known : [...known, message];
}

function indexOf(sent: readonly Envelope[]): Index {
  let index = indexes.get(sent);
  if (index === undefined) {
    index = { positions: new Map(), size: 0 };
    for (const [at, message] of sent.entries()) add(index, message, at);
    indexes.set(sent, index);
  }
  return index;
}

function add(index: Index, message: Envelope, at: number): void {
  const key = keyOf(message);
  const positions = index.positions.get(key) ?? [];
  if (positions.includes(at)) return;
  index.positions.set(key, [...positions, at]);
  index.size += 1;
}
