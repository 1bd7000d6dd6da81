/**
 * What a front must do. The specifications only say what it may do, and they omit payloads, jitter and every front but the last.
 */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import { timerParts } from '../../impl/lib/timer-name.ts';
import { type FrontState, frontProgram, type OpenCall } from '../../impl/retry-budget/front.ts';
import type { Message, Result } from '../../impl/retry-budget/message.ts';
import type { Failure, Policy } from '../../impl/retry-budget/policy.ts';
import { cached } from '../lib/cached.ts';
import { expectedTimers } from '../lib/expected-timers.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { policyAt, setupOf } from './scopes.ts';

const { received, sent } = messageReaders<Message>();

type Step = NodeStep<FrontState>;

/** A step of a front, with the call that it concerns before and after. */
interface CallStep {
  readonly step: Step;
  readonly policy: Policy;
  readonly key: string;
  readonly old: OpenCall | undefined;
  readonly now: OpenCall | undefined;
}

const atFront = ({ world, node }: NodeStep): boolean =>
  policyAt(setupOf(world), node) !== undefined;

function keyIn({ event, before }: Step): string {
  if (event.type === 'timer') return timerParts(event.timer)[1];
  const { type, number, source } = (event as { message?: unknown }).message as Message;
  if (type !== 'Response') return `${number} ${source}`;
  const calls = [...before.calls.values()];
  return calls.find(({ attempts }) => attempts.some((one) => one.number === number))?.key ?? '';
}

const callStepOf = cached((step: Step): CallStep => {
  const [key, policy] = [keyIn(step), policyAt(setupOf(step.world), step.node) as Policy];
  return { step, policy, key, old: step.before.calls.get(key), now: step.after.calls.get(key) };
});

function callProperty(
  name: string,
  appliesTo: (step: Step) => boolean,
  holds: (step: CallStep) => boolean | string,
): StepProperty {
  return stepProperty<FrontState>(
    name,
    (step) => atFront(step) && appliesTo(step),
    (step) => holds(callStepOf(step)),
  );
}

const ticksOf = ({ effects }: Pick<Step, 'effects'>, timer: string): number | undefined =>
  effects.flatMap((one) => (one.kind === 'setTimer' && one.timer === timer ? [one.ticks] : []))[0];

const canPay = ({ step, policy, old }: CallStep): boolean =>
  (step.before.budgets.get(old?.dest ?? '') ?? 0) >= policy.retryCost;

/** The failure of an awaited attempt in this step, or of the last attempt during a backoff. */
function failureIn({ step, old }: CallStep): Failure | undefined {
  if (old === undefined) return undefined;
  if (isTimer(step, 'wait ')) return old.awaited.length > 0 ? { type: 'unknown' } : undefined;
  const response = received(step, 'Response');
  if (response === undefined || response.result.type === 'done') return undefined;
  const current = old.awaited.length > 0 ? old.awaited : old.attempts.slice(-1);
  return current.some(({ number }) => number === response.number) ? response.result : undefined;
}

function admitsWhatItCan({ step, policy, now }: CallStep): boolean | string {
  const { to = '', left = 0 } = received(step, 'Request') ?? {};
  const { servers, callsMax } = setupOf(step.world);
  const hasRoom = step.before.calls.size < callsMax;
  const isFeasible = servers.includes(to) && hasRoom && left > policy.wayTicks;
  return isFeasible === (now !== undefined) || (isFeasible ? 'it is refused' : 'it is admitted');
}

function attemptsAreFaithful({ step, policy, key, old, now }: CallStep): boolean | string {
  const [request, ...more] = sent(step, 'Request');
  const call = old ?? received(step, 'Request');
  if (!request || !call || !now || more.length > 0) return 'there is no single attempt of a call';
  if ((['to', 'body', 'again'] as const).some((field) => request[field] !== call[field]))
    return 'the attempt differs from the call';
  if (request.number <= step.before.number) return 'the number of an attempt is reused';
  if (now.attempts.at(-1)?.number !== request.number)
    return 'the attempt is not listed as the last';
  if (isTimer(step, 'hedge '))
    return sameData({ dest: request.dest, left: request.left }, old?.plannedHedge);
  const { fronts, hedging } = setupOf(step.world);
  const next = fronts[fronts.findIndex(({ node }) => node === step.node) + 1]?.node;
  const timeout = Math.min(policy.tryTicks, call.left);
  const deadline = timeout - policy.wayTicks;
  const wanted = [next ?? call.to, timeout, deadline, call.left - timeout];
  const found = [request.dest, ticksOf(step, `wait ${key}`), request.left, now.left];
  if (!sameData(found, wanted))
    return `callee, timeout, deadline and rest: ${found}, not ${wanted}`;
  const hasReplica = hedging?.replicaGroups.some((group) => group.includes(request.dest));
  const hedgeTicks = call.again && hasReplica ? deadline - (hedging?.delayTicks ?? 0) : 0;
  const planned = now.plannedHedge?.left;
  return planned === (hedgeTicks > 0 ? hedgeTicks : undefined) || `a hedge gets ${planned} ticks`;
}

function backsOff(context: CallStep): boolean | string {
  const { step, policy, key, old, now } = context;
  const failure = failureIn(context);
  if (failure === undefined || old === undefined) return true;
  const number = received(step, 'Response')?.number;
  const others = old.awaited.filter((one) => number !== undefined && one.number !== number);
  if (others.length > 0) return sameData(now?.awaited, others) || 'the other attempt is abandoned';
  const least = failure.type === 'refused' ? failure.after : 0;
  const doubled = policy.pauseTicks * 2 ** (old.attempts.length - 1);
  const range = Math.max(1, Math.min(policy.pauseTicksMax, doubled));
  const isAllowed = (old.again || failure.type === 'refused') && canPay(context);
  const isDue = isAllowed && old.left - (least + range - 1) > policy.wayTicks;
  if (now === undefined) return !isDue || 'the call ends, although a retry is possible';
  const ticks = ticksOf(step, `wait ${key}`) ?? -1;
  if (!isAllowed || now.left <= policy.wayTicks) return 'it waits for an impossible retry';
  if (ticks < least || ticks >= least + range)
    return `the backoff is ${ticks} ticks, not ${least} to ${least + range - 1}`;
  if (now.left !== old.left - ticks) return 'the backoff is not subtracted from the deadline';
  return !isDue || range < 2 || hasFullJitter(context, least + Math.floor(range / 2));
}

/** Repeats the step with other seeds, until backoffs from both halves of the range have occurred. */
function hasFullJitter({ step, policy, key }: CallStep, middle: number): true | string {
  const { before, event, world } = step;
  const halves = new Set<boolean>();
  for (let seed = 0; seed < 80 && halves.size < 2; seed++) {
    const program = frontProgram({ ...setupOf(world), policy, next: undefined, seed });
    const other =
      event.type === 'timer'
        ? program.timeout?.(before, event.timer)
        : program.receive(before, received(step, 'Response') as Message);
    halves.add((ticksOf(other ?? { effects: [] }, `wait ${key}`) ?? 0) >= middle);
  }
  return halves.size === 2 || 'the jitter covers only half of the range of the backoff';
}

function respondsOnce(context: CallStep): boolean | string {
  const { step, key, old, now } = context;
  const response = received(step, 'Response');
  const failure = failureIn(context);
  const isAmbiguous = old?.isAmbiguous === true || failure?.type === 'unknown';
  const found = sent(step, 'Response').map((one) => [`${one.number} ${one.dest}`, one.result]);
  const responds = (result: unknown) =>
    (now === undefined && sameData(found, [[key, result]])) ||
    `the call must end with ${JSON.stringify(result)}`;
  if (old !== undefined && response?.result.type === 'done') {
    const isHedge = response.source !== old.dest;
    return responds(isHedge ? { ...response.result, replica: response.source } : response.result);
  }
  if (received(step, 'Cancel')) return now === undefined && found.length === 0;
  if (now !== undefined) return found.length === 0 && now.isAmbiguous === isAmbiguous;
  if (old === undefined && !received(step, 'Request')) return found.length === 0;
  if (response !== undefined && failure === undefined) return 'a stale failure ends the call';
  return responds(isAmbiguous ? { type: 'unknown' } : (failure ?? { type: 'refused', after: 0 }));
}

function cancelsAbandoned({ step, old, now }: CallStep): boolean | string {
  const responder = received(step, 'Response')?.number;
  const cancels = sent(step, 'Cancel');
  const isAwaited = (number: number) => now?.awaited.some((one) => one.number === number);
  const orphan = old?.awaited.find(
    ({ number, dest }) =>
      number !== responder &&
      !isAwaited(number) &&
      !cancels.some((one) => one.number === number && one.dest === dest),
  );
  if (orphan !== undefined) return `attempt ${orphan.number} is abandoned without a Cancel`;
  const live = [...(old?.awaited ?? []), ...(old?.attempts.slice(-1) ?? [])];
  const isLive = (number: number) => live.some((one) => one.number === number);
  return cancels.every(
    ({ number }) => number !== responder && isLive(number) && !isAwaited(number),
  );
}

/** Late responses are rare in histories, so this tries them for every attempt that has been superseded. */
function handlesLateResponses({ step, policy, key, now }: CallStep): boolean | string {
  const { node: dest, after, world } = step;
  const program = frontProgram({ ...setupOf(world), policy, next: undefined });
  for (const { number, dest: source } of now?.attempts.slice(0, -1) ?? []) {
    if (now?.awaited.some((one) => one.number === number)) continue;
    const stepFor = (result: Result) =>
      program.receive(after, { type: 'Response', source, dest, number, result });
    if (stepFor({ type: 'refused', after: 0 }) !== undefined)
      return `a late refusal of attempt ${number} would not be ignored`;
    if (stepFor({ type: 'done', receipt: 1 })?.state.calls.has(key) !== false)
      return `a late success of attempt ${number} would not end the call`;
  }
  return true;
}

const always = (): boolean => true;

export const frontProperties: readonly StepProperty[] = [
  callProperty(
    'a front admits a call exactly if it knows the server, and has room and time',
    (step) => received(step, 'Request') !== undefined,
    admitsWhatItCan,
  ),
  callProperty(
    'an attempt copies its call, with a shorter deadline, and has a hedge if one is possible',
    (step) => sent(step, 'Request').length > 0,
    attemptsAreFaithful,
  ),
  callProperty(
    'a failure leads to an exponential backoff with full jitter, if a retry is possible',
    (step) => isTimer(step, 'wait ') || received(step, 'Response') !== undefined,
    backsOff,
  ),
  callProperty(
    'a retry or hedge that is due is sent exactly if the budget pays for it',
    ({ event }) => event.type === 'timer',
    (context) =>
      failureIn(context) !== undefined ||
      canPay(context) === sent(context.step, 'Request').length > 0,
  ),
  callProperty(
    'a call ends with one accurate response, unless it is cancelled',
    always,
    respondsOnce,
  ),
  callProperty(
    'a superseded attempt can still succeed, but its failure is ignored',
    (step) => (callStepOf(step).now?.attempts.length ?? 0) > 1,
    handlesLateResponses,
  ),
  callProperty('exactly the abandoned attempts are cancelled', always, cancelsAbandoned),
  expectedTimers<FrontState>(
    'a front has one timeout or backoff for each call, and a timer for each planned hedge',
    atFront,
    ({ calls }, { world }) =>
      [...calls.values()].flatMap(({ key, plannedHedge }) => [
        [`wait ${key}`, undefined] as const,
        ...(plannedHedge ? [[`hedge ${key}`, setupOf(world).hedging?.delayTicks] as const] : []),
      ]),
    // Only a backoff may replace a running timer.
    (timer, { after }) => after.calls.get(timerParts(timer)[1])?.awaited.length === 0,
  ),
];
