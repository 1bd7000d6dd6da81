/**
 * The mapping to specs/overload-control/LoadShedding.tla. A request is identified by its body,
 * which the workload uses once. It is `inside` from its admission until the last stage has written
 * its record.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  setupOf,
  type World,
} from 'lockstep/model';
import type { Done, Message, Request } from '../../impl/overload-control/message.ts';
import { doneIn, inFlight, type Setup, shedderOf, stageOf, stagesIn } from './scopes.ts';

const spec = defineSignature({
  module: 'LoadShedding',
  variables: ['place', 'line', 'standing', 'told'],
  actions: {
    Ask: ['r'],
    Tell: ['r', 'answer'],
    Arrive: ['r'],
    HandOn: ['r'],
    Tick: [],
    DropLate: ['r'],
    Finish: ['r'],
    Lose: ['r'],
    CrashDoor: [],
  },
});
type Action = ActionOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const line = shedderOf(world)?.queue;
    const ofEach = (value: (world: World, r: string) => string) =>
      new Map(setupOf<Setup>(world).requests.map((r) => [r, value(world, r)]));
    return {
      place: ofEach(placeOf),
      line: (line?.waiting ?? []).map(({ body, age }) => ({ request: body, waited: age })),
      standing: line?.standing ?? 0,
      told: ofEach(outcomeOf),
    };
  },

  actions: {
    call({ event, after }) {
      const { body } = event.operation as Request;
      const isLost = placeOf(after, body) === 'lost';
      return [['Ask', body], ...(isLost ? [['Lose', body] as const] : [])];
    },
    deliver: stepActions,
    timer: stepActions,
    crash(context) {
      const isShedder = context.node === 'door';
      return [...(isShedder ? [['CrashDoor'] as const] : []), ...endActions(context)];
    },
    restart: stepActions,
    drop: endActions,
  },
});

/** If a crash interrupts the step, the rule for crashes adds the rest. */
function stepActions(context: MappingContext): readonly Action[] {
  const isUp = context.after.nodes.get(context.node)?.up === true;
  return [...effectActions(context), ...(isUp ? endActions(context) : [])];
}

/** The actions of the load shedder and the last stage, as their messages and records show them. */
function effectActions({ node, event, before, after, effects }: MappingContext): readonly Action[] {
  const message = event.type === 'deliver' ? (event.message as Message) : undefined;
  // If the load shedder crashes before any effect, the request counts as lost.
  const isBeat = event.type === 'timer' && node === 'door' && event.timer === 'beat';
  const isReceived = effects.length > 0 || after.nodes.get(node)?.up === true;
  const { longWait, shortWait } = setupOf<Setup>(before);
  const { waiting = [], standing = 0 } = shedderOf(before)?.queue ?? {};
  // A late timer counts several beats, and each request is dropped in the one in which it expires.
  let beats = 0;
  const ticksUpTo = (last: number): readonly Action[] => {
    const ticks = Array.from({ length: last - beats }, () => ['Tick'] as const);
    beats += ticks.length;
    return ticks;
  };
  const aged = (shedderOf(after)?.queue.waiting.at(-1)?.age ?? 0) - (waiting.at(-1)?.age ?? 0);
  return [
    ...(message?.type === 'Call' && isReceived ? [['Arrive', message.body] as const] : []),
    ...effects.flatMap((effect): readonly Action[] => {
      if (effect.kind === 'persist' && (effect.record as Done).type === 'done')
        return [['Finish', (effect.record as Done).body]];
      const sent =
        effect.kind === 'send' && node === 'door' ? (effect.message as Message) : undefined;
      if (sent?.type === 'Work') return [['HandOn', sent.job.body]];
      if (sent?.type !== 'Reply' || !isBeat) return [];
      const late = waiting.find(
        ({ client, number }) => client === sent.dest && number === sent.number,
      );
      if (late === undefined) return [];
      const expiry = Math.max(longWait - standing, shortWait - late.age);
      return [...ticksUpTo(expiry), ['DropLate', late.body]];
    }),
    ...ticksUpTo(isBeat ? Math.max(1, aged) : 0),
  ];
}

/** Requests that are lost, other than with the whole queue, and calls that complete. */
function endActions({ node, before, after, effects }: MappingContext): readonly Action[] {
  const isHandedOn = (r: string) =>
    effects.some((effect) => {
      const sent = effect.kind === 'send' ? (effect.message as Message) : undefined;
      return node === 'door' && sent?.type === 'Work' && sent.job.body === r;
    });
  // The request arrived before the crash, and was lost with the queue.
  const wasQueued = node === 'door' && effects.length > 0;
  return setupOf<Setup>(after).requests.flatMap((r) => {
    const place = placeOf(before, r);
    const isOut = place === 'inside' || (place === 'way' && !wasQueued) || isHandedOn(r);
    const answer = outcomeOf(after, r);
    return [
      ...(isOut && placeOf(after, r) === 'lost' ? [['Lose', r] as const] : []),
      ...(outcomeOf(before, r) === answer ? [] : [['Tell', r, answer] as const]),
    ];
  });
}

function placeOf(world: World, r: string): string {
  const messages = world.network.everSent as readonly Message[];
  const call = messages.find((message) => message.type === 'Call' && message.body === r);
  if (call?.type !== 'Call')
    return world.history.some(({ operation }) => (operation as Request).body === r)
      ? 'lost'
      : 'client';
  const isRefused = messages.some(
    (message) =>
      message.type === 'Reply' &&
      message.result.type === 'refused' &&
      message.dest === call.source &&
      message.number === call.number,
  );
  if (isRefused) return 'refused';
  if (doneIn(world).some(({ body }) => body === r)) return 'done';
  if (
    inFlight(world).some(({ type, ...one }) => type === 'Call' && 'body' in one && one.body === r)
  )
    return 'way';
  if (shedderOf(world)?.queue.waiting.some(({ body }) => body === r)) return 'line';
  return insideOf(world).includes(r) ? 'inside' : 'lost';
}

function insideOf(world: World): readonly string[] {
  const sent = inFlight(world).flatMap((message) => (message.type === 'Work' ? [message.job] : []));
  const jobs = stagesIn(world).flatMap((s) => stageOf(world, s)?.jobs ?? []);
  return [...sent, ...jobs].map(({ body }) => body);
}

function outcomeOf({ history }: World, r: string): string {
  const entry = history.find(({ operation }) => (operation as Request).body === r);
  if (entry?.outcome === undefined) return 'nothing';
  return { ok: 'ok', fail: 'failed', info: 'unknown' }[entry.outcome.type];
}
