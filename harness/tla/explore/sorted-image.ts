/**
 * Canonicalises a state under all permutations of some sets of model values, without trying them
 * all. Each set's members are sorted by their signatures (signature.ts). The sorted lists of a
 * state and its images correspond, so only permutations that produce this order need be tried.
 * Among members with equal signatures, those whose swap leaves the state unchanged are
 * interchangeable; every order of the rest is tried, and the smallest image wins.
 */
import type { ModelValue } from '../values/value.ts';
import { Images, type Permutation } from './permutation.ts';
import { Signatures } from './signature.ts';
import type { Rank } from './smallest-image.ts';

/** The array is overwritten by the next call. */
export function sortedImage(
  sets: readonly (readonly ModelValue[])[],
  width: number,
  rank: Rank,
): (codes: Int32Array) => Int32Array {
  const search = new SortedImage(sets, width, rank);
  return (codes) => search.of(codes);
}

class SortedImage {
  private readonly members: readonly ModelValue[];
  /** For each set, the numbers of its members. */
  private readonly sets: readonly (readonly number[])[];
  private readonly signatures: Signatures;
  private readonly sums: Int32Array;
  private readonly order: number[];
  private readonly permutations = new Map<number | string, Images>();
  private readonly exchanges = new Map<number, Images>();
  private readonly rank: Rank;
  private best: Int32Array;
  private image: Int32Array;

  constructor(sets: readonly (readonly ModelValue[])[], width: number, rank: Rank) {
    this.rank = rank;
    this.members = sets.flat();
    let count = 0;
    this.sets = sets.map((set) => set.map(() => count++));
    this.signatures = new Signatures(sets);
    this.sums = new Int32Array(count);
    this.order = new Array<number>(count).fill(0);
    this.best = new Int32Array(width);
    this.image = new Int32Array(width);
  }

  of(codes: Int32Array): Int32Array {
    this.sums.fill(0);
    for (let i = 0; i < codes.length; i++) this.signatures.addTo(this.sums, codes[i] as number, i);
    if (this.sortsAll()) {
      this.take(codes, this.order, true);
      return this.best;
    }
    let isFirst = true;
    for (const order of products(this.sets.map((set) => this.ordersOf(set, codes)))) {
      this.take(codes, order, isFirst);
      isFirst = false;
    }
    return this.best;
  }

  /**
   * Sorts the members of each set. Returns false if two members of a set have the same signature,
   * which is rare.
   */
  private sortsAll(): boolean {
    const { order, sums } = this;
    for (const set of this.sets) {
      const start = set[0] as number;
      for (const item of set) {
        const sum = sums[item] as number;
        let at = item;
        for (; at > start; at--) {
          const before = order[at - 1] as number;
          if ((sums[before] as number) === sum) return false;
          if ((sums[before] as number) < sum) break;
          order[at] = before;
        }
        order[at] = item;
      }
    }
    return true;
  }

  /** The orders of a set that must be tried. */
  private ordersOf(set: readonly number[], codes: Int32Array): readonly (readonly number[])[] {
    const { sums } = this;
    const sorted = [...set].sort((a, b) => (sums[a] as number) - (sums[b] as number) || a - b);
    const runs: number[][][] = [];
    for (let from = 0; from < sorted.length; ) {
      let to = from + 1;
      while (to < sorted.length && sums[sorted[to] as number] === sums[sorted[from] as number])
        to++;
      runs.push(arrangements(this.kinds(sorted.slice(from, to), codes)));
      from = to;
    }
    return products(runs);
  }

  /** Partitions the members into classes of interchangeable ones. */
  private kinds(items: readonly number[], codes: Int32Array): readonly (readonly number[])[] {
    const kinds: number[][] = [];
    for (const item of items) {
      const kind = kinds.find(([first]) => this.canExchange(first as number, item, codes));
      if (kind === undefined) kinds.push([item]);
      else kind.push(item);
    }
    return kinds;
  }

  private canExchange(a: number, b: number, codes: Int32Array): boolean {
    const key = a * this.members.length + b;
    let exchange = this.exchanges.get(key);
    if (exchange === undefined) {
      const one = this.members[a] as ModelValue;
      const other = this.members[b] as ModelValue;
      exchange = new Images(
        new Map([
          [one, other],
          [other, one],
        ]),
      );
      this.exchanges.set(key, exchange);
    }
    for (let i = 0; i < codes.length; i++)
      if (exchange.of(codes[i] as number) !== codes[i]) return false;
    return true;
  }

  /** Compares the image under the permutation given by `order` with the best one so far. */
  private take(codes: Int32Array, order: readonly number[], isFirst: boolean): void {
    const { best, image } = this;
    const permutation = this.permutationTo(order);
    let comparison = isFirst ? -1 : 0;
    for (let i = 0; i < codes.length; i++) {
      image[i] = permutation.of(codes[i] as number);
      if (comparison === 0 && image[i] !== best[i])
        comparison = this.rank(image[i] as number, best[i] as number);
      if (comparison > 0) return;
    }
    if (comparison === 0) return;
    this.best = image;
    this.image = best;
  }

  private permutationTo(order: readonly number[]): Images {
    const key = keyOf(order);
    let images = this.permutations.get(key);
    if (images === undefined) {
      const { members } = this;
      const map: Permutation = new Map(
        order.map((item, i) => [members[item] as ModelValue, members[i] as ModelValue]),
      );
      images = new Images(map);
      this.permutations.set(key, images);
    }
    return images;
  }
}

/** The most members whose order fits in the digits of one exact integer. */
const digitsMax = 13;

function keyOf(order: readonly number[]): number | string {
  const { length } = order;
  if (length > digitsMax) return order.join();
  let key = 0;
  for (let i = 0; i < length; i++) key = key * length + (order[i] as number);
  return key;
}

/** All distinct orderings of the members, treating members of one class as identical. */
function arrangements(kinds: readonly (readonly number[])[]): number[][] {
  if (kinds.length === 1) return [[...(kinds[0] as readonly number[])]];
  const size = kinds.reduce((sum, kind) => sum + kind.length, 0);
  if (size === 0) return [[]];
  return kinds.flatMap((kind, i) => {
    const [first, ...rest] = kind;
    if (first === undefined) return [];
    return arrangements(kinds.with(i, rest)).map((order) => [first, ...order]);
  });
}

/** All concatenations of one list from each group. */
function products(lists: readonly (readonly (readonly number[])[])[]): number[][] {
  let result: number[][] = [[]];
  for (const list of lists) {
    const longer: number[][] = [];
    for (const before of result) for (const next of list) longer.push(before.concat(next));
    result = longer;
  }
  return result;
}
