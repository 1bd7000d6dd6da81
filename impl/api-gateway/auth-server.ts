/**
 * The authorization server: login, refresh with rotation (RFC 9700, section 4.14), revocation (RFC
 * 7009), introspection (RFC 7662) and signing keys. A change is durable before its response is
 * sent.
 */
import { persist, send } from '../lib/effects.ts';
import type { Effect, Program, Step, Time } from '../protocol.ts';
import { invalidToken } from './authenticate.ts';
import { mintHandle, readHandle } from './handles.ts';
import { seedOf, signJwt } from './jwt.ts';
import {
  type AuthOperation,
  type Login,
  type Message,
  type MessageOf,
  type Result,
  refusal,
  type View,
} from './message.ts';
import type { Settings } from './options.ts';
import {
  advanced,
  recoverSessions,
  type Session,
  type SessionRecord,
  type Sessions,
  snapshotOf,
  withRecord,
} from './sessions.ts';

export interface RotateKey {
  readonly type: 'rotateKey';
}

/**
 * The response to an operation, and the record that must precede it. The actions get the state at
 * the present time.
 */
interface Decision {
  readonly result: Result;
  readonly record?: SessionRecord;
}

/** Lifetimes count on the wall clock. After it was set back, the server's time is ahead of it. */
type Present = Sessions & { readonly wall: number };

type AuthStep = Step<Sessions, Effect<Message, SessionRecord>>;

/** @spec GatewaySessions!Login */
export function login(
  settings: Settings,
  state: Present,
  { user, password, kind }: Login,
): Decision {
  const account = settings.accounts.get(user);
  if (!settings.cryptography.equal(account?.password ?? '', password) || account === undefined)
    return { result: refusal(401, 'the user or the password is wrong') };
  if (state.sessions.size + state.revoked.size >= settings.sessionsMax)
    return { result: refusal(503, 'too many sessions') };
  const lead = state.time - state.wall;
  const session = {
    user,
    kind,
    serial: 1,
    ends: state.time + settings.sessionTicks,
    ...(lead > 0 && { lead }),
  };
  return grant(settings, state, [state.opened + 1, session]);
}

/**
 * A refresh token works once. If it comes again, a thief has it or has its successor, so the whole
 * session is revoked.
 * @spec GatewaySessions!Refresh
 */
export function refresh(settings: Settings, state: Present, token: string): Decision {
  const handle = readHandle(settings, 'refresh', token);
  const session = handle && state.sessions.get(handle.session);
  if (handle === undefined || session === undefined) return { result: invalidToken };
  if (handle.serial !== session.serial)
    return { ...revoke(settings, state, token), result: refusal(401, 'the token was used before') };
  if (state.wall >= endOnClock(session)) return { result: invalidToken };
  return grant(settings, state, [handle.session, { ...session, serial: session.serial + 1 }]);
}

/**
 * Any refresh token of a session revokes it. A session that has ended needs a record too, or
 * setting the clock back could revive it.
 * @spec GatewaySessions!Revoke
 */
export function revoke(settings: Settings, state: Sessions, token: string): Decision {
  const id = readHandle(settings, 'refresh', token)?.session;
  if (id === undefined) return { result: invalidToken };
  return { result: { type: 'revoked' }, record: { type: 'revoked', time: state.time, id } };
}

const endOnClock = ({ ends, lead = 0 }: Session): number => ends - lead;

function grant(
  settings: Settings,
  { time, wall, key }: Present,
  [id, session]: readonly [number, Session],
): Decision {
  const { user, kind, serial, ends } = session;
  const expires = Math.min(wall + settings.tokenTicks, endOnClock(session));
  const lead = Math.min(time + settings.tokenTicks, ends) - expires;
  const handle = { session: id, serial, expires };
  const accessToken =
    kind === 'signed'
      ? signJwt(settings, key, { ...handle, user, issuedAt: wall, lead })
      : mintHandle(settings, 'opaque', handle);
  const refreshToken = mintHandle(settings, 'refresh', handle);
  return {
    result: { type: 'tokens', accessToken, refreshToken, ticks: expires - wall },
    record: { type: 'granted', time, id, session },
  };
}

/** @spec GatewaySessions!RotateKey */
export function rotateKey(settings: Settings, state: Sessions, wall: number): AuthStep {
  const record = { type: 'rotated', time: wall } as const;
  return { state: withRecord(settings, state, record), effects: [persist(record)] };
}

/** @spec GatewaySessions!PublishView */
export function publishView(settings: Settings, state: Sessions): View {
  const keys = [...state.retired.keys(), state.key].map((key) => ({
    key,
    publicKey: settings.cryptography.publicKey(seedOf(settings, key)),
  }));
  return { at: state.time, keys, revoked: [...state.revoked.keys()] };
}

/** The user of an opaque token that is valid now, or null. */
export function introspect(settings: Settings, state: Present, token: string): string | null {
  const handle = readHandle(settings, 'opaque', token);
  if (handle === undefined || state.wall >= handle.expires) return null;
  return state.sessions.get(handle.session)?.user ?? null;
}

function decide(settings: Settings, state: Present, operation: AuthOperation): Decision {
  if (operation.type === 'login') return login(settings, state, operation);
  if (operation.type === 'refresh') return refresh(settings, state, operation.token);
  if (operation.type === 'revoke') return revoke(settings, state, operation.token);
  return { result: { type: 'keys', keys: publishView(settings, state).keys } };
}

type Received = MessageOf<'Auth' | 'FetchView' | 'Introspect'>;

export function authProgram(
  settings: Settings,
): Program<Sessions, Received, SessionRecord, never, RotateKey, Effect<Message, SessionRecord>> {
  return {
    start: (_self, records) => ({ state: recoverSessions(settings, records), effects: [] }),
    receive(state, message, now: Time) {
      const present = { ...advanced(settings, state, now.wall), wall: now.wall };
      const back = { source: message.dest, dest: message.source };
      if (message.type === 'FetchView') {
        const view = publishView(settings, present);
        return { state, effects: [send({ type: 'View', ...back, call: message.call, view })] };
      }
      if (message.type === 'Introspect') {
        const user = introspect(settings, present, message.token);
        return {
          state,
          effects: [send({ type: 'Introspected', ...back, call: message.call, user })],
        };
      }
      const { result, record } = decide(settings, present, message.operation);
      const response = send({ type: 'Response', ...back, number: message.number, result });
      if (record === undefined) return { state, effects: [response] };
      return { state: withRecord(settings, state, record), effects: [persist(record), response] };
    },
    input: (state, _rotate, now: Time) => rotateKey(settings, state, now.wall),
    compacted: (_self, records) =>
      records.length === 0 ? [] : [snapshotOf(recoverSessions(settings, records))],
  };
}
