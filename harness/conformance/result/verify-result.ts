/**
 * The results of a whole verification: the parts of result.ts together, as `--json` prints them.
 */

import type { Accounted } from './accounts.ts';
import type { FuzzResult } from './fuzz-result.ts';
import type { MutantsResult } from './mutants-result.ts';
import type { CheckResult, DriveResult, RefineResult, ReplayResult, Verdict } from './result.ts';
import type { SoakResult } from './soak-result.ts';
import type { UncheckedResult } from './unchecked-result.ts';

/**
 * The parts that have a verdict, in the order in which they are listed. report/part-table.ts has an
 * entry for each.
 */
export const checkingParts = [
  'check',
  'replay',
  'fuzz',
  'refine',
  'drive',
  'soak',
  'mutants',
] as const;
export type CheckingPart = (typeof checkingParts)[number];
export type Part = CheckingPart | 'unchecked';
export const allParts: readonly Part[] = [...checkingParts, 'unchecked'];
export type PartResult<P extends Part = Part> = NonNullable<ProtocolResult[P]>;

/**
 * The result of `verify` for one protocol: the result of each part, and the worst of their
 * verdicts.
 */
export interface ProtocolResult extends Accounted {
  readonly name: string;
  /** The model's topic. */
  readonly topic?: string;
  readonly verdict: Verdict;
  /**
   * Present only for a model without a specification, or with hidden variables: the parts that did
   * not run. Their results are empty, and do not count towards the verdict.
   */
  readonly omitted?: readonly string[];
  readonly check: readonly CheckResult[];
  readonly replay: ReplayResult;
  readonly fuzz?: FuzzResult;
  readonly refine: RefineResult;
  /** Present only with `--thorough`. */
  readonly drive?: DriveResult;
  /** Present only if the model has a soak. */
  readonly soak?: SoakResult;
  readonly mutants: MutantsResult;
  /** What no check looks at. Present only with `--details`. */
  readonly unchecked?: UncheckedResult;
  /**
   * The parts whose results came from the cache, each with the time of its original run in
   * ISO 8601.
   */
  readonly kept?: Readonly<Record<string, string>>;
}

/** What `verify --json` prints. */
export interface VerifyResult {
  readonly verdict: Verdict;
  readonly protocols: readonly ProtocolResult[];
}
