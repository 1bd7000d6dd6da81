/**
 * The side that is likely at fault when code and specification disagree, as plain data. See
 * decide-blame.ts.
 */
import { sentence } from '../lib/text.ts';

/**
 * `consistency only`: code and spec agree, but the client history is inconsistent. `undecided`: the
 * evidence is too weak.
 */
export type BlamedParty =
  | 'implementation'
  | 'specification'
  | 'mapping'
  | 'model'
  | 'consistency only'
  | 'undecided';

export interface BlameSummary {
  readonly party: BlamedParty;
  readonly reason: string;
  /** What to change in the model if neither the code nor the specification is wrong. */
  readonly advice?: string;
}

export function blameSentence({ party, reason, advice }: BlameSummary): string {
  return `Likely at fault: ${party}. ${sentence(reason)}${advice ? ` ${sentence(advice)}` : ''}`;
}
