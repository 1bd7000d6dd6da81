/** Version vectors and vector clocks behave as the sets of events that they stand for. */
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { countAt, covers, joinClocks, raised } from '../../impl/lib/vector-clock.ts';
import {
  countOf,
  isWithin,
  joinVectors,
  meetVectors,
  type VersionVector,
  withCount,
} from '../../impl/lib/version-vector.ts';

const actors = ['a', 'constructor', '__proto__'];
const actor = fc.constantFrom(...actors);
const vector = fc.array(fc.tuple(actor, fc.nat(3))).map((counts) => Object.fromEntries(counts));

const eventsOf = (counts: VersionVector): string[] =>
  Object.entries(counts)
    .flatMap(([name, count]) => Array.from({ length: count }, (_, n) => `${name} ${n}`))
    .sort();
const clockOf = (counts: VersionVector): number[] => actors.map((name) => countOf(counts, name));

test.prop([vector, vector])(
  'join, meet and isWithin are union, intersection and subset',
  (one, other) => {
    const left = eventsOf(one);
    const right = eventsOf(other);
    expect(eventsOf(joinVectors(one, other))).toEqual([...new Set([...left, ...right])].sort());
    expect(eventsOf(meetVectors(one, other))).toEqual(
      left.filter((event) => right.includes(event)),
    );
    expect(isWithin(one, other)).toBe(left.every((event) => right.includes(event)));
  },
);

test.prop([vector, actor, fc.nat(3)])(
  'withCount changes one actor, whatever its name',
  (before, name, count) => {
    expect(countOf({}, name)).toBe(0);
    expect(clockOf(withCount(before, name, count))).toEqual(
      clockOf(before).with(actors.indexOf(name), count),
    );
  },
);

test.prop([vector, vector, actor])(
  'vector clocks agree with version vectors',
  (one, other, name) => {
    const left = clockOf(one);
    const right = clockOf(other);
    const node = actors.indexOf(name);
    expect(joinClocks(left, right)).toEqual(clockOf(joinVectors(one, other)));
    expect(covers(left, right)).toBe(isWithin(other, one));
    expect(raised(left, node, countAt(right, node))).toEqual(
      clockOf(joinVectors(one, withCount({}, name, countOf(other, name)))),
    );
  },
);
