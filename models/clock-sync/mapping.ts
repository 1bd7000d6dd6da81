/**
 * The mapping to specs/clock-sync/ClockSync.tla. `reading` is what the code's `now()` would return,
 * at every instant.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  timeOf,
  type World,
} from 'lockstep/model';
import type { Started } from '../../impl/clock-sync/client.ts';
import { type Clock, read } from '../../impl/clock-sync/clock.ts';
import type { Message, TimeReply } from '../../impl/clock-sync/message.ts';
import { cached } from '../lib/cached.ts';
import { messagesIn } from '../lib/step-io.ts';
import { settingsOf, watched } from './scopes.ts';

const spec = defineSignature({
  module: 'ClockSync',
  variables: [
    'real',
    'up',
    'epoch',
    'oscillator',
    'requests',
    'replies',
    'samples',
    'slew',
    'reading',
  ],
  actions: {
    Poll: [],
    Reply: ['s', 'r', 'offset'],
    ReceiveReply: ['m'],
    Elapse: ['ticks', 'gain'],
    Crash: [],
    Restart: [],
  },
});

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const { state, records = [] } = world.nodes.get(watched) ?? {};
    const clock = state as Clock | undefined;
    const samples = [...(clock?.samples ?? [])];
    const { monotonic } = timeOf(world, watched);
    return {
      real: realTime(world),
      up: clock !== undefined,
      epoch: (records.at(-1) as Started | undefined)?.epoch ?? 0,
      oscillator: oscillatorOf(world),
      ...messagesOf(world.network.everSent as readonly Message[]),
      samples: new Set(samples.map(([server, { error: _, ...rest }]) => ({ server, ...rest }))),
      slew: clock?.slew ?? 'None',
      reading: (clock && read(settingsOf(world), clock, monotonic)) ?? 'None',
    };
  },
  actions: {
    deliver(context) {
      const message = context.event.message as Message;
      if (message.type !== 'TimeReply') return done(context);
      return context.node === watched ? ['ReceiveReply', replyOf(message)] : stutter;
    },
    timer: done,
    input: done,
    restart: done,
    call: stutter,
    crash: ({ node }) => (node === watched ? ['Crash'] : stutter),
    elapse({ before, after }) {
      const ticks = realTime(after) - realTime(before);
      const gain = oscillatorOf(after) - oscillatorOf(before);
      const isUp = before.nodes.get(watched)?.up;
      return ['Elapse', ticks, isUp ? gain : ticks * settingsOf(before).driftOneIn];
    },
  },
});

/**
 * Without a simulated clock all nodes have the same time, because no timer fires
 * (`withManualTimers`).
 */
export function realTime(world: World): number {
  return world.clock?.now ?? timeOf(world, 't1').wall;
}

/** The simulator keeps the monotonic clock in thousandths of a tick. */
function oscillatorOf(world: World): number {
  const { up, clock } = world.nodes.get(watched) ?? {};
  if (!up || clock === undefined) return 0;
  const thousandths = clock.reading + ((world.clock?.now ?? 0) - clock.since) * clock.rate;
  return (thousandths * settingsOf(world).driftOneIn) / 1000;
}

const replyOf = ({ source, epoch, origin, time }: TimeReply) => ({ source, epoch, origin, time });

const messagesOf = cached(
  (everSent: readonly Message[]): { requests: unknown; replies: unknown } => ({
    requests: new Set(
      everSent
        .filter(({ source }) => source === watched)
        .map(({ epoch, origin }) => ({ epoch, origin })),
    ),
    replies: new Set(
      everSent.flatMap((one) =>
        one.type === 'TimeReply' && one.dest === watched ? [replyOf(one)] : [],
      ),
    ),
  }),
);

/** The actions whose effects were carried out. */
function done({ node, effects, after }: MappingContext): readonly ActionOf<typeof spec>[] {
  const sent = messagesIn<Message>(effects);
  const [first] = sent;
  if (first?.type === 'TimeReply') {
    const { epoch, origin, time } = first;
    return first.dest === watched
      ? [['Reply', node, { epoch, origin }, time - realTime(after)]]
      : [];
  }
  const actions: ActionOf<typeof spec>[] = [];
  if (effects.some(({ kind }) => kind === 'persist')) actions.push(['Restart']);
  if (first !== undefined) actions.push(['Poll']);
  return node === watched ? actions : [];
}
