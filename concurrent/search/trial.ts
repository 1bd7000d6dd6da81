/** A run together with its verdict. */
import type { Finding } from '../finding.ts';
import type { Chooser, Program, Step } from '../run/events.ts';
import type { Recording } from '../run/recording.ts';

export interface Trial {
  readonly program: Program;
  readonly recording: Recording;
  readonly finding: Finding | undefined;
}

/** Makes one run and checks it. */
export type Attempt = (program: Program, chooser: Chooser, isDetailed?: boolean) => Promise<Trial>;

/** The steps that repeat a run. */
export function planOf({ steps, decisive }: Recording): readonly Step[] {
  return steps.slice(0, decisive);
}
