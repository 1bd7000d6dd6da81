/** What clients can check in their histories without a clock, and the steps that the specifications do not see. */
import {
  type Condition,
  type RecordedOperation,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Client } from '../../impl/api-gateway/client.ts';
import type { Gateway } from '../../impl/api-gateway/gateway.ts';
import type { Message, Operation, Result, TokenKind } from '../../impl/api-gateway/message.ts';
import type { Instance } from '../../impl/api-gateway/service.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { settingsIn } from './cluster.ts';

const { sent, received } = messageReaders<Message>();

interface Family {
  readonly user: string;
  readonly kind: TokenKind;
  /** When the first revocation returned. */
  revoked: number;
}

/** Operations are taken in the order of their returns. A token is used only after the operation that issued it has returned. */
function firstViolation(history: readonly RecordedOperation[], atOnce: readonly TokenKind[]) {
  const [access, refresh] = [new Map<string, Family>(), new Map<string, Family>()];
  const used = new Set<string>();
  const done = history.filter(({ outcome }) => outcome?.type === 'ok');
  for (const entry of done.sort((one, other) => (one.return ?? 0) - (other.return ?? 0))) {
    const operation = entry.operation as Operation;
    const result = (entry.outcome as { readonly output: Result }).output;
    if (result.type === 'error' || operation.type === 'keys') continue;
    const violation = (broken: string) => ({
      broken,
      words: `${entry.process}: ${JSON.stringify({ operation, result })}`,
    });
    const { credential } = operation.type === 'call' ? operation : { credential: undefined };
    let family: Family | undefined;
    if (operation.type === 'login') family = { ...operation, revoked: Number.POSITIVE_INFINITY };
    else if (operation.type !== 'call') family = refresh.get(operation.token);
    else if (credential?.type === 'bearer') family = access.get(credential.token);
    else
      family = { user: credential?.user ?? '', kind: 'signed', revoked: Number.POSITIVE_INFINITY };
    if (family === undefined) return violation('NoForge');
    if (operation.type === 'revoke') family.revoked = Math.min(family.revoked, entry.return ?? 0);
    else if (
      family.revoked < entry.invoke &&
      (operation.type === 'refresh' || atOnce.includes(family.kind))
    )
      return violation('RevokedAtOnce');
    if (operation.type === 'refresh' && used.has(operation.token)) return violation('RefreshOnce');
    if (operation.type === 'refresh') used.add(operation.token);
    if (result.type === 'tokens') {
      access.set(result.accessToken, family);
      refresh.set(result.refreshToken, family);
    }
    if (operation.type !== 'call') continue;
    const echo =
      `${family.user}: ${operation.method} ${operation.path} ${operation.body}`.trimEnd();
    if (result.type !== 'composed' || result.parts.some(({ body }) => body !== echo))
      return violation('TenantIsolation');
  }
  return undefined;
}

/**
 * Only issued tokens work, a refresh token works once, and every part is for the caller's own user and request. After a
 * revocation, no refresh token works, and no access token of the kinds in `atOnce`.
 */
export function authorized(atOnce: readonly TokenKind[]): Condition {
  return {
    name: 'token authorization with refresh rotation and revocation',
    judge({ world }) {
      const found = firstViolation(world.history, atOnce);
      return found ? { verdict: 'violation', ...found } : { verdict: 'ok' };
    },
  };
}

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Gateway>(
    'a retry goes to another instance, and no request goes to the one busiest instance',
    (step) => sent(step, 'Forward').length > 0,
    (step) =>
      sent(step, 'Forward').every(({ call, dest }) => {
        const [service = '', all = []] =
          [...settingsIn(step.world).services].find(([, nodes]) => nodes.includes(dest)) ?? [];
        const last = step.before.open.get(call)?.pending.get(service);
        const loadOf = (node: string) =>
          [...step.before.open.values()].filter(({ pending }) => pending.get(service) === node)
            .length;
        const rivals = all.filter((node) => node !== dest && node !== last);
        if (step.after.open.get(call)?.pending.get(service) !== dest) return false;
        if (dest === last) return all.length === 1;
        return rivals.length === 0 || rivals.some((node) => loadOf(node) >= loadOf(dest));
      }),
  ),
  stepProperty<Gateway>(
    'a gateway holds exactly the calls that have a timer, and cancels the timer with the response',
    ({ after }) => 'waiting' in after,
    ({ before, after, effects }) => {
      const calls = ({ waiting, open }: Gateway) => [...waiting.keys(), ...open.keys()];
      const timers = new Set(calls(before));
      for (const effect of effects) {
        if (effect.kind === 'setTimer') timers.add(effect.timer);
        if (effect.kind === 'cancelTimer') timers.delete(effect.timer);
      }
      return sameData([...timers].sort(), calls(after).sort());
    },
  ),
  stepProperty<Gateway>(
    'the first part of each service is taken, from any round',
    (step) => received(step, 'Part') !== undefined,
    (step) => {
      const { call = '', part } = received(step, 'Part') ?? {};
      const after = step.after.open.get(call);
      const before = step.before.open.get(call);
      if (before?.parts.has(part?.service ?? '')) return after === before;
      if (after === undefined) return true;
      return after.parts.has(part?.service ?? '') && after.pending.size > 0;
    },
  ),
  stepProperty<Instance>(
    'an instance serves the version that was deployed',
    ({ after }) => 'version' in after,
    (step) => {
      const { event, before, after } = step;
      if (event.type === 'input') return after.version === (event.input as Instance).version;
      return sent(step, 'Part')[0]?.part.version === before.version;
    },
  ),
  stepProperty<Client>(
    'a client returns the response to its open request, and changes its gateway after a timeout',
    ({ after }) => 'gateway' in after,
    (step) => {
      const { before, after, event, world } = step;
      const hasMoved = after.gateway !== before.gateway;
      if (event.type === 'timer')
        return (
          outcomeIn(step)?.type === 'info' && hasMoved === settingsIn(world).gateways.length > 1
        );
      const response = received(step, 'Response');
      const outcome =
        response?.number === before.number ? { type: 'ok', output: response.result } : undefined;
      return !hasMoved && sameData(outcomeIn(step), outcome);
    },
  ),
];
