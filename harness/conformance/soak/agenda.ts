/**
 * The clock of a soak and the work that is scheduled on it: a binary heap. Work for the same time
 * runs in order.
 */
import { SoakError } from './soak-error.ts';

interface Entry {
  readonly at: number;
  readonly order: number;
  readonly work: () => void;
}

const isBefore = (a: Entry, b: Entry): boolean =>
  a.at < b.at || (a.at === b.at && a.order < b.order);

export class Agenda {
  now = 0;
  readonly #heap: Entry[] = [];
  #scheduled = 0;

  after(ticks: number, work: () => void): void {
    if (!(ticks >= 0)) throw new SoakError(`soak: ${ticks} is not a valid number of ticks`);
    const heap = this.#heap;
    const entry = { at: this.now + ticks, order: this.#scheduled++, work };
    let index = heap.length;
    while (index > 0) {
      const parent = heap[(index - 1) >> 1] as Entry;
      if (!isBefore(entry, parent)) break;
      heap[index] = parent;
      index = (index - 1) >> 1;
    }
    heap[index] = entry;
  }

  /**
   * Runs the next work that is due by `end`. If there is none, advances to `end` and returns false.
   */
  runNext(end: number): boolean {
    const first = this.#heap[0];
    if (first === undefined || first.at > end) {
      this.now = end;
      return false;
    }
    this.#removeFirst();
    this.now = first.at;
    first.work();
    return true;
  }

  #removeFirst(): void {
    const heap = this.#heap;
    const last = heap.pop() as Entry;
    if (heap.length === 0) return;
    let index = 0;
    for (let child = 1; child < heap.length; child = 2 * index + 1) {
      const right = heap[child + 1];
      if (right !== undefined && isBefore(right, heap[child] as Entry)) child += 1;
      if (!isBefore(heap[child] as Entry, last)) break;
      heap[index] = heap[child] as Entry;
      index = child;
    }
    heap[index] = last;
  }
}
