/**
 * The soak of the schema change: servers use the table while the index is added and dropped again
 * and again.
 */

import { defineSoak, nodeNames, type SoakView } from 'lockstep/model';
import { ticks } from '../../impl/schema-evolution/message.ts';
import { schemaEvolution } from '../../impl/schema-evolution/schema-evolution.ts';
import { entriesOf, rowsOf, type Table } from '../../impl/schema-evolution/table.ts';
import { want } from './workload.ts';

interface Setting {
  readonly servers: number;
  readonly keys: number;
}

/** Pairs of keys share a piece of the table. */
const keys = ['Aa', 'BB', 'Ab', 'BC', 'constructor', 'k'];
const values = ['a', 'ab', ''];
const serversOf = ({ servers }: Setting): readonly string[] => nodeNames('s', servers);
const isDone = ({ schema: { goal, newest, older } }: Table): boolean =>
  newest === goal && older === goal;

/** A call may be refused for its version once. */
const callTicks = 2 * 2;

function indexMatchesTable({ state }: SoakView): boolean {
  const table = state<Table>('store');
  if (table === undefined) return true;
  const rows = new Set(rowsOf(table).map((row) => JSON.stringify(row)));
  const entries = entriesOf(table).flat();
  if (!entries.every((entry) => rows.has(JSON.stringify(entry)))) return false;
  const { older, newest } = table.schema;
  if (older === 'public' || newest === 'public') return entries.length === rows.size;
  return older !== 'absent' || newest !== 'absent' || entries.length === 0;
}

export const soak = defineSoak<Setting, { wasDone: boolean }>({
  draw: (fc) => fc.record({ servers: fc.constantFrom(2, 3), keys: fc.constantFrom(3, 6) }),
  memory: () => ({ wasDone: false }),
  cluster: (setting) =>
    schemaEvolution({ store: 'store', runner: 'runner', servers: serversOf(setting) }),
  load({ setting, random }) {
    const key = keys[random.below(setting.keys)];
    const value = random.pick(values);
    return random.pick([
      { type: 'put', key, value },
      { type: 'put', key, value: random.chance(0.5) ? null : value },
      { type: 'get', key },
      { type: 'find', value },
    ]);
  },
  thinkTicks: [0, 6],
  operator({ state, isLoaded, memory }) {
    const table = state<Table>('store');
    // The next change begins one turn later, so that the checks see the end of this one.
    const { wasDone } = memory;
    memory.wasDone = table !== undefined && isDone(table);
    if (!isLoaded || table === undefined || !wasDone || !memory.wasDone) return [];
    return [want(table.schema.goal === 'public' ? 'absent' : 'public')];
  },
  finalReads: () => values.map((value) => ({ type: 'find', value })),
  survives: [
    { name: 'the runner is down', kind: 'node down', among: ['runner'] },
    { name: 'a server is down', kind: 'node down', among: ({ setting }) => serversOf(setting) },
  ],
  recoversFrom: ['all down', 'network outage'],
  runs: 9,
  stress: { extended: true, build: schemaEvolution },
  bounds: {
    recoveryTicks: ticks.retry + callTicks + 6,
    failoverTicks: callTicks + 6,
    starvationTicks: callTicks + 6,
    errorRate: 0,
    errorRateWithFault: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
  checks: [
    { name: 'the index matches the table, for every key', at: 'always', holds: indexMatchesTable },
    {
      name: 'a schema change ends under load',
      // Three leases, and one request of the runner for each of them and for each piece of the
      // table.
      withinTicks: (setting) => 3 * ticks.lease + (5 + setting.keys) * ticks.next,
      holds({ state }) {
        const table = state<Table>('store');
        return table !== undefined && isDone(table);
      },
    },
  ],
});
