/**
 * Every version of a hash map keeps its content, in whatever order the versions are read and
 * updated.
 */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { withSlot } from '../../impl/lib/collections/hash-map.ts';

type Version = ReadonlyMap<string, { readonly n: number }>;

test('each version equals a plain copy, also when an old version is updated', () => {
  const update = fc.tuple(fc.nat(), fc.nat(60), fc.option(fc.nat(), { nil: undefined }));
  const property = fc.property(
    fc.nat(50),
    fc.array(update, { size: 'medium' }),
    (size, updates) => {
      const first = new Map(Array.from({ length: size }, (_, n) => [`${n}`, { n }]));
      const versions: [Version, Version][] = [[first, new Map(first)]];
      for (const [at, key, n] of updates) {
        const [map, plain] = versions[at % versions.length] as [Version, Version];
        const value = n === undefined ? undefined : { n };
        const copy = new Map(plain);
        if (value === undefined) copy.delete(`${key}`);
        else copy.set(`${key}`, value);
        versions.push([withSlot(map, `${key}`, value), copy]);
      }
      return versions.every(
        ([map, plain]) =>
          map.size === plain.size &&
          [...map].every(([key, value]) => plain.get(key) === value) &&
          [...plain].every(([key, value]) => map.has(key) && map.get(key) === value),
      );
    },
  );
  fc.assert(property, { seed: 47, numRuns: 60 });
});

test('a large map refuses to be changed in place', () => {
  const keys = Array.from({ length: 40 }, (_, n) => `${n}`);
  const map = keys.reduce<Version>((all, key) => withSlot(all, key, { n: 0 }), new Map());
  expect(() => (map as Map<string, unknown>).set('x', {})).toThrow(/immutable/);
});
