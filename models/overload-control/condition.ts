/**
 * The condition that clients rely on. A request is executed at most once, and its outcome is
 * accurate. With steady clocks and a timely network no client times out, whatever the load.
 */
import {
  type Applied,
  type Bound,
  type Clocks,
  type Condition,
  type ConditionVerdict,
  couldBeSteady,
  keyOf,
  type RecordedOperation,
  type World,
} from 'lockstep/model';
import type { Request } from '../../impl/overload-control/message.ts';
import { doneIn } from './scopes.ts';

export const timelyAndAccurate: Condition = {
  name: 'at most once, and timely',
  judge({ world, steps }): ConditionVerdict {
    const wrong = world.history
      .map((entry) => inaccurate(world, entry) ?? delay(steps, entry))
      .find((one) => one !== undefined);
    if (wrong === undefined) return { verdict: 'ok' };
    const [broken, words] = wrong;
    return { verdict: 'violation', broken, words };
  },
};

type Wrong = readonly [broken: string, words: string] | undefined;

function inaccurate(world: World, { process, operation, outcome }: RecordedOperation): Wrong {
  const { body } = operation as Request;
  const times = doneIn(world).filter((one) => one.client === process && one.body === body).length;
  if (times > 1) return ['at most once', `${body} of ${process} was done ${times} times`];
  if (outcome?.type === 'ok' && times === 0)
    return ['a success was executed', `${body} of ${process} was answered, and not done`];
  if (outcome?.type === 'fail' && times > 0)
    return ['a refusal was not executed', `${body} of ${process} was refused, and done`];
  return undefined;
}

/**
 * A client's timeout never fires early. The timers that a request can wait for are at most a tenth
 * late: work, the queue's tick, and a stage's request for new credits after the old ones were lost.
 */
const clocks: Clocks = {
  slowness: 1.1,
  tells: (node, timer) => {
    if (timer === 'timeout') return 'least';
    const isAwaited = timer === 'work' || timer === (node === 'door' ? 'beat' : 'renew');
    return isAwaited ? 'most' : 'nothing';
  },
};
const travelTicks = 1;

/**
 * A timeout without a fault or a slow step. A real cluster has no steps, so this is not checked
 * there.
 */
function delay(steps: readonly Applied[], entry: RecordedOperation): Wrong {
  const { process, operation, invoke, outcome } = entry;
  if (outcome?.type !== 'info') return undefined;
  const since = steps.slice(invoke);
  const end = since.findIndex(({ event, node }) => event.type === 'timer' && node === process);
  const waited = since.slice(0, end + 1);
  if (waited.length === 0 || waited.some(isFault)) return undefined;
  if (!couldBeSteady(waited, clocks, messageDelays(waited))) return undefined;
  return [
    'a timely reply',
    `${(operation as Request).body} of ${process} has no answer, and nothing was slow`,
  ];
}

function isFault({ event }: Applied): boolean {
  return ['drop', 'crash', 'partition', 'restart'].includes(event.type) || 'crashAfter' in event;
}

/**
 * No message is in flight for long, from when it was sent, or from the first of these steps, to
 * when it has arrived.
 */
function messageDelays(steps: readonly Applied[]): readonly Bound[] {
  const bounds: Bound[] = [];
  let sent = (steps[0]?.before.network.inFlight ?? []).map((message) => ({ message, from: 0 }));
  for (const [to, { event, effects }] of steps.entries()) {
    for (const { from } of sent) bounds.push({ from, to, ticks: travelTicks, least: false });
    if (event.type === 'deliver') {
      const index = sent.findIndex(({ message }) => keyOf(message) === keyOf(event.message));
      sent = sent.filter((_, other) => other !== index);
    }
    for (const effect of effects)
      if (effect.kind === 'send') sent.push({ message: effect.message, from: to });
  }
  return bounds;
}
