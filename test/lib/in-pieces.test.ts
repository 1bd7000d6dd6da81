/**
 * Records and messages that are larger than a frame: they arrive whole or not at all, and stores
 * may grow beyond a frame.
 */
import { isDeepStrictEqual } from 'node:util';
import { test as property } from '@fast-check/vitest';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { applyAll, applyDetailed } from '../../harness/simulation/apply.ts';
import type { Event } from '../../harness/simulation/event.ts';
import { createWorld } from '../../harness/simulation/start.ts';
import type { World } from '../../harness/simulation/world.ts';
import { cancelTimer, setTimer } from '../../impl/lib/effects.ts';
import { inPieces } from '../../impl/lib/pieces/in-pieces.ts';
import { frameBytesMax, join, sizesFor, split } from '../../impl/lib/pieces/pieces.ts';
import type { Effect, Envelope, Program, Protocol } from '../../impl/protocol.ts';

property.prop(
  [
    fc.anything({ withMap: true, withSet: true, withUnicodeString: true }),
    fc.constantFrom(64, 1024, 2 ** 24),
  ],
  {
    seed: 40,
  },
)('joined pieces are the value that was split', (value, frameBytes) => {
  expect(join(split(value, sizesFor(frameBytes)))).toEqual(value);
});

type Note = Envelope & { readonly text: string };

/**
 * An input is an effect to carry out. The state lists the records that were found and the texts
 * that have arrived.
 */
const program: Program<{ readonly got: readonly unknown[] }, Note> = {
  start: (_self, records) => ({ state: { got: records }, effects: [] }),
  receive: ({ got }, { text }) => ({ state: { got: [...got, text] }, effects: [] }),
  input: (state, effect) => ({ state, effects: [effect as Effect<Note>] }),
  timeout: ({ got }, timer) => ({ state: { got: [...got, timer] }, effects: [] }),
  compacted: (_self, records) => records.slice(-2),
};
const protocol = inPieces<Protocol>({
  name: 'notes',
  nodes: ['a', 'b'],
  clients: [],
  program: () => program,
});
const first = createWorld(protocol, { runtimeLimits: true });

/** Above the size at which values are split, with a surrogate pair on the boundary of a slice. */
const large = (letter: string): string =>
  `${letter.repeat(2 ** 20 - 1)}😀${letter.repeat(5 * 2 ** 20)}`;
const x = large('x');
const y = large('y');
const names = (world: World, node: string): readonly unknown[] =>
  (world.nodes.get(node)?.state as { got: unknown[] } | undefined)?.got.map((text) =>
    text === x ? 'X' : text === y ? 'Y' : String(text).slice(0, 10),
  ) ?? [];
const play = (world: World, ...events: readonly Event[]): World => applyAll(world, events).world;
const crash = (node: string): readonly Event[] => [
  { type: 'crash', node },
  { type: 'restart', node },
];

describe('a large record', () => {
  const persist = (record: unknown, crashAfter?: number): Event => ({
    type: 'input',
    node: 'a',
    input: { kind: 'persist', record },
    ...(crashAfter === undefined ? {} : { crashAfter }),
  });

  test('is found whole after a restart, with and without compaction', () => {
    const once = play(first, persist('old'), persist(x), persist('new'), ...crash('a'));
    expect(names(once, 'a')).toEqual(['X', 'new']);
    expect(names(play(once, ...crash('a')), 'a')).toEqual(['old', 'X', 'new']);
  });

  test('does not count if a crash cuts it, and does not spoil the next one', () => {
    const cut = play(first, persist(x, 2), { type: 'restart', node: 'a' });
    expect(names(cut, 'a')).toEqual([]);
    expect(names(play(cut, persist(y), ...crash('a')), 'a')).toEqual(['Y']);
  });

  test('survives a compaction between any two of its pieces', () => {
    const records = play(first, persist('old'), persist(x)).nodes.get('a')?.records ?? [];
    const { compacted, start } = protocol.program('a') as Required<typeof program>;
    expect(records.length).toBeGreaterThan(3);
    for (let at = 1; at < records.length; at++) {
      const onDisk = [...compacted('a', records.slice(0, at)), ...records.slice(at)];
      expect(isDeepStrictEqual(start('a', onDisk, new Map()).state.got, ['old', x])).toBe(true);
    }
  });
});

describe('a large message', () => {
  const send = (text: string): Event => ({
    type: 'input',
    node: 'a',
    input: { kind: 'send', message: { type: 'Note', source: 'a', dest: 'b', text } },
  });

  /** Delivers the oldest message, so many times or until there is none. */
  function deliver(world: World, count = Number.POSITIVE_INFINITY): World {
    const [message] = world.network.inFlight;
    if (message === undefined || count === 0) return world;
    return deliver(applyDetailed(world, { type: 'deliver', message })?.after as World, count - 1);
  }

  test('arrives in its place among the others, and leaves nothing behind', () => {
    const world = deliver(play(first, ...['one', x, 'two', y, 'three'].map(send)));
    expect(names(world, 'b')).toEqual(['one', 'X', 'two', 'Y', 'three']);
    for (const { state, timers } of world.nodes.values())
      expect([Object.keys(state as object), timers.size]).toEqual([['got'], 0]);
  });

  test('arrives once if a piece or an acknowledgement is duplicated', () => {
    for (const count of [0, 1, 2]) {
      const world = deliver(play(first, send(x)), count);
      const message = world.network.inFlight[0] as Envelope;
      expect(names(deliver(play(world, { type: 'duplicate', message })), 'b')).toEqual(['X']);
    }
  });

  test('is not mixed with the one that its sender began before a crash', () => {
    const begun = deliver(play(first, send(x)), 2);
    expect(names(deliver(play(begun, ...crash('a'), send(y))), 'b')).toEqual(['Y']);
  });

  test('is lost with those behind it if the receiver crashes, and the link goes on', () => {
    const begun = deliver(play(first, send(x), send('behind')), 2);
    const lost = deliver(play(begun, ...crash('b')));
    expect(names(deliver(play(lost, send('later'))), 'b')).toEqual(['later']);
  });

  const timeout: Event = { type: 'timer', node: 'a', timer: 'piece transfer to b' };
  const lose = (world: World): World =>
    play(world, { type: 'drop', message: world.network.inFlight[0] as Envelope });

  test.each([0, 1, 2, 3])('arrives with those behind it if packet %i is lost', (count) => {
    const stalled = lose(deliver(play(first, send(x), send('behind')), count));
    expect(stalled.nodes.get('a')?.timers.get(timeout.timer)).toBeLessThanOrEqual(10);
    expect(names(deliver(play(stalled, timeout)), 'b')).toEqual(['X', 'behind']);
  });

  test('is not copied on a slow link', () => {
    const { inFlight } = play(first, send(x), timeout, timeout).network;
    expect(inFlight.filter((one) => JSON.stringify(one).length > 1000)).toHaveLength(1);
  });

  test('is given up if the receiver stays silent, and can be sent again', () => {
    let world = lose(deliver(play(first, send(x)), 2));
    for (let probes = 0; probes < 50; probes++) world = lose(play(world, timeout));
    world = play(world, timeout);
    expect(world.nodes.get('a')?.timers.size).toBe(0);
    expect(names(deliver(play(world, send(x))), 'b')).toEqual(['X']);
  });
});

test.each(['piece transfer to b', 'piece transfer escapes piece transfer to b', 'other'])(
  'a program gets its timer "%s", and can cancel it',
  (timer) => {
    const set = play(first, { type: 'input', node: 'a', input: setTimer(timer, 1) });
    const [name = ''] = set.nodes.get('a')?.timers.keys() ?? [];
    const fired = play(set, { type: 'timer', node: 'a', timer: name });
    expect(fired.nodes.get('a')?.state).toEqual({ got: [timer] });
    const cancelled = play(set, { type: 'input', node: 'a', input: cancelTimer(timer) });
    expect(cancelled.nodes.get('a')?.timers.size).toBe(0);
  },
);

describe('the pieces of a record', () => {
  const keeper = inPieces<Protocol>({
    ...protocol,
    program: () => ({
      ...program,
      start: (_, got) => ({ state: { got }, effects: [] }),
      compacted: (_, all) => all,
    }),
  }).program('a');
  const opened = (records: readonly unknown[]) => keeper.start('a', records, new Map()).state.got;
  const text = 'x'.repeat(3 << 19);

  test.each([1.5, -0, Number.NaN, Number.POSITIVE_INFINITY, undefined, 1n, '\ud800'])(
    'keep %s',
    (value) => {
      const pieces = keeper.compacted?.('a', [[text, value]]) ?? [];
      expect(pieces.length).toBeGreaterThan(1);
      expect(isDeepStrictEqual(opened(pieces), [[text, value]])).toBe(true);
    },
  );

  test('open as arrays of tokens too, as older data folders hold them', () => {
    const type = 'piece of a record';
    const pieces = split([text], sizesFor(frameBytesMax)).map((piece, index, all) => ({
      type,
      index,
      count: all.length,
      piece,
    }));
    expect(isDeepStrictEqual(opened(pieces), [[text]])).toBe(true);
  });
});

test('every handler gets the time', () => {
  const timed = (...given: readonly unknown[]) => ({ state: { now: given.at(-1) }, effects: [] });
  const handlers = {
    start: timed,
    receive: timed,
    timeout: timed,
    call: timed,
    input: timed,
    synced: timed,
  };
  const node = inPieces<Protocol>({ ...protocol, program: () => handlers }).program('a');
  const now = { monotonic: 1, wall: 2 };
  const steps = [
    node.start('a', [], new Map(), now),
    node.receive({}, { type: 'Note', source: 'b', dest: 'a' }, now),
    node.timeout?.({}, 'tick', now),
    node.call?.({}, 'put', now),
    node.input?.({}, 'stop', now),
    node.synced?.({}, 'tag', 'ok', now),
  ];
  expect(steps.map((step) => step?.state)).toEqual(steps.map(() => ({ now })));
});
