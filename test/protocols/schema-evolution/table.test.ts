/** Any string is a key or a value, and options are validated. */
import { test } from '@fast-check/vitest';
import fc from 'fast-check';
import { expect } from 'vitest';
import { createWorld, type Event } from '../../../harness/model-api.ts';
import { applyAll } from '../../../harness/simulation/apply.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { schemaEvolution } from '../../../impl/schema-evolution/schema-evolution.ts';
import { find, put, want } from '../../../models/schema-evolution/workload.ts';

const protocol = schemaEvolution({ store: 'store', runner: 'runner', servers: ['s1'] });

/** One event after another, each with all that comes of it: what the last call was answered. */
function lastAnswer(events: readonly Event[]): unknown {
  const end = events.reduce(
    (world, event) => settle(applyAll(world, [event]).world).world,
    createWorld(protocol, { strict: true }),
  );
  const outcome = end.history.at(-1)?.outcome;
  return outcome?.type === 'ok' ? outcome.output : outcome;
}

const text = fc.oneof(
  fc.constantFrom('', '__proto__', 'constructor', '"', ' ', '\u0000', '\ud800', 'é', 'e\u0301'),
  fc.string({ unit: 'binary', maxLength: 5 }),
);
const rows = fc.uniqueArray(fc.tuple(text, text), { maxLength: 8, selector: ([key]) => key });

test.prop([rows, text], { seed: 1, numRuns: 40 })(
  'an index finds all rows with a value, whatever the texts are',
  (chosen, value) => {
    const all = [...new Map([...chosen, ['one', value]])];
    const writes = all.map(([key, held]) => put('s1', key, held));
    const keys = all.filter(([, held]) => held === value).map(([key]) => key);
    const half = writes.length / 2;
    const events = [...writes.slice(0, half), want('public'), ...writes.slice(half)];
    expect(lastAnswer([...events, find('s1', value)])).toEqual(keys.sort());
  },
);

test('a server cannot take half a number', () => {
  const options = { store: 'store', runner: 'runner', servers: [] };
  expect(() => schemaEvolution({ ...options, numbersAtOnce: 0.5 })).toThrow(RangeError);
});
