/** Scenarios of the API gateway. A result `users v1, no orders` is a response with one part of version 1. */
import {
  arrive,
  crash,
  type Moves,
  reboot,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import { replayed } from './cluster.ts';
import { credentialScenarios } from './credential-scenarios.ts';
import { instanceScenarios } from './instance-scenarios.ts';
import { limitScenarios } from './limit-scenarios.ts';
import {
  all,
  begins,
  calls,
  elapse,
  front,
  logsIn,
  me,
  results,
  spends,
  start,
  whole,
} from './moves.ts';
import { forgeriesOf } from './symbolic.ts';
import { bearer, deploy, rotateKey, target } from './workload.ts';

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
  scenario('tokens of the old and the new key are accepted during a rotation')
    .from('OpenID Connect Core 1.0, section 10.1.1')
    .play(start, logsIn('signed'), rotateKey, logsIn('signed'), calls('alice', 2))
    .play(elapse(replayed.tokenTicks - 1), calls('alice', 1), elapse(1), calls('alice', 1))
    .expect(results, 'tokens; tokens', whole, whole, '401 the token has expired'),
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
  scenario('a service replies to two rounds, and its first part stays')
    .from('Composition.tla: ReceivePart')
    .play(start, logsIn('signed'), begins('alice', 1, me), arrive('Request', 'Forward'))
    .play(deploy('users1', 2), deploy('users2', 2), round, withoutOrders, round, withoutOrders)
    .expect(results, 'tokens', 'users v1, no orders'),
  ...credentialScenarios,
  ...limitScenarios,
  ...instanceScenarios,
];
