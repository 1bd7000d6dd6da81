/**
 * The condition that clients rely on. Outcomes are accurate, a call that is not idempotent is executed at most once, attempts stay
 * within the budget, and no call finishes after its client's timeout.
 */
import type { Applied, Condition, RecordedOperation, World } from 'lockstep/model';
import type { Call, Output, Receipt } from '../../impl/retry-budget/message.ts';
import { doneTooLate } from './late-work.ts';
import { attemptsMadeIn, doneBy, lastPolicy, setupOf } from './scopes.ts';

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
  const done = setupOf(world).servers.flatMap((s) => doneBy(world, s));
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

function tooLate(steps: readonly Applied[]): readonly Wrong[] {
  const body = doneTooLate(steps);
  return body === undefined
    ? []
    : [['no work after the deadline', `${body} was executed after its client had timed out`]];
}

function tooManyAttempts(world: World): readonly Wrong[] {
  const [asked, made] = [world.history.length, attemptsMadeIn(world)];
  return lastPolicy(setupOf(world)).retryCost * (made - asked) > asked
    ? [['attempts stay within the budget', `${asked} calls had ${made} attempts`]]
    : [];
}
