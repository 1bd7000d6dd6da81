/**
 * Named mutants: known bugs, planted on both sides. In the code they are small source patches,
 * applied in memory. In the specification they are a .cfg that overrides a definition, so TLC can
 * run the same mutant.
 */

/** A textual patch inside one function or method: `find` must occur exactly once in its text. */
export interface CodePatch {
  /** Relative to the repository, e.g. `impl/two-phase-commit/participant.ts`. */
  readonly file: string;
  readonly function: string;
  readonly find: string;
  readonly replace: string;
}

/**
 * A deliberate bug that verification must detect. A mutant that survives makes the verdict
 * `vacuous`.
 */
export interface Mutant {
  /** The bug, as a phrase: `votes before the vote is durable`. */
  readonly name: string;
  /** Where the bug is described: a paper, an issue, an incident. */
  readonly source: string;
  /** One sentence on what a client loses. The study site shows it. */
  readonly harm?: string;
  /** The patches that put the bug into the code. */
  readonly code?: readonly CodePatch[];
  /**
   * A hint that speeds up the search: the name of a scenario that exposes the bug, the number of a
   * history of the default seed, `refine`, `soak` or `fuzz`. An outdated hint is ignored.
   * `mutants --update` records it.
   */
  readonly shownBy?: string | number;
  /** The name of a scenario in which the bug does its harm. Only the study site reads it. */
  readonly demonstration?: string;
  /** The same bug in the specification, where the engine and TLC must find it. */
  readonly spec?: {
    /** A configuration, in the folder of the specification, that has the bug. */
    readonly config: string;
    /** The invariant or property that it must violate. */
    readonly killedBy: string;
  };
}

/**
 * The code's side of a mutant. The patch is applied in memory; if it no longer applies, `verify`
 * warns and `lockstep mutants` fails.
 *
 * @param file The source file, relative to the project's root.
 * @param name The function or method to change.
 * @param find Text that occurs exactly once in that function.
 * @param replace The text that takes its place.
 * @example patch('impl/saga/agency-state.ts', 'oldestOf', 'sagas[0]', 'sagas.at(-1)')
 */
export function patch(file: string, name: string, find: string, replace: string): CodePatch {
  return { file, function: name, find, replace };
}

/**
 * The specification's side of a mutant.
 *
 * @param config The configuration that overrides a definition with the faulty one.
 * @param killedBy The invariant or property that the model checker must report as violated.
 * @example spec: brokenSpec('MCSagaBrokenLate.cfg', 'AllOrNothingInv')
 */
export function brokenSpec(config: string, killedBy: string): NonNullable<Mutant['spec']> {
  return { config, killedBy };
}
