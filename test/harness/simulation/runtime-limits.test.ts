/** The simulator reports what would stop a real node, and nothing else. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { replay, replayEvents } from '../../../harness/conformance/checks/replay.ts';
import { bind } from '../../../harness/conformance/mapping/session.ts';
import type { Model } from '../../../harness/conformance/model/model.ts';
import { histories } from '../../../harness/conformance/replay/histories.ts';
import { strict } from '../../../harness/conformance/run/stage.ts';
import { locateConfig } from '../../../harness/files.ts';
import { applyAll } from '../../../harness/simulation/apply.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { encodedBytesAtMost } from '../../../harness/simulation/runtime-limits.ts';
import { sameData } from '../../../harness/simulation/same.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { Effect, Program, Protocol } from '../../../impl/protocol.ts';
import { fromBytes, toBytes } from '../../../impl/runtime/cbor.ts';
import { model } from '../../../models/paxos/model.ts';
import { loadSpecFile } from '../../../scripts/engine/engine.ts';
import { rootModule, specFolder } from '../../../scripts/repository.ts';

const large = 'x'.repeat(2 ** 24);

/** Its input is the effect to carry out. Compaction puts all records into one. */
const obedient: Protocol = {
  name: 'obedient',
  nodes: ['a'],
  clients: [],
  program: (): Program<null> => ({
    start: () => ({ state: null, effects: [] }),
    receive: () => undefined,
    input: (state, effect) => ({ state, effects: [effect as Effect] }),
    compacted: (_self, records) => [records],
  }),
};

const input = (effect: unknown): Event => ({ type: 'input', node: 'a', input: effect });
const persist = (record: unknown): Event => input({ kind: 'persist', record });
const restart: readonly Event[] = [
  { type: 'crash', node: 'a' },
  { type: 'restart', node: 'a' },
];
const play = (...events: readonly Event[]) =>
  applyAll(createWorld(obedient, { runtimeLimits: true }), events);

test('a message, a record and a compacted record must each fit into a frame', () => {
  const message = { type: 'Note', source: 'a', dest: 'a', large };
  expect(() => play(input({ kind: 'send', message }))).toThrow(
    /a: the runtime cannot carry the message Note: \d+ bytes, and a frame carries 16777216/,
  );
  expect(() => play(persist(large.slice(8)))).toThrow('cannot carry a record: 16777213 bytes');
  const half = persist(large.slice(2 ** 23));
  expect(play(half, half).rejected).toEqual([]);
  expect(() => play(half, half, ...restart)).toThrow('cannot carry a record from `compacted`');
});

test('every kind of data that the simulator calls plain is carried', () => {
  const records = [
    undefined,
    [undefined, Number.NaN, -0, Number.POSITIVE_INFINITY, 1n, 2n ** 80n, '\ufeff', '\ud800'],
    new Map<unknown, unknown>([
      ['z', undefined],
      [{ a: 1 }, new Set([[2], [1]])],
    ]),
    Object.assign(Object.create(null), { z: 1, a: undefined }),
  ];
  expect(play(...records.map(persist), ...restart).rejected).toEqual([]);
});

const path = locateConfig(`${specFolder(model.name)}/${model.replay.config}`);
const spec = await loadSpecFile(rootModule(path), path);
const withScope = (change: Partial<Model['replay']>): Model => ({
  ...model,
  scenarios: [],
  mappings: [],
  replay: { ...model.replay, ...change },
});

test('a seed generates the same events with and without the limits', () => {
  const eventsOf = (runtimeLimits: boolean) => {
    const its = withScope({ options: { ...model.replay.options, runtimeLimits } });
    const session = bind(spec, its.mapping, strict(its.replay));
    return [...histories(its, session, { histories: 4 })].map(({ steps }) =>
      steps.map(({ event }) => event),
    );
  };
  expect(eventsOf(true)).toEqual(eventsOf(false));
});

test('replay blames the code for a record that is too large, with events that show it again', () => {
  const { protocol } = model.replay;
  const program: Protocol['program'] = (node) => ({
    ...protocol.program(node),
    input: (state) => ({ state, effects: [{ kind: 'persist', record: large }] }),
  });
  const broken = withScope({ protocol: { ...protocol, program } });
  const { verdict, failure } = replay(broken, spec, { histories: 1, shrinkTriesMax: 0 });
  expect(verdict).toBe('violation');
  expect(failure?.story).toContain('the runtime cannot carry a record');
  expect(failure?.guilty?.party).toBe('implementation');
  expect(replayEvents(broken, spec, failure?.events ?? [])?.summary).toBe(failure?.summary);
});

test.each(['validateOperation', 'validateInput'])(
  'replay reports a workload that %s refuses',
  (name) => {
    const broken = withScope({ protocol: { ...model.replay.protocol, [name]: () => 'not today' } });
    const { failure } = replay(broken, spec, { histories: 2, shrinkTriesMax: 0 });
    expect(failure?.story).toContain(`${name} refuses what the model generates: not today`);
  },
);

test('data that is not encoded to be checked would pass the encoding, within its bound', () => {
  const text = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.constantFrom('\ud800', '\ufeffa', '__proto__', 'constructor', '\uffff'.repeat(40)),
  );
  const values = [text, fc.double(), fc.maxSafeInteger(), fc.constantFrom(null, undefined, true)];
  const anything = fc.anything({ key: text, values, withMap: true, withSparseArray: true });
  const skipped = fc.sample(anything, 5000).filter((each) => encodedBytesAtMost(each) < Infinity);
  expect(skipped.length).toBeGreaterThan(1000);
  for (const value of skipped) {
    expect(toBytes(value).length).toBeLessThanOrEqual(encodedBytesAtMost(value));
    expect(sameData(fromBytes(toBytes(value)), value)).toBe(true);
  }
});
