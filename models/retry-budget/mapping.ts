/**
 * The mapping to specs/retry-budget/Retries.tla. A call is identified by its body, which the
 * workload uses once. The last front writes a record for each attempt, so its disk counts them. A
 * hedge is a `Retry` here.
 */
import {
  type ActionOf,
  defineSignature,
  type Event,
  type MappingContext,
  setupOf,
  stutter,
  type World,
} from 'lockstep/model';
import type { Call, Message } from '../../impl/retry-budget/message.ts';
import { mapOf } from '../lib/collections.ts';
import {
  type Attempt,
  attemptsAt,
  attemptsMadeIn,
  doneBy,
  frontOf,
  inFlight,
  keyIn,
  operationOf,
  type Setup,
} from './scopes.ts';

const spec = defineSignature({
  module: 'Retries',
  variables: ['to', 'phase', 'budget', 'made', 'sent', 'working', 'done', 'told'],
  actions: {
    Ask: ['c', 's'],
    Tell: ['c', 'answer'],
    Begin: ['c'],
    Retry: ['c'],
    Close: ['c'],
    CrashFront: [],
    Accept: ['c', 'n'],
    Finish: ['c', 'n'],
    Drop: ['c', 'n'],
  },
});
type Action = ActionOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const calls = setupOf<Setup>(world).calls;
    const servers = setupOf<Setup>(world).servers;
    const done = servers.flatMap((s) => doneBy(world, s));
    return {
      to: mapOf(calls, (c) => (operationOf(world, c)?.operation as Call)?.to ?? 'nobody'),
      phase: mapOf(calls, (c) => phaseOf(world, c)),
      budget: mapOf(servers, (s) => frontOf(world)?.budgets.get(s) ?? 0),
      made: attemptsMadeIn(world),
      sent: new Set(sentIn(world)),
      working: new Set(servers.flatMap((s) => attemptsAt(world, s))),
      done: mapOf(calls, (c) => done.filter(({ body }) => body === c).length),
      told: mapOf(calls, (c) => outcomeOf(world, c)),
    };
  },

  actions: {
    call: ({ event, after }) => {
      const { body, to } = event.operation as Call;
      if (!isNamed(after, body)) return stutter;
      // The client crashed before it could send the request.
      const isLost = phaseOf(after, body) === 'closed';
      return [['Ask', body, to], ...(isLost ? [['Close', body] as const] : [])];
    },
    deliver: (context) => actionsOf(context, context.event.message as Message),
    timer: (context) => actionsOf(context),
    crash(context) {
      const { node, before, after, effects } = context;
      if (node === 'front') return ['CrashFront'];
      if (setupOf<Setup>(after).servers.includes(node)) return dropped(context);
      const isDone = node === 'edge' || effects.some(({ kind }) => kind === 'complete');
      return isDone ? stutter : upstreamActions(before, after);
    },
    input: (context) => actionsOf(context),
    restart: stutter,
    drop({ event, after }) {
      const message = event.message as Message;
      if (message.type !== 'Request' || !isNamed(after, message.body)) return stutter;
      return message.source === 'front' ? ['Drop', ...attemptOf(message)] : ['Close', message.body];
    },
  },
});

/** Scenarios also make calls that the specification has no name for. */
const isNamed = (world: World, c: string): boolean => setupOf<Setup>(world).calls.includes(c);

function actionsOf(context: MappingContext, message?: Message): readonly Action[] {
  const { node, before, after } = context;
  if (node === 'front') return frontActions(context);
  return setupOf<Setup>(after).servers.includes(node)
    ? serverActions(context, message)
    : upstreamActions(before, after);
}

/** The front sends an attempt, or closes a call. */
function frontActions({ event, before, after }: MappingContext): readonly Action[] {
  const number = attemptsMadeIn(after);
  const isUp = frontOf(after) !== undefined;
  return setupOf<Setup>(after).calls.flatMap((c): readonly Action[] => {
    const was = phaseOf(before, c);
    if (number > attemptsMadeIn(before) && c === subjectOf(event, before)) {
      // The front may crash before it sends the attempt.
      const isSent = sentIn(after).some(([, one]) => one === number);
      const made = [was === 'asked' ? 'Begin' : 'Retry', c] as const;
      return isSent ? [made] : [made, ['Drop', c, number]];
    }
    const isClosed = was !== phaseOf(after, c) && (isUp || was === 'asked');
    return isClosed ? [['Close', c]] : [];
  });
}

/** The call that a message or a timer of the front is about. */
function subjectOf(event: Event, before: World): string | undefined {
  const call = frontOf(before)?.calls.get(keyIn(event, frontOf(before)));
  return (call ?? (event as { message?: Partial<Call> }).message)?.body;
}

function serverActions(context: MappingContext, message?: Message): readonly Action[] {
  const { node: s, before, after, effects } = context;
  const [first] = attemptsAt(before, s);
  if (first !== undefined && effects.some(({ kind }) => kind === 'persist'))
    return [['Finish', ...first], ...(after.nodes.get(s)?.up ? dropped(context) : [])];
  if (message === undefined || !isAttempt(message)) return dropped(context);
  const isAccepted = attemptsAt(after, s).length > attemptsAt(before, s).length;
  return [[isAccepted ? 'Accept' : 'Drop', ...attemptOf(message)]];
}

/** The attempts that left a server's queue without being executed. */
function dropped({ node: s, before, after, effects }: MappingContext): readonly Action[] {
  const left = attemptsAt(after, s).map(([, number]) => number);
  return attemptsAt(before, s)
    .slice(effects.some(({ kind }) => kind === 'persist') ? 1 : 0)
    .filter(([, number]) => !left.includes(number))
    .map((one) => ['Drop', ...one]);
}

/** A client completes its call, or the call ends at a front before the last one. */
function upstreamActions(before: World, after: World): readonly Action[] {
  return after.history.flatMap(({ operation }): readonly Action[] => {
    const { body: c } = operation as Call;
    if (!isNamed(after, c)) return [];
    const outcome = outcomeOf(after, c);
    if (outcomeOf(before, c) !== outcome) return [['Tell', c, outcome]];
    return isAsked(before, c) && !isAsked(after, c) ? [['Close', c]] : [];
  });
}

type Request = Extract<Message, { type: 'Request' }>;

const isAttempt = (message: Message): message is Request =>
  message.type === 'Request' && message.source === 'front';
const attemptOf = ({ body, number }: Request): Attempt => [body, number];

const sentIn = (world: World): readonly Attempt[] =>
  inFlight(world).flatMap((message) => (isAttempt(message) ? [attemptOf(message)] : []));

function outcomeOf(world: World, c: string) {
  const outcome = operationOf(world, c)?.outcome?.type;
  return outcome === undefined ? 'nothing' : { ok: 'ok', fail: 'failed', info: 'unknown' }[outcome];
}

const isAsked = (world: World, c: string): boolean =>
  inFlight(world).some(
    (message) => message.type === 'Request' && message.source !== 'front' && message.body === c,
  );

function phaseOf(world: World, c: string): string {
  if (operationOf(world, c) === undefined) return 'new';
  if (isAsked(world, c)) return 'asked';
  const calls = [...(frontOf(world)?.calls.values() ?? [])];
  return calls.some(({ body }) => body === c) ? 'open' : 'closed';
}
