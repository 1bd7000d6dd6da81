/** Scenarios of the options: their limits and their defaults. */
import { nodeNames, type Scenario } from 'lockstep/model';
import { type Options, settingOf } from '../../impl/dns-resolution/options.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';

const required: Options = {
  resolver: 'resolver',
  secret: 'secret',
  stubs: [],
  zones: new Map([['', 'root']]),
  ttl: 4,
  negativeTtl: 3,
  staleMax: 6,
  secondTicks: 10,
  triesMax: 2,
  capacity: 5,
};

const withZone = (servers: readonly string[]): Partial<Options> => ({
  zones: new Map([...required.zones, ['shop', servers]]),
});

export const optionScenarios: readonly Scenario[] = [
  refusedOptions<Partial<Options>>(
    (options) => settingOf({ ...required, ...options }),
    [
      [{ capacity: 0 }, 'capacity'],
      [{ queriesMax: 0 }, 'queriesMax'],
      [{ zones: new Map() }, 'the root'],
      [withZone([]), '1 to 8 servers'],
      [withZone(nodeNames('ns', 9)), '1 to 8 servers'],
      [withZone(['ns', 'root']), 'another primary'],
    ],
    [{ capacity: 1 }, withZone(nodeNames('ns', 8))],
  ),
  documentedDefaults(settingOf(required), {
    timeout: 2,
    refresh: 10,
    retry: 2,
    expire: 600,
    batchMax: 64,
    queriesMax: 32,
  }),
];
