/**
 * Code with a probe at each mutant, which notes whether the mutant would compute another value
 * there. A mutant that never would runs just like the original, so its runs need not be repeated.
 */
import { stepName } from '../../../../harness/conformance/mutants/automatic/step-limit.ts';
import type { GuardMutant } from './mutants.ts';

/** What the probes have seen, as indices of mutants. */
export class Sightings {
  /** The operands had the type that the change needs, or another one. Both can happen. */
  readonly typed = new Set<number>();
  readonly mistyped = new Set<number>();
  readonly differs = new Set<number>();

  /** Takes the mark with which a probe calls `step`. */
  add(mark: number): void {
    [this.typed, this.mistyped, this.differs][mark % 3]?.add(Math.floor(mark / 3));
  }

  isInapplicable(index: number): boolean {
    return this.mistyped.has(index) && !this.typed.has(index);
  }
}

/** An exception counts as another value. A dropped guard is compared by its truth. */
const probe = `
function __probe(index, applies, original, mutated) {
  try {
    ${stepName}(3 * index + Number(!applies()));
    if (original() !== mutated()) ${stepName}(3 * index + 2);
  } catch {
    ${stepName}(3 * index + 2);
  }
}`;

/** The text of a file with the probes of its mutants, which are in the order of the text. */
export function withProbes(file: string, text: string, mutants: readonly GuardMutant[]): string {
  const insertions = mutants.flatMap((mutant, index) => {
    if (mutant.file !== file) return [];
    const { start, end, operator, original, replacement, needs } = mutant;
    const tests = needs?.operands.map((operand) => `typeof (${operand}) === '${needs.type}'`);
    const applies = tests?.join(' && ') ?? 'true';
    const value = operator === 'dropped' ? `Boolean(${original})` : original;
    const call = `__probe(${index}, () => ${applies}, () => ${value}, () => ${replacement})`;
    return [
      { at: start, inserted: `(${call}, ` },
      { at: end, inserted: ')' },
    ];
  });
  let probed = '';
  let done = 0;
  for (const { at, inserted } of insertions.sort((one, other) => one.at - other.at)) {
    probed += text.slice(done, at) + inserted;
    done = at;
  }
  return probed + text.slice(done) + probe;
}
