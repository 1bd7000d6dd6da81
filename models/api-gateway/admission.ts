/**
 * Every decision of a gateway, judged by the true time and the ledger: each admission and each
 * refusal must have its reason.
 */
import type { TimedProperty, TimedStep } from 'lockstep/model';
import { callOf } from '../../impl/api-gateway/composition.ts';
import type { Gateway } from '../../impl/api-gateway/gateway.ts';
import type { ApiCall, Message, Result } from '../../impl/api-gateway/message.ts';
import type { Settings } from '../../impl/api-gateway/options.ts';
import { observing } from '../lib/observing.ts';
import { messageReaders } from '../lib/step-io.ts';
import { expectedRoute } from './cluster.ts';
import { Ledger, statusOf } from './ledger.ts';
import { symbolic } from './symbolic.ts';

const { sent, received } = messageReaders<Message>();

interface Arrival {
  readonly operation: ApiCall;
  readonly at: number;
  readonly wasRevoked: boolean;
  /** Set at admission. */
  user?: string;
}

/**
 * What is known of one gateway since its last start. A user's credit is in ticks, of which a call
 * costs `refillTicks`.
 */
interface Run {
  /** How long the last view was in transit. */
  viewDelay: number;
  readonly calls: Map<string, Arrival>;
  readonly credits: Map<string, { readonly credit: number; readonly at: number }>;
}

interface Moment {
  readonly settings: Settings;
  readonly ledger: Ledger;
  readonly run: Run;
  readonly step: TimedStep;
  /** The gateway's wall clock. */
  readonly wall: number;
}

/** The user as whom the call may be admitted, if any, and whether it may be refused. */
function rightsOf(
  moment: Moment,
  arrival: Arrival,
): { user: string | undefined; mayRefuse: boolean } {
  const { settings, ledger, run, step, wall } = moment;
  const { skew } = ledger;
  const { credential, method, path, body } = arrival.operation;
  if (credential.type === 'signature') {
    const { user, at, signature } = credential;
    const apiKey = settings.accounts.get(user)?.apiKey;
    const isValid =
      apiKey !== undefined &&
      signature === symbolic.hmac(apiKey, [at, method, path, body].join('\n')) &&
      Math.abs(wall - at) <= settings.windowTicks;
    return { user: isValid ? user : undefined, mayRefuse: !isValid };
  }
  const grant = ledger.byAccessToken.get(credential.token);
  if (grant === undefined) return { user: undefined, mayRefuse: true };
  const { user, revokedAt = Number.POSITIVE_INFINITY } = grant.family;
  const now = Math.floor(step.at);
  const boundTicks = settings.lagTicks + Math.min(2 * skew, run.viewDelay);
  const mayAdmit =
    grant.kind === 'opaque'
      ? !arrival.wasRevoked && arrival.at - skew < grant.expires
      : now - skew < grant.expires && (!arrival.wasRevoked || now < revokedAt + boundTicks);
  return {
    user: mayAdmit ? user : undefined,
    mayRefuse: revokedAt <= now || now + skew >= grant.expires,
  };
}

/** Pays for a call, and returns 0 or else the ticks that are missing. */
function pay({ settings: { burst, refillTicks }, run, step }: Moment, user: string): number {
  const at = Math.floor(step.at);
  const last = run.credits.get(user) ?? { credit: burst * refillTicks, at };
  const credit = Math.min(burst * refillTicks, last.credit + at - last.at);
  if (credit < refillTicks) return refillTicks - credit;
  run.credits.set(user, { credit: credit - refillTicks, at });
  return 0;
}

/** `result` is the refusal, or undefined for an admission. */
function judgeDecision(
  moment: Moment,
  arrival: Arrival,
  result: Result | undefined,
): true | string {
  const { settings, run, step } = moment;
  const status = result ? statusOf(result) : 'admitted';
  const must = (wanted: string) => status === wanted || `the call is ${status}, not ${wanted}`;
  const route = expectedRoute(arrival.operation.method, arrival.operation.path);
  if (typeof route === 'number') return must(`${route}`);
  const isFull = received(step, 'Request') !== undefined && run.calls.size > settings.callsMax;
  if (isFull || step.event.type === 'timer') return must('503');
  const { user, mayRefuse } = rightsOf(moment, arrival);
  if (user === undefined || (mayRefuse && status === '401')) return must('401');
  arrival.user = user;
  const wait = pay(moment, user);
  if (wait === 0) return must('admitted');
  return (
    (result?.type === 'error' && result.status === 429 && result.waitTicks === wait) ||
    `the user must wait ${wait} ticks`
  );
}

/**
 * A call may wait for the authorization server only if the table has room, and the gateway cannot
 * decide by itself.
 */
function judgeWait(
  { settings, ledger, run, step, wall }: Moment,
  { operation }: Arrival,
): true | string {
  if (run.calls.size > settings.callsMax) return 'too many calls are in progress';
  const { credential } = operation;
  const grant =
    credential.type === 'bearer' ? ledger.byAccessToken.get(credential.token) : undefined;
  const { view } = step.before as Gateway;
  const isUsable =
    ledger.skew === 0 &&
    view !== null &&
    wall < view.at + settings.lagTicks &&
    view.keys.some(({ key }) => key === grant?.key);
  return !isUsable || 'the gateway asks although its view is recent';
}

function judgeStep(moment: Moment): true | string | undefined {
  const { ledger, run, step } = moment;
  const request = received(step, 'Request');
  if (request !== undefined) {
    const { operation } = request;
    const { credential } = operation;
    const grant =
      credential.type === 'bearer' ? ledger.byAccessToken.get(credential.token) : undefined;
    const wasRevoked = grant?.family.revokedAt !== undefined;
    run.calls.set(callOf(request), { operation, at: Math.floor(step.at), wasRevoked });
  }
  const forwards = sent(step, 'Forward');
  const [response] = sent(step, 'Response');
  const reply = received(step, 'View') ?? received(step, 'Introspected');
  const id = response
    ? `${response.number} ${response.dest}`
    : (forwards[0]?.call ?? reply?.call ?? (request && callOf(request)));
  const arrival = run.calls.get(id ?? '');
  if (id === undefined || arrival === undefined)
    return step.effects.length === 0 ? undefined : 'it acts for no open call';
  if (response === undefined && forwards.length === 0) return judgeWait(moment, arrival);
  const verdict =
    arrival.user === undefined ? judgeDecision(moment, arrival, response?.result) : true;
  if (response !== undefined) run.calls.delete(id);
  const isIntact = forwards.every(
    (one) =>
      one.user === arrival.user &&
      (['method', 'path', 'body'] as const).every(
        (field) => one[field] === arrival.operation[field],
      ),
  );
  return verdict === true && !isIntact ? 'a service gets another user or request' : verdict;
}

/** `skew`: how far a clock may be from the true time. */
export function admission(settings: Settings, skew: number): TimedProperty {
  return observing('every login, refresh, admission and refusal has its reason', () => {
    const ledger = new Ledger(settings, skew);
    const offsets = new Map<string, number>();
    const sentAt = new Map<string, number>();
    const newRun = (): Run => ({ viewDelay: 0, calls: new Map(), credits: new Map() });
    const runs = new Map(settings.gateways.map((gateway) => [gateway, newRun()]));
    return (step) => {
      const { node, event, at } = step;
      if (event.type === 'jump') {
        offsets.set(node, event.offset);
        ledger.skew = Math.max(ledger.skew, Math.abs(event.offset));
      }
      for (const { call } of sent(step, 'View')) if (!sentAt.has(call)) sentAt.set(call, at);
      const wall = Math.max(0, Math.floor(at) + (offsets.get(node) ?? 0));
      const run = runs.get(node);
      if (run === undefined) return ledger.follow(step, wall);
      if (event.type === 'restart') runs.set(node, newRun());
      if (step.before === undefined || step.after === undefined) return undefined;
      const view = received(step, 'View');
      if (view !== undefined) run.viewDelay = Math.ceil(at - (sentAt.get(view.call) ?? 0));
      return judgeStep({ settings, ledger, run, step, wall });
    };
  });
}
