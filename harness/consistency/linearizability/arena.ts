/**
 * Allocates many integer arrays from one buffer. For a history of a hundred operations, separate
 * allocations cost more than the search.
 */
export function arena(words: number): (length: number) => Int32Array {
  const all = new Int32Array(words);
  let taken = 0;
  return (length) => {
    const start = taken;
    taken += length;
    return all.subarray(start, taken);
  };
}
