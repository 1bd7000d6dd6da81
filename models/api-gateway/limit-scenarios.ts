/** Scenarios of the limits of a gateway and of the authorization server, and of the options that set them. */
import { arrive, call, type FinishedRun, type Scenario, scenario } from 'lockstep/model';
import { apiGateway } from '../../impl/api-gateway/api-gateway.ts';
import type { Refusal } from '../../impl/api-gateway/message.ts';
import type { Settings } from '../../impl/api-gateway/options.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { replayed } from './cluster.ts';
import {
  all,
  begins,
  calls,
  elapse,
  logsIn,
  me,
  results,
  runWith,
  spends,
  start,
  whole,
} from './moves.ts';
import { signed, target } from './workload.ts';

/** The `waitTicks` of each refusal. */
const waits = ({ world }: FinishedRun): string =>
  world.history
    .flatMap(
      ({ outcome }) => (outcome?.type === 'ok' && (outcome.output as Refusal).waitTicks) || [],
    )
    .join();

const withRoute = (
  required: readonly string[],
  optional: readonly string[],
): Partial<Settings> => ({
  routes: [{ method: 'GET', path: '/me', required, optional }],
});

const tooMany = '429 too many calls';
const once = calls('alice', 1);

export const limitScenarios: readonly Scenario[] = [
  scenario('a user makes a burst of calls, and is told how long to wait for the next one')
    .from('RFC 6585, section 4')
    .play(start, logsIn('signed'), elapse(3), once, once, once, once)
    .play(elapse(replayed.refillTicks - 1), once, elapse(1), once, once)
    .expect(results, 'tokens', whole, whole, whole, tooMany, tooMany, whole, tooMany)
    .expect(waits, `${replayed.refillTicks},1,${replayed.refillTicks}`),
  scenario('a recently revoked session still counts against the limit of sessions')
    .from('the documentation of sessionsMax')
    .expect(() => {
      const revoked = [...start, ...logsIn('opaque'), ...spends('alice', 1, 'revoke')];
      return results(runWith({ sessionsMax: 2 }, revoked, logsIn('opaque'), logsIn('opaque')));
    }, 'tokens; revoked; tokens; 503 too many sessions'),
  scenario('calls that wait for a service or for the authorization server count against one limit')
    .from('the documentation of callsMax')
    .expect(
      () => {
        const options = { callsMax: 2, gateways: ['g1'], clients: ['alice', 'bob', 'carol'] };
        const withKey = signed('ben', 0, target('GET /me'));
        const three = [begins('alice', 1, me), call('bob', withKey), call('carol', withKey)];
        const admitted = [...arrive('Request', 'Request', 'Request', 'Response carol'), all];
        return results(runWith(options, start, logsIn('opaque'), three, admitted));
      },
      'tokens',
      whole,
      whole,
      '503 too many calls are in progress',
    ),
  refusedOptions<Partial<Settings>>(
    (options) => apiGateway({ ...replayed, ...options }),
    [
      [{ burst: 0 }, 'burst'],
      [{ secondTicks: 0 }, 'secondTicks'],
      [{ gateways: [] }, 'the number of gateways'],
      [withRoute(['carts'], []), 'carts, which has no instance'],
      [withRoute(['users'], ['carts']), 'carts, which has no instance'],
      [withRoute([], ['users']), 'a required service'],
      [withRoute(['users'], ['users']), 'no service twice'],
    ],
    [{ secondTicks: 0.5 }],
  ),
];
