/** The order of versions. Histories seldom have two writes that differ only in the request number. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isNewer } from '../../../impl/consistent-hashing/message.ts';
import { isAfter } from '../../../models/consistent-hashing/properties.ts';

const count = fc.constantFrom(0, 9, 10);
const version = fc.tuple(count, fc.constantFrom('', 'c9', 'c10'), count);

test('versions are ordered by count, then by client, then by request number', () => {
  const agrees = fc.property(version, version, (one, other) => {
    expect(isNewer(one, other)).toBe(isAfter(one, other));
  });
  fc.assert(agrees, { seed: 1, numRuns: 500 });
});
