/**
 * Each message carries a tag: a message authentication code (MAC) that only its sender and its
 * receiver can compute. A message with a wrong tag is dropped. An attacker can still replay
 * messages, which the perfect link deduplicates.
 */
import { send } from '../lib/effects.ts';
import type { Effect, Envelope, Program, Step } from '../protocol.ts';
import type { DiskRecord, LinkEffect, Message, Send } from './message.ts';
import type { Link, LinkProgram } from './perfect-link.ts';

/** impl/runtime/hmac.ts implements this with HMAC-SHA-256. */
export interface Keys {
  /** The MAC of all fields, under the key that the sender and the receiver share. */
  tagOf(message: Envelope): string;
  /** Both arguments are untrusted. */
  isTagOf(message: Envelope, tag: unknown): boolean;
}

export type Tagged = Message & { readonly tag: string };
type TaggedEffect = Effect<Tagged, DiskRecord, null>;

export type AuthenticatedProgram = Program<Link, Tagged, DiskRecord, Send, never, TaggedEffect>;

export function authenticatedLink(link: LinkProgram, keys: Keys): AuthenticatedProgram {
  const withTag = (effect: LinkEffect): TaggedEffect => {
    if (effect.kind !== 'send') return effect;
    const { message } = effect;
    return send({ ...message, tag: keys.tagOf(message) });
  };
  const withTags = (step: Step<Link, LinkEffect>): Step<Link, TaggedEffect> => ({
    ...step,
    effects: step.effects.map(withTag),
  });
  const ifEnabled = (step: Step<Link, LinkEffect> | undefined) => step && withTags(step);
  return {
    ...link,
    start: (...given) => withTags(link.start(...given)),
    call: (state, operation) => ifEnabled(link.call(state, operation)),
    timeout: (state, timer) => ifEnabled(link.timeout(state, timer)),
    receive: (state, tagged) => ifEnabled(deliverTagged({ link, keys }, state, tagged)),
  };
}

/** Passes a genuine message on to the perfect link. */
function deliverTagged(
  { link, keys }: { readonly link: LinkProgram; readonly keys: Keys },
  state: Link,
  { tag, ...message }: Tagged,
): Step<Link, LinkEffect> | undefined {
  // A message for another node has a valid tag too, and an attacker may redirect it.
  if (message.dest !== state.self || !keys.isTagOf(message, tag)) return undefined;
  return link.receive(state, message);
}
