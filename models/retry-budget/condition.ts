/**
 * What clients rely on: an answer is true, a call that must not be done twice is not, the servers get no more tries than the
 * budget allows, and they work for nobody who has gone.
 */
import type { Applied, Condition, RecordedOperation, World } from 'lockstep/model';
import type { Call } from '../../impl/retry-budget/message.ts';
import { doneTooLate } from './deadlines.ts';
import { doneBy, retryCost, serversIn, triesMadeIn } from './scopes.ts';

type Wrong = readonly [broken: string, words: string];

export const answered: Condition = {
  name: 'within the retry budget and deadline',
  judge({ world, steps }) {
    const wrong = [
      ...world.history.flatMap((entry) => wronglyAnswered(world, entry)),
      ...tooManyTries(world),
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
  const done = serversIn(world).flatMap((s) => doneBy(world, s));
  const times = done.filter((one) => one.body === body).length;
  if (!again && times > 1)
    return [['at most once', `${body} of ${process} was done ${times} times`]];
  if (outcome?.type === 'fail' && times > 0)
    return [['a failure means that it was not done', `${body} of ${process} failed, and was done`]];
  if (outcome?.type !== 'ok') return [];
  const receipt = outcome.output as number;
  return doneBy(world, to)[receipt - 1]?.body === body
    ? []
    : [['an answer means that it was done', `receipt ${receipt} of ${to} is not for ${body}`]];
}

function tooLate(steps: readonly Applied[]): readonly Wrong[] {
  const body = doneTooLate(steps);
  return body === undefined
    ? []
    : [['no work after the deadline', `${body} was done when its client had gone`]];
}

function tooManyTries(world: World): readonly Wrong[] {
  const [asked, made] = [world.history.length, triesMadeIn(world)];
  return retryCost * (made - asked) > asked
    ? [['no more tries than the budget allows', `${asked} calls were tried ${made} times`]]
    : [];
}
