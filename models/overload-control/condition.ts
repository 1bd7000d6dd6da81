/**
 * What clients rely on. A request is done at most once, an answer is true, and it comes in time: steady clocks and a quick network
 * leave nobody waiting, however many ask. At the load shedder urgent requests go first and are refused last, and the queue is short.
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
import { atTheDoor } from './admissions.ts';
import { doneIn, lineMax } from './scopes.ts';

export const answered: Condition = {
  name: 'at most once, timely, and shed by priority',
  judge({ world, steps }): ConditionVerdict {
    const wrong =
      world.history
        .map((entry) => lie(world, entry) ?? delay(steps, entry))
        .find((one) => one !== undefined) ?? disorder(steps);
    if (wrong === undefined) return { verdict: 'ok' };
    const [broken, words] = wrong;
    return { verdict: 'violation', broken, words };
  },
};

type Wrong = readonly [broken: string, words: string] | undefined;

function lie(world: World, { process, operation, outcome }: RecordedOperation): Wrong {
  const { body } = operation as Request;
  const times = doneIn(world).filter((one) => one.client === process && one.body === body).length;
  if (times > 1) return ['at most once', `${body} of ${process} was done ${times} times`];
  if (outcome?.type === 'ok' && times === 0)
    return ['an answer means that it was done', `${body} of ${process} was answered, and not done`];
  if (outcome?.type === 'fail' && times > 0)
    return ['what is refused is not done', `${body} of ${process} was refused, and done`];
  return undefined;
}

/**
 * A client's timeout never fires early. The timers that a request can wait for are at most a tenth late: work, the queue's
 * tick, and a stage's request for new credits after the old ones were lost.
 */
const clocks: Clocks = {
  slowness: 1.1,
  tells: (node, timer) => {
    if (timer === 'patience') return 'least';
    const isAwaited = timer === 'work' || timer === (node === 'door' ? 'beat' : 'renew');
    return isAwaited ? 'most' : 'nothing';
  },
};
const travelTicks = 1;

/** Of a cluster that runs for real there are no steps, and nobody knows how long anything took. */
function delay(steps: readonly Applied[], entry: RecordedOperation): Wrong {
  const { process, operation, invoke, outcome } = entry;
  if (outcome?.type !== 'info') return undefined;
  const since = steps.slice(invoke);
  const end = since.findIndex(({ event, node }) => event.type === 'timer' && node === process);
  const waited = since.slice(0, end + 1);
  if (waited.length === 0 || waited.some(isFault)) return undefined;
  if (!couldBeSteady(waited, clocks, journeys(waited))) return undefined;
  return [
    'an answer in time',
    `${(operation as Request).body} of ${process} has no answer, and nothing was slow`,
  ];
}

function isFault({ event }: Applied): boolean {
  return ['drop', 'crash', 'partition', 'restart'].includes(event.type) || 'crashAfter' in event;
}

/** No message is in flight for long, from when it was sent, or from the first of these steps, to when it has arrived. */
function journeys(steps: readonly Applied[]): readonly Bound[] {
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

function disorder(steps: readonly Applied[]): Wrong {
  for (const { waiting, handedOn, refused, came } of atTheDoor(steps)) {
    const [urgent, other] = [true, false].map((is) => waiting.find((one) => one.urgent === is));
    if (waiting.length > lineMax) return ['a short line', `${waiting.length} requests wait`];
    const overtaken = handedOn.find((one) => !one.urgent);
    if (urgent !== undefined && overtaken !== undefined)
      return ['urgent ones go first', `${overtaken.body} goes before ${urgent.body}`];
    const shed = came && refused.find((one) => one.urgent);
    if (other !== undefined && shed !== undefined)
      return ['urgent ones are refused last', `${shed.body} has to go, and ${other.body} stays`];
  }
  return undefined;
}
