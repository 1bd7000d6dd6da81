/**
 * What clients rely on. A request that is not retried is done at most once, an answer is true, a
 * backend that was removed does nothing more, and there are no errors but those that a fault has
 * caused.
 */
import type { Applied, Condition, RecordedOperation, World } from 'lockstep/model';
import { leaves, type Message, type Request } from '../../impl/load-balancer/message.ts';
import { messageIn } from '../lib/step-io.ts';
import { backendOf, backendsIn, doneIn, heardBy, recordsOf, settingOf } from './scopes.ts';

type Wrong = readonly [broken: string, words: string];

export const served: Condition = {
  name: 'at most once unless retried, and never at a removed backend',
  judge({ world, steps }) {
    const wrong = [
      ...world.history.flatMap((entry) => withoutCause(steps, entry)),
      ...world.history.flatMap((entry) => wronglyAnswered(world, entry)),
      ...backendsIn(world).flatMap((b) => workAfterRemoval(world, b)),
      ...steps.flatMap(sentToRemoved),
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
  const { body, retry } = operation as Request;
  const times = doneIn(world).filter((one) => one.client === process && one.body === body).length;
  if (!retry && times > 1)
    return [['at most once', `${body} of ${process} was done ${times} times`]];
  if (outcome?.type === 'ok' && times === 0)
    return [
      ['an answer means that it was done', `${body} of ${process} was answered, and not done`],
    ];
  if (outcome?.type === 'fail' && times > 0)
    return [['a failure means that it was not done', `${body} of ${process} failed, and was done`]];
  return [];
}

function workAfterRemoval(world: World, b: string): readonly Wrong[] {
  const records = recordsOf(world, b);
  return records.some(
    ({ type }, index) => type === 'done' && records[index - 1]?.type === 'removed',
  )
    ? [['nothing after the removal', `${b} did a request after its removal`]]
    : [];
}

function sentToRemoved({ event, before, node }: Applied): readonly Wrong[] {
  const message = messageIn<Message>(event);
  const isGone = recordsOf(before, node).at(-1)?.type === 'removed';
  return message?.type === 'Request' && isGone
    ? [['nothing after the removal', `${message.body} reached ${node} after its removal`]]
    : [];
}

/** A real cluster has no steps, so the causes of its errors are unknown. */
function withoutCause(
  steps: readonly Applied[],
  { process, operation, outcome }: RecordedOperation,
): readonly Wrong[] {
  const { body } = operation as Request;
  const isCaused =
    outcome?.type === 'fail'
      ? steps.some((step) => isRefused(step, body))
      : outcome?.type !== 'info' || steps.some(isTrouble);
  if (steps.length === 0 || isCaused) return [];
  return [
    ['no error without a cause', `${body} of ${process} has no answer, and nothing was wrong`],
  ];
}

/**
 * By a backend that fails requests, is full or has deregistered the balancer, or by a balancer that
 * knows of none.
 */
function isRefused({ event, before, node }: Applied, body: string): boolean {
  const message = messageIn<Message>(event);
  if (message?.type === 'Call' && message.body === body)
    return backendsIn(before).every((b) => leaves(heardBy(before, node, b)));
  const backend = backendOf(before, node);
  if (message?.type !== 'Request' || message.body !== body || backend === undefined) return false;
  if (backend.deregistered.includes(message.source)) return true;
  return backend.fails === 'requests' || backend.queue.length >= settingOf(before).queueMax;
}

/** Something was lost or down; or a timeout fired while something was in flight. */
function isTrouble({ event, before }: Applied): boolean {
  if (['drop', 'crash', 'partition'].includes(event.type) || 'crashAfter' in event) return true;
  if (event.type !== 'timer' || !/^(timeout|try )/.test(event.timer)) return false;
  const isBusy = backendsIn(before).some((b) => (backendOf(before, b)?.queue.length ?? 0) > 0);
  return isBusy || before.network.inFlight.length > 0;
}
