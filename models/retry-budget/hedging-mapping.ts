/**
 * The mapping to specs/retry-budget/Hedging.tla. It follows the last front until its first crash.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  setupOf,
  type World,
} from 'lockstep/model';
import type { Message } from '../../impl/retry-budget/message.ts';
import { cached } from '../lib/cached.ts';
import { messageReaders } from '../lib/step-io.ts';
import { frontOf, keyIn, lastPolicy, type Setup } from './scopes.ts';

const spec = defineSignature({
  module: 'Hedging',
  variables: ['open', 'sent', 'awaited', 'running', 'replies', 'budget', 'crashed'],
  actions: {
    Begin: ['c', 's'],
    Hedge: ['c'],
    Retry: ['c'],
    Reply: ['a', 'ok'],
    Win: ['a'],
    Fail: ['a'],
    TimeOut: ['c'],
    Close: ['c'],
    Crash: [],
  },
});
type Action = ActionOf<typeof spec>;

const { received, sent } = messageReaders<Message>();

function hasCrashed({ nodes }: World): boolean {
  const front = nodes.get('front');
  return front === undefined || !front.up || front.crashes > 0;
}

const attemptsIn = cached((messages: readonly Message[]) => {
  const byNumber = new Map<number, { call: string; number: number; server: string }>();
  const running = new Set<unknown>();
  const replies = new Set<unknown>();
  for (const message of messages) {
    const { source, dest, number } = message;
    if (message.type === 'Request' && source === 'front') {
      byNumber.set(number, { call: message.body, number, server: dest });
      running.add(byNumber.get(number));
    }
    const attempt = byNumber.get(number);
    if (message.type === 'Cancel' && source === 'front' && dest === attempt?.server)
      running.delete(attempt);
    if (message.type === 'Response' && dest === 'front') {
      running.delete(attempt);
      replies.add({ attempt, ok: message.result.type === 'done' });
    }
  }
  return { byNumber, sent: new Set(byNumber.values()), running, replies };
});

const historyOf = (world: World) =>
  attemptsIn(hasCrashed(world) ? [] : (world.network.everSent as readonly Message[]));

export const hedgingMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const crashed = hasCrashed(world);
    const front = crashed ? undefined : frontOf(world);
    const calls = [...(front?.calls.values() ?? [])];
    const { byNumber, ...history } = historyOf(world);
    return {
      open: new Set(calls.map(({ body }) => body)),
      awaited: new Set(calls.flatMap((c) => c.awaited.map(({ number }) => byNumber.get(number)))),
      ...history,
      budget: new Map(setupOf<Setup>(world).servers.map((s) => [s, front?.budgets.get(s) ?? 0])),
      crashed,
    };
  },
  actions: {
    deliver: actionsOf,
    timer: actionsOf,
    input: actionsOf,
    crash: ({ node, before }) => (node === 'front' && !hasCrashed(before) ? ['Crash'] : []),
  },
});

function actionsOf(context: MappingContext): readonly Action[] {
  const { node, after } = context;
  if (hasCrashed(after)) return [];
  if (node === 'front') return frontActions(context);
  return sent(context, 'Response')
    .filter(({ dest }) => dest === 'front')
    .map((one) => ['Reply', historyOf(after).byNumber.get(one.number), one.result.type === 'done']);
}

function frontActions(context: MappingContext): readonly Action[] {
  const { event, before, after } = context;
  const [request] = sent(context, 'Request');
  const response = received(context, 'Response');
  if (request !== undefined && response === undefined) {
    if (event.type !== 'timer') return [['Begin', request.body, request.dest]];
    return [[event.timer.startsWith('hedge ') ? 'Hedge' : 'Retry', request.body]];
  }
  const call = frontOf(before)?.calls.get(keyIn(event, frontOf(before)));
  if (call === undefined) return [];
  const attempt = response && historyOf(before).byNumber.get(response.number);
  if (response?.result.type === 'done') return [['Win', attempt]];
  if (request !== undefined)
    return [
      ['Hedge', call.body],
      ['Fail', attempt],
    ];
  const close: readonly Action[] = frontOf(after)?.calls.has(call.key)
    ? []
    : [['Close', call.body]];
  // Without a budget for a retry, Fail and TimeOut close the call themselves.
  const setup = setupOf<Setup>(before);
  const canPay = (frontOf(before)?.budgets.get(call.to) ?? 0) >= lastPolicy(setup).retryCost;
  const rest = canPay && !setup.hasNoRetries ? close : [];
  if (call.awaited.some(({ number }) => number === response?.number))
    return [['Fail', attempt], ...rest];
  const isTimeout = event.type === 'timer' && event.timer.startsWith('wait ');
  return isTimeout && call.awaited.length > 0 ? [['TimeOut', call.body], ...rest] : close;
}
