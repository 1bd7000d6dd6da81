/** The breaker as a library: odd shard names, a large table and invalid limits. */
import { expect, test } from 'vitest';
import {
  admit,
  type Circuits,
  modeOf,
  noCircuits,
  report,
  type Ticket,
} from '../../../impl/circuit-breaker/circuits.ts';

const limits = { window: 10, threshold: 3, probes: 2, shardsMax: 5 };

/** Concurrent callers, and the tickets of those that are admitted. */
function crowd(circuits: Circuits, shard: string, callers: number) {
  const tickets: Ticket[] = [];
  let now = circuits;
  for (let caller = 0; caller < callers; caller++) {
    const admission = admit(now, shard);
    now = admission.circuits;
    if (admission.ticket !== undefined) tickets.push(admission.ticket);
  }
  return { circuits: now, tickets };
}

function end(circuits: Circuits, tickets: readonly Ticket[], ok: boolean): Circuits {
  return tickets.reduce((now, ticket) => report(now, ticket, ok), circuits);
}

function opened(shard: string): Circuits {
  const { circuits, tickets } = crowd(noCircuits(limits), shard, 3);
  return end(circuits, tickets, false);
}

test.each(['__proto__', 'constructor', '', 'Zürich 🚲', '\ud800'])(
  'a shard may be called %j',
  (shard) => {
    expect(modeOf(opened(shard), shard)).toBe('open');
    expect(modeOf(opened(shard), 'another')).toBe('closed');
  },
);

test('a large table holds the most recently called shards', () => {
  const names = Array.from({ length: 500 }, (_, index) => `shard ${index}`);
  const calls = names.flatMap((name) => [name, 'hot']);
  const empty = noCircuits({ ...limits, shardsMax: 100 });
  const { known, byUse } = calls.reduce((now, name) => admit(now, name).circuits, empty);
  const recent = [...names.slice(-99), 'hot'];
  expect([...byUse.values()]).toEqual(recent);
  expect([...known.keys()]).toEqual(recent.toSorted());
});

test.each([
  { threshold: 11 },
  { threshold: 0 },
  { probes: 1.5 },
  { window: Number.NaN },
  { shardsMax: 0 },
])('limits with which a circuit could never open, or never close, are refused: %j', (wrong) => {
  expect(() => noCircuits({ ...limits, ...wrong })).toThrow(RangeError);
});
