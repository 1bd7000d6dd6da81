/**
 * The settings that random histories draw. All keys of a setting are compared with the
 * specification.
 */
import { defineSettings, nodeNames } from 'lockstep/model';
import { setTimer } from '../../impl/lib/effects.ts';
import { schemaEvolution } from '../../impl/schema-evolution/schema-evolution.ts';
import { mappingOf } from './mapping.ts';
import { anything } from './workload.ts';

/**
 * `Aa` and `BB` share a piece of the table or the index. The empty string is in the first piece,
 * and `ÿ` in the last.
 */
const tables = [
  { keys: ['Aa', 'BB', 'k'], values: ['a', 'ab'] },
  { keys: ['', 'ÿ', 'constructor'], values: ['Aa', 'BB', ''] },
  { keys: ['key9', 'key10', 'key1', 'key2'], values: ['v', '__proto__'] },
].map((table) => ({ ...table, mapping: mappingOf(table.keys) }));

export const settings = defineSettings({
  draw: (fc) =>
    fc.record({
      table: fc.nat(tables.length - 1),
      servers: fc.constantFrom(2, 3, 4),
      numbersAtOnce: fc.constantFrom(1, 2, 1024),
      retryTicks: fc.constantFrom(3, 25),
    }),
  histories: 70,
  scope({ table, servers, numbersAtOnce, retryTicks }) {
    const { keys, values, mapping } = tables[table] as (typeof tables)[number];
    return {
      protocol: schemaEvolution({
        store: 'store',
        runner: 'runner',
        servers: nodeNames('s', servers),
        numbersAtOnce,
        retry: [setTimer('retry', retryTicks)],
      }),
      mapping,
      workload: anything(8, keys, values),
      constants: { Key: new Set(keys), Value: new Set(values) },
    };
  },
});
