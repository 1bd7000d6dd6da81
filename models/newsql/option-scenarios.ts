/** Scenarios that call the implementation directly: the options, a client's results, and what a shard remembers. */
import { type Scenario, scenario } from 'lockstep/model';
import { type NewSqlOptions, settingsOf } from '../../impl/newsql/options.ts';
import { evaluate } from '../../impl/newsql/plan.ts';
import { prepare, resolve, shardMachine } from '../../impl/newsql/shard-state.ts';
import { documentedDefaults } from '../lib/documented-defaults.ts';
import { refusedOptions } from '../lib/refused-options.ts';
import { read, write } from '../lib/transactions/moves.ts';
import { threeShards } from './dialogue.ts';
import { shardsOf } from './layout.ts';
import { alice, workOf } from './server-actions.ts';

const settingsWith = (options: Partial<NewSqlOptions>) =>
  settingsOf({ ...threeShards, ...options });
const unordered = 'in the order of their keys';

/** The number of commit records that shard 1 keeps after a transaction of these shards. */
function remembered(shards: readonly number[]): number | undefined {
  const options = { shard: 1, versionsMax: 1 };
  const prepared = prepare(shardMachine(options).initial, {
    tx: alice,
    work: workOf(alice, { shards }),
  });
  return prepared && resolve(options, prepared, { tx: alice, timestamp: 1 })?.committed.size;
}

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
  scenario('only a coordinator with other participants remembers a commit')
    .from('the documentation of `ShardState`')
    .expect(() => `${[[1, 2], [1], [0, 1]].map(remembered)}`, '1,0,0'),
  scenario('a write replaces the value that the transaction sees')
    .from('the documentation of `evaluate`')
    .expect(
      () =>
        JSON.stringify(
          evaluate({ accesses: [write('x', 'new'), read('x')] }, [['x', 'old']]).output,
        ),
      '[null,"new"]',
    ),
];
