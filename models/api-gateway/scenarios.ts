/**
 * Scenarios of the API gateway. A result `users v1, no orders` is a response with one part of
 * version 1.
 */
import {
  arrive,
  call,
  crash,
  type Event,
  type FinishedRun,
  type Move,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Operation, Result, Tokens } from '../../impl/api-gateway/message.ts';
import { replayed } from './cluster.ts';
import { forgeriesOf } from './symbolic.ts';
import { bearer, deploy, login, target, tokensOf } from './workload.ts';

type Script = readonly (Event | Move)[];

function describe(result: Result): string {
  if (result.type === 'error') return `${result.status} ${result.reason}`;
  if (result.type !== 'composed') return result.type;
  const parts = result.parts.map(({ service, version }) => `${service} v${version}`);
  return [
    ...parts,
    ...result.missing.map((service) => `no ${service}`),
    ...(result.mixed ? ['mixed'] : []),
  ].join(', ');
}

function results({ world }: FinishedRun): string {
  return world.history
    .map(({ outcome }) =>
      outcome?.type === 'ok' ? describe(outcome.output as Result) : outcome?.reason,
    )
    .join('; ');
}

const front = ['alice', 'bob', 'auth', 'g1', 'g2', 'users1', 'users2'];
const all = work(...front, 'orders1', 'orders2');
const start: Script = [{ type: 'startClock', delay: 2 }, all];
const elapse = (ticks: number): Event => ({ type: 'elapse', ticks });
const logsIn = (kind: 'signed' | 'opaque'): Script => [call('alice', login('ann', kind)), all];

/** The client begins an operation with the tokens of the run's grant with this number, from 1. */
const begins =
  (client: string, grant: number, operation: (tokens: Tokens) => Operation): Move =>
  (world) => [call(client, operation(tokensOf(world.history)[grant - 1] as Tokens))];

const me = ({ accessToken }: Tokens): Operation => bearer(accessToken);
const calls = (client: string, grant: number): Script => [begins(client, grant, me), all];
const spends = (client: string, grant: number, type: 'refresh' | 'revoke'): Script => [
  begins(client, grant, ({ refreshToken: token }) => ({ type, token })),
  all,
];

const whole = 'users v1, orders v1';

const round: Moves = [
  elapse(replayed.tryTicks),
  (world) => [timer('g1', `${world.history.length} alice`)],
];
const withoutOrders = work(...front);

export const scenarios: readonly Scenario[] = [
  scenario('a revoked opaque token is refused at once, and a signed one when the view is too old')
    .from('RFC 7009, section 3')
    .play(
      start,
      logsIn('opaque'),
      logsIn('signed'),
      spends('alice', 1, 'revoke'),
      spends('alice', 2, 'revoke'),
    )
    .play(calls('alice', 1), calls('alice', 2), elapse(replayed.lagTicks), calls('alice', 2))
    .play(reboot('g1'), calls('alice', 2))
    .expect(
      results,
      'tokens; tokens; revoked; revoked',
      '401 the token is not valid',
      whole,
      '401 the session is revoked',
      '401 the session is revoked',
    ),
  scenario('a stolen refresh token works until its owner uses it too')
    .from('RFC 9700, section 4.14.2')
    .play(start, logsIn('opaque'), spends('bob', 1, 'refresh'), calls('bob', 2))
    .play(spends('alice', 1, 'refresh'), calls('bob', 2), spends('bob', 2, 'refresh'))
    .expect(
      results,
      'tokens; tokens',
      whole,
      '401 the token was used before',
      '401 the token is not valid',
      '401 the token is not valid',
    ),
  scenario('a token whose HMAC key is the public key is refused')
    .from('CVE-2015-9235')
    .play(
      start,
      logsIn('signed'),
      begins('bob', 1, ({ accessToken }) => bearer(forgeriesOf(replayed, accessToken).HS256)),
      all,
    )
    .expect(results, 'tokens', '401 the token is not valid'),
  scenario('a response says that it is mixed or partial, and a POST is not retried')
    .from('Vitillo, Understanding Distributed Systems, section 21.2')
    .play(start, logsIn('signed'), deploy('orders1', 2), deploy('orders2', 2), calls('alice', 1))
    .play(
      crash('orders1'),
      crash('orders2'),
      begins('alice', 1, me),
      withoutOrders,
      round,
      round,
      withoutOrders,
    )
    .play(begins('alice', 1, ({ accessToken }) => bearer(accessToken, target('POST /orders'))))
    .play(withoutOrders, round, arrive('Response alice'))
    .expect(
      results,
      'tokens',
      'users v1, orders v2, mixed',
      'users v1, no orders',
      '504 orders did not reply',
    ),
  scenario('a user logs in, and one call is composed from two services')
    .from('Vitillo, Understanding Distributed Systems, section 21.2')
    .play(start, logsIn('signed'), calls('alice', 1))
    .expect(results, 'tokens', whole),
];
