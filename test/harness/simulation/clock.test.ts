/** The time that programs read, and the timing rules of a world on a clock. */
import { expect, test } from 'vitest';
import { apply, applyAll, run } from '../../../harness/simulation/apply.ts';
import { formatRun } from '../../../harness/simulation/describe.ts';
import { enabledEvents } from '../../../harness/simulation/enabled.ts';
import type { Event } from '../../../harness/simulation/event.ts';
import { settle } from '../../../harness/simulation/settle.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { timedRun } from '../../../harness/simulation/timed-run.ts';
import type { World } from '../../../harness/simulation/world.ts';
import { setTimer } from '../../../impl/lib/effects.ts';
import type { Program, Protocol, Time } from '../../../impl/protocol.ts';

/** Its state is the time of its last step. Its timer `beat` is periodic. */
const reader: Program<Time> = {
  start: (_self, _records, _files, now: Time) => ({
    state: { ...now },
    effects: [setTimer('beat', 10), setTimer('once', 4)],
  }),
  receive: () => undefined,
  input: (_state, _input, now: Time) => ({ state: now, effects: [] }),
  timeout: (_state, timer, now: Time) => ({
    state: now,
    effects: timer === 'beat' ? [setTimer('beat', 10)] : [],
  }),
};
const protocolOf = (program: Program<unknown>, readsClock: boolean): Protocol => ({
  name: 'clock',
  nodes: ['a'],
  clients: [],
  readsClock,
  program: () => program,
});
const protocol = protocolOf(reader, true);
const fire = (timer: string): Event => ({ type: 'timer', node: 'a', timer });
const elapse = (ticks: number): Event => ({ type: 'elapse', ticks });
const look = { type: 'input', node: 'a', input: 'look' } as const;
const start: Event = { type: 'startClock' };
const reboot: readonly Event[] = [
  { type: 'crash', node: 'a' },
  { type: 'restart', node: 'a' },
];
const after = (...events: readonly Event[]): World => applyAll(createWorld(protocol), events).world;
const seen = (...events: readonly Event[]): unknown => after(...events).nodes.get('a')?.state;

test('reading the time without declaring it fails, and names the declaration', () => {
  expect(() => createWorld(protocolOf(reader, false))).toThrow('`readsClock: true`');
});

test('without a clock, a timer advances the time to its due time and never back', () => {
  expect(seen(fire('beat'), fire('once'))).toEqual({ monotonic: 10, wall: 10 });
  expect(seen(fire('beat'), ...reboot, fire('once'))).toEqual({ monotonic: 4, wall: 14 });
});

test('a recorded time is passed on, unless it goes back or precedes the due time', () => {
  const now = { monotonic: 7, wall: 90 };
  expect(seen({ ...look, now })).toEqual(now);
  expect(apply(after(fire('beat')), { ...look, now })).toBeUndefined();
  expect(apply(after(), { type: 'timer', node: 'a', timer: 'beat', now })).toBeUndefined();
});

test('ticksMax bounds the timers that a search is offered', () => {
  const scope = { faults: [], crashesMax: 0, ticksMax: 19 };
  expect(enabledEvents(after(fire('beat')), scope)).toEqual([fire('once')]);
});

test('on a clock, a timer cannot fire early and time stops at it', () => {
  expect(apply(after(start, elapse(3)), fire('once'))).toBeUndefined();
  expect(apply(after(start, elapse(4)), elapse(1))).toBeUndefined();
  const steps = run(createWorld(protocol), [start, elapse(99), fire('once')]);
  expect(formatRun(steps)).toContain('1  t=4  *  4 ticks pass');
});

test('drift changes the monotonic clock, a jump the wall clock, and a restart resets only the first', () => {
  const slow: Event = { type: 'drift', node: 'a', rate: 0.8 };
  const events = [start, slow, { type: 'jump', node: 'a', offset: 50 } as const, elapse(99)];
  expect(seen(...events, fire('once'))).toEqual({ monotonic: 4, wall: 55 });
  expect(seen(...events, ...reboot)).toEqual({ monotonic: 0, wall: 55 });
});

test('a paused node takes no step while time passes its timers, and pauses do not add up', () => {
  const pause: Event = { type: 'pause', node: 'a', ticks: 30 };
  expect(apply(after(start, pause, elapse(29)), look)).toBeUndefined();
  expect(apply(after(start, pause, elapse(99)), pause)).toBeUndefined();
  expect(seen(start, pause, elapse(99), fire('once'))).toEqual({ monotonic: 30, wall: 30 });
});

test('settling on a clock finds the cycle of a protocol that does not read it', () => {
  const beat = { state: 0, effects: [setTimer('beat', 10)] };
  const periodic = protocolOf(
    { start: () => beat, timeout: () => beat, receive: () => beat },
    false,
  );
  const { end, events } = settle(applyAll(createWorld(periodic), [start]).world);
  expect([end, events]).toEqual(['livelock', [elapse(10), fire('beat')]]);
});

test('a timed run gives programs its time, and completes the syncs of the first start', () => {
  const { world } = timedRun(protocol, { events: [{ at: 13, event: look }], until: 15 });
  expect(world.nodes.get('a')?.state).toEqual({ monotonic: 13, wall: 13 });
  const syncer: Program<string> = {
    start: () => ({ state: 'waiting', effects: [{ kind: 'sync', file: '/', tag: 'names' }] }),
    synced: () => ({ state: 'synced', effects: [] }),
    receive: () => undefined,
  };
  const synced = timedRun(protocolOf(syncer, false), { events: [], until: 2 });
  expect(synced.world.nodes.get('a')?.state).toBe('synced');
});
