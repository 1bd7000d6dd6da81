/** Scenarios for the options of a cluster. */
import { type Scenario, scenario } from 'lockstep/model';
import { type NewSqlOptions, settingsOf } from '../../impl/newsql/options.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { threeShards } from './dialogue.ts';
import { shardsOf } from './layout.ts';

const settingsWith = (options: Partial<NewSqlOptions>) =>
  settingsOf({ ...threeShards, ...options });
const unordered = 'in the order of their keys';

export const optionScenarios: readonly Scenario[] = [
  documentedDefaults(settingsWith({}), {
    attemptsMax: 20,
    retryTicks: 30,
    resendTicks: 20,
    timeoutTicks: 200,
    versionsMax: 16,
    workBytesMax: 256 * 1024,
    rowsBytesMax: 4 * 1024 * 1024,
  }),
  refusedOptions(
    settingsWith,
    [
      [{ attemptsMax: 0 }, 'attemptsMax must be a whole number'],
      [{ retryTicks: 1.5 }, 'retryTicks must be a whole number'],
      [{ shards: [] }, unordered],
      [{ shards: threeShards.shards.slice(1) }, unordered],
      [{ shards: shardsOf([''], [1, 1]) }, unordered],
      [{ shards: shardsOf(['t', 'm'], [1, 1, 1]) }, unordered],
      [{ clients: ['a1'] }, 'the same name'],
      [{ clients: ['t1'] }, 'the same name'],
    ],
    [{ attemptsMax: 1, shards: shardsOf([], [1]) }],
  ),
  scenario("a transaction's work must fit into Raft's log")
    .from('the documentation of `workBytesMax`')
    .check(() => {
      const { workBytesMax } = settingsWith({ raft: { segmentFrames: 12, frameBytes: 512 } });
      return workBytesMax < 12 * 512 ? undefined : `${workBytesMax} bytes exceed a segment`;
    }),
];
