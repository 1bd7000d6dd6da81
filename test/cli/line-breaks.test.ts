/** A line break in a user's key, name or value never begins a line of a counterexample. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../runtime/temporary-folder.ts';
import { lockstep } from './command.ts';

const key = 'k\nLEAK';
const lines = (...values: readonly object[]): string =>
  values.map((value) => JSON.stringify(value)).join('\n');

/** One operation after the other, each as a process, an input and an output. */
const history = (...operations: readonly (readonly [string, object, unknown])[]): string =>
  lines(
    ...operations.map(([name, input, output], at) => {
      const times = { invoke: 2 * at, return: 2 * at + 1 };
      return { process: `${name}\nLEAK`, input, ...times, outcome: 'ok', output };
    }),
  );

const txn = (...access: unknown[]) => ['p', { type: 'txn', accesses: [access] }, [access]] as const;

const files = {
  'Keys.tla': String.raw`---- MODULE Keys ----
EXTENDS Naturals
VARIABLE s
Init == s = [k \in {"k\nLEAK", "b"} |-> 0]
Bump(k) == s' = [s EXCEPT ![k] = @ + 1]
Next == Bump("k\nLEAK")
Small == s["k\nLEAK"] < 2
Missing == s["other\nLEAK"] = 0
====`,
  'Keys.cfg': 'INIT Init NEXT Next',
  'trace.ndjson': lines({ trace: 'lockstep', version: 1 }, { state: { [`s["${key}"]`]: 7 } }),
  'kv.ndjson': history(
    ...[key, `other ${key}`].flatMap((each) => [
      ['p', { type: 'put', key: each, value: 'v\nLEAK' }, null] as const,
      ['p', { type: 'get', key: each }, null] as const,
    ]),
  ),
  'txn.ndjson': history(txn('append', key, 1), txn('r', key, []), txn('r', key, [1])),
  'queue.ndjson': history(
    ['p', { type: 'enqueue', key, value: 1 }, null],
    ['p', { type: 'dequeue', key }, 2],
  ),
};

test.each([
  'check Keys.tla --inv Small',
  'check Keys.tla --inv Missing',
  'validate Keys.tla trace.ndjson',
  'judge kv.ndjson --object kv',
  'judge kv.ndjson --object kv --all',
  'judge kv.ndjson --object kv --level causal-memory',
  'judge kv.ndjson --object kv --level pram',
  'judge kv.ndjson --object kv --level eventual',
  'judge txn.ndjson --all',
  'judge queue.ndjson --object queue --level jepsen',
])('%s', async (words) => {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const { stdout, stderr } = await lockstep(words.split(' '), folder);
  expect(stdout + stderr).toContain('\\nLEAK');
  expect(stdout + stderr).not.toMatch(/^\s*LEAK/m);
});
