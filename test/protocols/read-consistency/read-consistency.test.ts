/** The options, any text as keys and values, and groups of other sizes than the model's. */
import { expect, test } from 'vitest';
import { played, work } from '../../../harness/conformance/model/moves.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { readConsistency } from '../../../impl/read-consistency/read-consistency.ts';
import { smallRaft } from '../../../models/read-consistency/scopes.ts';
import { elect, put, read } from '../../../models/read-consistency/workload.ts';
import { expectRefusedOptions } from '../refused-options.ts';

const nodes = { replicas: ['r1', 'r2', 'r3'], clients: ['alice'] };

test('invalid options are refused', () => {
  const fromZero = ['leaseTicks', 'keptMax'];
  const fromOne = ['boundTicks', 'readsMax', 'sessionsMax', 'inFlightMax'];
  expectRefusedOptions(
    (options: object) => readConsistency({ ...nodes, ...options }),
    [
      [{ replicas: [] }, 'there must be a replica'],
      [{ clients: ['r1'] }, 'two nodes have one name'],
      ...fromZero.map((name) => [{ [name]: -1 }, `${name} must be`] as const),
      ...fromOne.map((name) => [{ [name]: 0 }, `${name} must be`] as const),
      [{ readsMax: 1.5 }, 'readsMax must be a whole number'],
    ],
    [...fromZero.map((name) => ({ [name]: 0 })), ...fromOne.map((name) => ({ [name]: 1 }))],
  );
});

/** The outputs of the calls. Only the clients and the replicas `among` can be reached. */
function outputs(replicas: readonly string[], calls: readonly Event[], among = replicas) {
  const protocol = readConsistency({ ...nodes, replicas, raft: smallRaft });
  const all = work(...replicas);
  const some = work('alice', ...among);
  const moves = [all, elect('r1'), all, ...calls.flatMap((call) => [call, some])];
  const run = played(createWorld(protocol, { strict: true }), moves);
  if (typeof run === 'string') throw new Error(run);
  return run.world.history.map(({ outcome }) => outcome?.type === 'ok' && outcome.output);
}

test('any text may be a key or a value, and all keys are read in one state', () => {
  const texts = ['', ' ', 'revision', '__proto__', 'Schloß\n', '\u{1f600}'];
  const calls = [
    ...texts.map((text) => put('alice', text, text)),
    read('alice', 'strong', 'r1', texts),
  ];
  expect(outputs(nodes.replicas, calls).at(-1)).toEqual({ at: 7, values: texts });
});

test('a write of null deletes the key', () => {
  const remove = { ...put('alice', ''), operation: { type: 'put', key: 'x', value: null } };
  const calls = [put('alice', 'a'), remove, read('alice', 'strong')];
  expect(outputs(nodes.replicas, calls).at(-1)).toEqual({ at: 3, values: [null] });
});

test('one replica alone is a majority', () => {
  const levels = ['strong', 'lease', 'lease', 'bounded'] as const;
  const calls = [put('alice', 'a'), ...levels.map((level) => read('alice', level))];
  expect(outputs(['r1'], calls).slice(1)).toEqual(levels.map(() => ({ at: 2, values: ['a'] })));
});
