/** The judge of regular registers refuses what is less than regular, and nothing that is. */
import { describe, expect, test } from 'vitest';
import type { Operation } from '../../../../harness/consistency/history.ts';
import type { KvInput, KvOutput } from '../../../../harness/consistency/objects/kv.ts';
import { findIrregular } from '../../../../harness/consistency/registers/regular.ts';

/**
 * `put new`, `delete` or `get`, from the one moment to the other, and what was returned; Infinity:
 * nobody heard the end.
 */
type Seen = readonly [what: string, invoke: number, end: number, output?: KvOutput, key?: string];

function verdictOf(...seen: readonly Seen[]): string {
  const history = seen.map(
    ([what, invoke, end, output = null, key = 'x']): Operation<KvInput, KvOutput> => {
      const [type, value = null] = what.split(' ');
      const input: KvInput = type === 'get' ? { type, key } : { type: 'put', key, value };
      const called = { process: 'somebody', input, invoke, return: end };
      return end === Infinity
        ? { ...called, outcome: 'info' }
        : { ...called, outcome: 'ok', output };
    },
  );
  return findIrregular(history)?.broken ?? 'ok';
}

describe('a regular register', () => {
  test('may return the old value after the new one while a write is under way', () => {
    expect(verdictOf(['put new', 0, 9], ['get', 1, 2, 'new'], ['get', 3, 4, null])).toBe('ok');
  });

  test('does not miss a write that had ended', () => {
    const writes: Seen[] = [
      ['put old', 0, 1],
      ['put new', 2, 3],
    ];
    expect(verdictOf(...writes, ['get', 4, 5, 'new'])).toBe('ok');
    expect(verdictOf(...writes, ['get', 4, 5, 'old'])).toBe('no stale reads');
    expect(verdictOf(...writes, ['get', 4, 5, null])).toBe('no stale reads');
    expect(verdictOf(...writes, ['get', 3, 5, 'old'])).toBe('ok');
  });

  test('may show a write of which nobody heard the end, or not', () => {
    expect(verdictOf(['put new', 0, Infinity], ['get', 4, 5, 'new'])).toBe('ok');
    expect(verdictOf(['put new', 0, Infinity], ['get', 4, 5, null])).toBe('ok');
  });

  test('returns what was written to this key, and before', () => {
    const invented = 'only what was written';
    expect(verdictOf(['get', 0, 1, 'new'])).toBe(invented);
    expect(verdictOf(['get', 0, 1, 'new'], ['put new', 2, 3])).toBe(invented);
    expect(verdictOf(['put new', 0, 1, null, 'y'], ['get', 2, 3, 'new'])).toBe(invented);
    expect(verdictOf(['put new', 0, 1, null, 'y'], ['get', 2, 3, null])).toBe('ok');
  });

  test('is empty again after it was deleted, by whichever of several deletions', () => {
    const deleted: Seen[] = [
      ['delete', 0, 1],
      ['put new', 2, 3],
      ['delete', 4, 5],
    ];
    expect(verdictOf(...deleted, ['get', 6, 7, null])).toBe('ok');
    expect(verdictOf(...deleted, ['get', 6, 7, 'new'])).toBe('no stale reads');
    expect(verdictOf(...deleted.slice(0, 2), ['get', 6, 7, null])).toBe('no stale reads');
  });
});
