/** Scenarios of the options: their defaults, their validation, and the clock that `secondTicks` needs. */
import { type Scenario, scenario } from 'lockstep/model';
import { http } from '../../impl/http/http.ts';
import { type HttpOptions, settingsOf } from '../../impl/http/options.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { clients, documented, server } from './scope.ts';

const required: HttpOptions = { clients, server, workMax: 1 };
const counts = ['workMax', 'timeoutTicks', 'workTicks', 'limitTicks', 'idleTicks'];

const clockOf = (options: HttpOptions): string => (http(options).readsClock ? 'clock' : 'no clock');

export const optionScenarios: readonly Scenario[] = [
  documentedDefaults(settingsOf(required), documented),
  refusedOptions<Partial<HttpOptions>>(
    (options) => http({ ...required, ...options }),
    [
      ...counts.flatMap((name) => [0, 1.5].map((value) => [{ [name]: value }, name] as const)),
      [{ secondTicks: 0 }, 'secondTicks'],
    ],
    [...counts.map((name) => ({ [name]: 1 })), { secondTicks: 0.5 }],
  ),
  scenario('the protocol reads the clock only if it sends dates')
    .from('the documentation of the options')
    .expect(() => clockOf(required), 'no clock')
    .expect(() => clockOf({ ...required, secondTicks: 1 }), 'clock'),
];
