/**
 * The condition that clients rely on. Outcomes are accurate, a call that is not idempotent is
 * executed at most once, attempts stay within the budget, and no call finishes after its client's
 * timeout.
 */
import {
  type Applied,
  type Bound,
  type Clocks,
  type Condition,
  couldBeSteady,
  type RecordedOperation,
  setupOf,
  type World,
} from 'lockstep/model';
import type { Call, Done, Message, Output, Receipt } from '../../impl/retry-budget/message.ts';
import { attemptsMadeIn, doneBy, lastPolicy, type Setup } from './scopes.ts';

type Wrong = readonly [broken: string, words: string];

export const accurateWithinBudget: Condition = {
  name: 'within the retry budget and deadline',
  judge({ world, steps }) {
    const wrong = [
      ...world.history.flatMap((entry) => wronglyAnswered(world, entry)),
      ...tooManyAttempts(world),
      ...tooLate(steps),
    ][0];
    if (wrong === undefined) return { verdict: 'ok' };
    const [broken, words] = wrong;
    return { verdict: 'violation', broken, words };
  },
};

function wronglyAnswered(
  world: World,
  { process, operation, outcome }: RecordedOperation,
): readonly Wrong[] {
  const { to, body, again } = operation as Call;
  const done = setupOf<Setup>(world).servers.flatMap((s) => doneBy(world, s));
  const times = done.filter((one) => one.body === body).length;
  if (!again && times > 1)
    return [['at most once', `${body} of ${process} was executed ${times} times`]];
  if (outcome?.type === 'fail' && times > 0)
    return [['a failure was not executed', `${body} of ${process} failed, and was executed`]];
  if (outcome?.type !== 'ok') return [];
  const { receipt, replica = to } = receiptOf(outcome.output as Output);
  return doneBy(world, replica)[receipt - 1]?.body === body
    ? []
    : [['a success was executed', `receipt ${receipt} of ${replica} is not for ${body}`]];
}

export const receiptOf = (output: Output): Receipt =>
  typeof output === 'number' ? { receipt: output } : output;

function tooManyAttempts(world: World): readonly Wrong[] {
  const asked = world.history.length;
  const made = attemptsMadeIn(world);
  return lastPolicy(setupOf<Setup>(world)).retryCost * (made - asked) > asked
    ? [['attempts stay within the budget', `${asked} calls had ${made} attempts`]]
    : [];
}

/** A client's timer never fires early, and no other timer fires late. */
const clocks: Clocks = {
  slowness: 1,
  tells: (_node, timer) => (timer === 'timeout' ? 'least' : 'most'),
};

/**
 * A call that was executed after its client had timed out. Without a clock any timer may fire at
 * any time, so it counts only if the run is possible with steady clocks and timely messages.
 */
function tooLate(steps: readonly Applied[]): readonly Wrong[] {
  const gone = new Set<string>();
  for (const [index, { event, node, before, effects }] of steps.entries()) {
    if (event.type === 'timer' && event.timer === 'timeout') {
      const [call] = before.history.filter(({ process }) => process === node).slice(-1);
      if (call !== undefined) gone.add((call.operation as Call).body);
    }
    const late = effects.flatMap((effect) =>
      event.type === 'timer' && event.timer === 'work' && effect.kind === 'persist'
        ? [(effect.record as Done).body]
        : [],
    )[0];
    if (late === undefined || !gone.has(late)) continue;
    const run = steps.slice(0, index + 1);
    if (couldBeSteady(run, clocks, messagesIn(run)))
      return [['no work after the deadline', `${late} was executed after its client's timeout`]];
  }
  return [];
}

const nameOf = ({ type, source, dest, number }: Message) => `${type} ${number} ${source} ${dest}`;

/** A message and its answer take `wayTicks` together. */
function messagesIn(steps: readonly Applied[]): readonly Bound[] {
  const sent = new Map<string, number>();
  return steps.flatMap(({ event, effects, before }, to): readonly Bound[] => {
    for (const effect of effects)
      if (effect.kind === 'send') sent.set(nameOf(effect.message as Message), to);
    if (event.type !== 'deliver') return [];
    const from = sent.get(nameOf(event.message as Message)) ?? to;
    return [{ from, to, ticks: lastPolicy(setupOf<Setup>(before)).wayTicks / 2, least: false }];
  });
}
