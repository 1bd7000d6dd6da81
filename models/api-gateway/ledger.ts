/**
 * A reference for sessions, which follows the authorization server's requests and responses and
 * shares no code with it.
 */
import type { TimedStep } from 'lockstep/model';
import type { AuthOperation, Message, Result } from '../../impl/api-gateway/message.ts';
import type { Settings } from '../../impl/api-gateway/options.ts';
import { messageReaders } from '../lib/step-io.ts';
import { grantOf, partsOf } from './symbolic.ts';

const { sent, received } = messageReaders<Message>();

interface Family {
  readonly user: string;
  /** On the server's clock. */
  readonly ends: number;
  serial: number;
  /** True times. */
  readonly openedAt: number;
  revokedAt?: number;
}

export type Grant = ReturnType<typeof grantOf> & { readonly family: Family };

export const statusOf = (result: Result): string =>
  result.type === 'error' ? `${result.status}` : result.type;

export class Ledger {
  readonly byAccessToken = new Map<string, Grant>();
  readonly #byRefreshToken = new Map<string, Grant>();
  readonly #families: Family[] = [];
  readonly #identifiers = new Set<string>();
  readonly #settings: Settings;
  /** The largest error of a clock so far, or the bound on it. */
  skew: number;

  constructor(settings: Settings, skew: number) {
    this.#settings = settings;
    this.skew = skew;
  }

  /**
   * Records a step, and judges its response if it is the authorization server's. `wall` is the
   * node's clock.
   */
  follow(step: TimedStep, wall: number): true | string | undefined {
    const operation = received(step, 'Auth')?.operation;
    if (operation === undefined) return undefined;
    const now = Math.floor(step.at);
    const allowed = this.#allowed(operation, now, wall);
    const result = sent(step, 'Response')[0]?.result;
    const isDurable = step.effects.some(({ kind }) => kind === 'persist');
    const family =
      isDurable || result ? this.#apply(operation, { now, wall }, isDurable) : undefined;
    if (result === undefined) return step.after === undefined ? undefined : 'there is no response';
    if (!allowed.includes(statusOf(result)))
      return `${operation.type} got ${statusOf(result)}, not ${allowed.join(' or ')}`;
    if (result.type === 'keys') {
      const needed = [...this.byAccessToken.values()].filter(
        ({ key, expires }) => key > 0 && now + this.skew < expires,
      );
      return (
        needed.every((grant) => result.keys.some(({ key }) => key === grant.key)) ||
        'a key is missing'
      );
    }
    if (result.type === 'revoked') return isDurable || 'the revocation is not durable';
    if (result.type !== 'tokens') return true;
    if (family === undefined) return 'the grant is not durable';
    const grant = { ...grantOf(result), family };
    this.byAccessToken.set(result.accessToken, grant);
    this.#byRefreshToken.set(result.refreshToken, grant);
    const issuedAt = grant.expires - result.ticks;
    if (issuedAt !== wall)
      return `the lifetime counts from ${issuedAt}, but the clock shows ${wall}`;
    if (grant.expires > Math.min(wall + this.#settings.tokenTicks, family.ends))
      return 'the token expires late';
    if (grant.kind === 'opaque') return true;
    const { iat, jti } = partsOf(result.accessToken).payload;
    if (this.#identifiers.has(jti)) return 'two tokens have the same jti';
    this.#identifiers.add(jti);
    return Math.round(iat * this.#settings.secondTicks) === issuedAt || 'iat is wrong';
  }

  #allowed(operation: AuthOperation, now: number, wall: number): readonly string[] {
    const { accounts, tokenTicks, sessionTicks, sessionsMax } = this.#settings;
    const slack = 2 * this.skew;
    if (operation.type === 'keys') return ['keys'];
    if (operation.type === 'login') {
      if (accounts.get(operation.user)?.password !== operation.password) return ['401'];
      const held = this.#families.filter(
        ({ openedAt, revokedAt }) =>
          now - slack <
          (revokedAt === undefined ? openedAt + sessionTicks : revokedAt + tokenTicks),
      );
      return held.length >= sessionsMax ? ['tokens', '503'] : ['tokens'];
    }
    const grant = this.#byRefreshToken.get(operation.token);
    if (grant === undefined) return ['401'];
    if (operation.type === 'revoke') return ['revoked'];
    const { serial, ends, revokedAt } = grant.family;
    if (revokedAt !== undefined || grant.serial !== serial || wall >= ends) return ['401'];
    return now + this.skew < ends ? ['tokens'] : ['tokens', '401'];
  }

  /** Returns the family that has got a new grant. */
  #apply(
    operation: AuthOperation,
    { now, wall }: Record<'now' | 'wall', number>,
    isDurable: boolean,
  ): Family | undefined {
    if (operation.type === 'login' && isDurable) {
      this.#families.push({
        user: operation.user,
        serial: 1,
        openedAt: now,
        ends: wall + this.#settings.sessionTicks,
      });
      return this.#families.at(-1);
    }
    const grant = 'token' in operation ? this.#byRefreshToken.get(operation.token) : undefined;
    if (grant === undefined) return undefined;
    const { family } = grant;
    if (operation.type === 'refresh' && grant.serial === family.serial) {
      if (!isDurable) return undefined;
      family.serial += 1;
      return family;
    }
    // A reuse goes unnoticed while the server's clock is past the end of the session.
    if (operation.type === 'revoke' || isDurable || now + this.skew < family.ends)
      family.revokedAt ??= now;
    return undefined;
  }
}
