/** Seeded random choices: one number determines a whole case. */
import { seededRandom } from '../../../harness/lib/random.ts';

export class Choices {
  private readonly random: () => number;

  constructor(seed: number) {
    this.random = seededRandom(seed ^ 0x9e3779b9, 4);
  }

  /** An integer from 0 to n - 1. */
  below(n: number): number {
    return (this.random() * 2 ** 32) % Math.max(1, n);
  }

  of<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }

  maybe(oneIn: number): boolean {
    return this.below(oneIn) === 0;
  }
}
