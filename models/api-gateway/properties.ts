/**
 * What clients can check in their histories without a clock, and the steps that the specifications
 * do not see.
 */
import {
  type Condition,
  notBefore,
  type RecordedOperation,
  type StepProperty,
  stepProperty,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/api-gateway/client.ts';
import type { Gateway } from '../../impl/api-gateway/gateway.ts';
import type { Message, Operation, Result, TokenKind } from '../../impl/api-gateway/message.ts';
import type { Settings } from '../../impl/api-gateway/options.ts';
import { observing } from '../lib/observing.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { admission } from './admission.ts';
import { settingsIn } from './cluster.ts';

const { sent } = messageReaders<Message>();

interface Family {
  readonly user: string;
  readonly kind: TokenKind;
  /** When the first revocation returned. */
  revoked: number;
}

/** What the operations so far have revealed about tokens. */
interface Tokens {
  readonly access: Map<string, Family>;
  readonly refresh: Map<string, Family>;
  /** The refresh tokens that have been redeemed. */
  readonly used: Set<string>;
}

type UserOperation = Exclude<Operation, { readonly type: 'keys' }>;

/**
 * Operations are taken in the order of their returns. A token is used only after the operation that
 * issued it has returned.
 */
function firstViolation(history: readonly RecordedOperation[]) {
  const tokens: Tokens = { access: new Map(), refresh: new Map(), used: new Set() };
  const done = history.filter(({ outcome }) => outcome?.type === 'ok');
  for (const entry of done.sort((one, other) => (one.return ?? 0) - (other.return ?? 0))) {
    const operation = entry.operation as Operation;
    const result = (entry.outcome as { readonly output: Result }).output;
    if (result.type === 'error' || operation.type === 'keys') continue;
    const broken = checkSuccess(entry, operation, result, tokens);
    if (broken !== undefined)
      return { broken, words: `${entry.process}: ${JSON.stringify({ operation, result })}` };
  }
  return undefined;
}

/** Adds a successful operation to `tokens`, and returns the property that it violates, if any. */
function checkSuccess(
  entry: RecordedOperation,
  operation: UserOperation,
  result: Result,
  tokens: Tokens,
): string | undefined {
  const family = familyOf(operation, tokens);
  if (family === undefined) return 'NoForge';
  const mustSeeRevocation = operation.type === 'refresh' || family.kind === 'opaque';
  if (operation.type === 'revoke') family.revoked = Math.min(family.revoked, entry.return ?? 0);
  else if (family.revoked < entry.invoke && mustSeeRevocation) return 'RevokedAtOnce';
  if (operation.type === 'refresh') {
    if (tokens.used.has(operation.token)) return 'RefreshOnce';
    tokens.used.add(operation.token);
  }
  if (result.type === 'tokens') {
    tokens.access.set(result.accessToken, family);
    tokens.refresh.set(result.refreshToken, family);
  }
  if (operation.type !== 'call') return undefined;
  const echo = `${family.user}: ${operation.method} ${operation.path} ${operation.body}`.trimEnd();
  const isOwnEcho = result.type === 'composed' && result.parts.every(({ body }) => body === echo);
  return isOwnEcho ? undefined : 'TenantIsolation';
}

/** The login from which an operation's credential descends. Undefined for a forged token. */
function familyOf(operation: UserOperation, tokens: Tokens): Family | undefined {
  const revoked = Number.POSITIVE_INFINITY;
  if (operation.type === 'login') return { ...operation, revoked };
  if (operation.type !== 'call') return tokens.refresh.get(operation.token);
  const { credential } = operation;
  if (credential?.type === 'bearer') return tokens.access.get(credential.token);
  return { user: credential?.user ?? '', kind: 'signed', revoked };
}

/**
 * Only issued tokens work, a refresh token works once, and every part is for the caller's own user
 * and request. After a revocation, no refresh token works, and no opaque access token.
 */
export const authorized: Condition = {
  name: 'token authorization with refresh rotation and revocation',
  judge({ world }) {
    const found = firstViolation(world.history);
    return found ? { verdict: 'violation', ...found } : { verdict: 'ok' };
  },
};

/** The other instances of the same service. */
const peersOf = ({ services }: Settings, instance: string): readonly string[] =>
  [...services.values()].find((all) => all.includes(instance))?.filter((one) => one !== instance) ??
  [];

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Gateway>(
    'a retry goes to another instance, if there is one',
    (step) => step.event.type === 'timer' && sent(step, 'Forward').length > 0,
    (step) =>
      sent(step, 'Forward').every(({ call, dest }) =>
        [...(step.before.open.get(call)?.pending ?? [])].every(
          ([service, last]) =>
            dest !== last || settingsIn(step.world).services.get(service)?.length === 1,
        ),
      ),
  ),
  stepProperty<Client>(
    'a call that times out has an unknown outcome',
    (step) => step.event.type === 'timer' && outcomeIn(step) !== undefined,
    (step) => outcomeIn(step)?.type === 'info',
  ),
];

/** Of three instances, one misses this many requests by chance less than once in 10^10 times. */
const skippedMax = 60;

function spread(settings: Settings): TimedProperty {
  return observing('every instance gets requests', () => {
    const skipped = new Map<string, number>();
    return (step) => {
      const forwards = sent(step, 'Forward');
      for (const { dest } of forwards) {
        skipped.set(dest, 0);
        for (const peer of peersOf(settings, dest)) skipped.set(peer, (skipped.get(peer) ?? 0) + 1);
      }
      if (forwards.length === 0) return undefined;
      return (
        [...skipped.values()].every((count) => count <= skippedMax) || `skipped: ${[...skipped]}`
      );
    };
  });
}

/** `skew`: how far a clock may be from the true time. */
export function timedOf(settings: Settings, skew: number): readonly TimedProperty[] {
  const asks = (step: TimedStep): readonly string[] =>
    sent(step, 'Forward', 'FetchView', 'Introspect').flatMap(({ call }) => call || []);
  return [
    admission(settings, skew),
    spread(settings),
    notBefore('a gateway waits `tryTicks` for a reply, and a client `clientTicks`', {
      opens: (step) => (step.event.type === 'call' ? 'timeout' : asks(step)),
      forbids: ({ event }) => event.type === 'timer' && event.timer,
      ticks: (_, timer) => (timer === 'timeout' ? settings.clientTicks : settings.tryTicks),
    }),
    within<Gateway>('a gateway retries or responds within `tryTicks`', {
      appliesTo: (_, node) => settings.gateways.includes(node),
      pending: ({ waiting, open }) => [...waiting.keys(), ...open.keys()],
      closes: asks,
      ticks: settings.tryTicks,
    }),
  ];
}
