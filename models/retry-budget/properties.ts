/**
 * What fronts and servers must do. The specifications only say what they may do, and omit payloads,
 * backoff and every front but the last.
 */
import {
  durableBeforeSent,
  type NodeStep,
  type StepProperty,
  sameData,
  stepProperty,
  timeOf,
  timerBounds,
} from 'lockstep/model';
import type { FrontState, OpenCall } from '../../impl/retry-budget/front.ts';
import { keyOf, type Message, type Setting } from '../../impl/retry-budget/message.ts';
import type { Failure, Policy } from '../../impl/retry-budget/policy.ts';
import type { Server } from '../../impl/retry-budget/server.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { keyIn, policyAt } from './scopes.ts';

const { received, sent } = messageReaders<Message>();
type Step = NodeStep<FrontState>;

/** A step of a front, with the call that it concerns before and after. */
interface CallStep {
  readonly step: Step;
  readonly setup: Setting;
  readonly policy: Policy;
  readonly key: string;
  readonly old: OpenCall | undefined;
  readonly now: OpenCall | undefined;
}

const ticksOf = ({ effects }: Pick<Step, 'effects'>, timer: string): number | undefined =>
  effects.flatMap((one) => (one.kind === 'setTimer' && one.timer === timer ? [one.ticks] : []))[0];

const canPay = ({ step, policy, old }: CallStep): boolean =>
  (step.before.budgets.get(old?.dest ?? '') ?? 0) >= policy.retryCost;

/** The time that a callee could still get. Late timers may have used it up. */
const spareTicks = ({ step, policy, old }: CallStep): number =>
  (old?.deadline ?? 0) - timeOf(step.world, step.node).monotonic - policy.wayTicks;

/** The failure of an awaited attempt in this step, or of the last attempt during a backoff. */
function failureIn({ step, old }: CallStep): Failure | undefined {
  if (old === undefined) return undefined;
  if (isTimer(step, 'wait ')) return old.awaited.length > 0 ? { type: 'unknown' } : undefined;
  const response = received(step, 'Response');
  if (response === undefined || response.result.type === 'done') return undefined;
  const current = old.awaited.length > 0 ? old.awaited : old.attempts.slice(-1);
  return current.some(({ number }) => number === response.number) ? response.result : undefined;
}

function admitsWhatItCan({ step, setup, policy, now }: CallStep): boolean | string {
  const request = received(step, 'Request');
  if (request === undefined) return true;
  const hasRoom = setup.servers.includes(request.to) && step.before.calls.size < setup.callsMax;
  if (now !== undefined) return hasRoom || 'it is admitted';
  return !hasRoom || request.left < policy.wayTicks + setup.workTicks || 'it is refused';
}

function attemptsAreFaithful({
  step,
  setup: { hedging },
  policy,
  key,
  old,
  now,
}: CallStep): boolean | string {
  const [request] = sent(step, 'Request');
  const call = old ?? received(step, 'Request');
  if (request === undefined || call === undefined) return true;
  if ((['to', 'body', 'again'] as const).some((field) => request[field] !== call[field]))
    return 'the attempt differs from the call';
  if (isTimer(step, 'hedge ') || received(step, 'Response')) return true;
  const timeout = ticksOf(step, `wait ${key}`) ?? Infinity;
  if (timeout > policy.tryTicks || request.left + policy.wayTicks > timeout)
    return `the timeout is ${timeout} ticks, and the callee gets ${request.left}`;
  const hasReplica = hedging?.replicaGroups.some((group) => group.includes(request.dest));
  const rest = call.again && hasReplica ? request.left - (hedging?.delayTicks ?? 0) : 0;
  if (now?.plannedHedge === undefined) return rest <= 0 || 'no hedge is planned';
  return now.plannedHedge.left <= rest || 'the hedge may outlast the timeout';
}

function retriesWhatItCan(context: CallStep): boolean | string {
  const { step, policy, key, old, now } = context;
  const failure = failureIn(context);
  if (old === undefined) return true;
  if (failure === undefined) {
    const isDue = step.event.type === 'timer' && canPay(context);
    if (!isDue || sent(step, 'Request').length > 0) return true;
    return spareTicks(context) <= (now ? old.left : 0) || 'a retry or hedge is left out';
  }
  const isHedged =
    old.awaited.length > 1 ||
    (old.plannedHedge && canPay(context) && spareTicks(context) > old.left);
  if (isHedged && received(step, 'Response'))
    return now?.awaited.length === 1 || 'the hedge or its attempt is abandoned';
  const least = failure.type === 'refused' ? failure.after : 0;
  const most =
    least + Math.min(policy.pauseTicksMax, policy.pauseTicks * 2 ** (old.attempts.length - 1));
  const isAllowed = (old.again || failure.type === 'refused') && canPay(context);
  if (now === undefined)
    return (
      !isAllowed ||
      Math.min(old.left - policy.wayTicks, spareTicks(context)) <= most ||
      'a retry is possible'
    );
  const ticks = ticksOf(step, `wait ${key}`);
  if (ticks === undefined) return old.awaited.length === 0 || 'there is no backoff';
  return (ticks >= least && ticks <= most) || `the backoff is ${ticks}, not ${least} to ${most}`;
}

function respondsAccurately(context: CallStep): boolean | string {
  const { step, old, now } = context;
  if (old === undefined) return true;
  if (received(step, 'Cancel')) return now === undefined || 'a cancelled call continues';
  const response = received(step, 'Response');
  const result = sent(step, 'Response')[0]?.result.type;
  if (response?.result.type === 'done') return result === 'done' || 'a success is discarded';
  const failure = failureIn(context);
  if (response && !failure) return sameData(old, now) || 'a superseded failure has an effect';
  const isAmbiguous = old.isAmbiguous || failure?.type === 'unknown';
  return now ? now.isAmbiguous === isAmbiguous : result === (isAmbiguous ? 'unknown' : 'refused');
}

function cancelsAbandoned({ step, old, now }: CallStep): boolean {
  const known = [received(step, 'Response'), ...sent(step, 'Cancel'), ...(now?.awaited ?? [])];
  return (old?.awaited ?? []).every(({ number }) => known.some((one) => one?.number === number));
}

function queuesWhatItCan(
  step: NodeStep<Server>,
  { queueMax, workTicks }: Setting,
): boolean | string {
  const from = step.before.queue;
  const to = step.after.queue;
  const request = received(step, 'Request');
  const cancel = received(step, 'Cancel');
  const responses = sent(step, 'Response');
  const kept = from.filter(({ key }) => !cancel || key !== keyOf(cancel));
  if (cancel && responses.length === 0) return sameData(to, kept);
  if (to.length > queueMax) return 'the queue is too long';
  if (kept.length + (request ? 1 : 0) !== to.length + responses.length)
    return 'a call gets no response';
  if (
    responses.some(
      ({ result }) => result.type === 'refused' && result.after < to.length * workTicks,
    )
  )
    return 'Retry-After is shorter than the queue';
  const fits = from.length < queueMax && (request?.left ?? 0) >= (from.length + 1) * workTicks;
  return !fits || responses.length === 0 || 'a call that fits is refused';
}

export function stepPropertiesOf(setup: Setting): readonly StepProperty[] {
  const ofFronts = (name: string, holds: (step: CallStep) => boolean | string): StepProperty =>
    stepProperty<FrontState>(
      name,
      ({ node }) => policyAt(setup, node) !== undefined,
      (step) => {
        const key = keyIn(step.event, step.before);
        const policy = policyAt(setup, step.node) as Policy;
        const old = step.before.calls.get(key);
        const now = step.after.calls.get(key);
        return holds({ step, setup, policy, key, old, now });
      },
    );
  const delay = setup.hedging?.delayTicks ?? 0;
  return [
    ofFronts('a front admits a call if it has room and time', admitsWhatItCan),
    ofFronts('an attempt and its hedge copy the call, and end in time', attemptsAreFaithful),
    ofFronts('a possible retry is sent, after Retry-After and a backoff', retriesWhatItCan),
    ofFronts('a call ends with an accurate response, or is cancelled', respondsAccurately),
    ofFronts('abandoned attempts are cancelled', cancelsAbandoned),
    stepProperty<Server>(
      'a server queues what fits, and answers each call that is not cancelled',
      ({ node }) => setup.servers.includes(node),
      (step) => queuesWhatItCan(step, setup),
    ),
    stepProperty(
      'a client cancels its call at the deadline',
      (step) => isTimer(step, 'timeout'),
      (step) => sent(step, 'Cancel').length > 0,
    ),
    timerBounds({ hedge: [delay, delay], work: [setup.workTicks, Infinity] }),
    durableBeforeSent(),
  ];
}
