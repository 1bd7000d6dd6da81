/**
 * The refinement mapping to specs/link-abstractions/StubbornLink.tla and its fair-loss link. A
 * message is its text. An attacker holds a copy of every message, so with one, no message ever
 * leaves the wire.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { Tagged } from '../../impl/link-abstractions/authenticated-link.ts';
import { cached } from '../lib/cached.ts';
import { messageReaders } from '../lib/step-io.ts';
import { genuineIn, hasAttacker } from './attacker.ts';
import { deliveredTo, newlyAcked, newlyDelivered, unackedAt } from './mapping.ts';

const spec = defineSignature({
  module: 'StubbornLink',
  variables: ['kept', 'wire', 'received'],
  actions: { Send: ['m'], Retransmit: ['m'], Receive: ['m'], Lose: ['m'], Stop: ['messages'] },
});
type Action = ActionOf<typeof spec>;

const { sent } = messageReaders<Tagged>();

const textsOf = (messages: readonly { readonly text: string }[]): Set<string> =>
  new Set(messages.map(({ text }) => text));

const wireOf = cached((world: World) => {
  const all = hasAttacker(world) ? genuineIn(world) : (world.network.inFlight as readonly Tagged[]);
  return textsOf(all.filter((message) => message.type === 'Data'));
});

/** The messages whose last copy has left the network. */
function lost({ before, after }: MappingContext): readonly Action[] {
  return [...wireOf(before)]
    .filter((text) => !wireOf(after).has(text))
    .map((text) => ['Lose', text]);
}

export const stubbornMapping = spec.mapping({
  strict: true,
  abstraction: (world) => ({
    kept: textsOf(world.protocol.clients.flatMap((node) => unackedAt(world, node))),
    wire: wireOf(world),
    received: textsOf(world.protocol.clients.flatMap((node) => deliveredTo(world, node))),
  }),
  actions: {
    call: (step) => sent(step, 'Data').map(({ text }): Action => ['Send', text]),
    timer: (step) => sent(step, 'Data').map(({ text }): Action => ['Retransmit', text]),
    deliver: (step) => [
      ...newlyDelivered(step).map(({ text }): Action => ['Receive', text]),
      ...newlyAcked(step).map(({ text }): Action => ['Stop', new Set([text])]),
      ...lost(step),
    ],
    drop: lost,
    // A crash in the middle of a send also loses the new message.
    crash: (step) =>
      [...textsOf([...unackedAt(step.before, step.node), ...sent(step, 'Data')])].map(
        (text): Action => ['Stop', new Set([text])],
      ),
    restart: stutter,
    input: stutter,
  },
});
