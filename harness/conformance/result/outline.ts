/** The parts of a failure's brief report, as plain data. report/brief.ts puts them together. */

export interface Outline {
  /** The lines below the summary: the values, and the places in the specification and the code. */
  readonly cause: readonly string[];
  /** The lines on what to change in the model, which follow the cause. */
  readonly advice?: readonly string[];
  /**
   * The table of events, and the final states if `settled` fails. Of more than 60 events it has a
   * selection.
   */
  readonly run: readonly string[];
}

export interface Outlined {
  /** Absent if `story` is short, and has no table of events. */
  readonly outline?: Outline;
  /** Set if shrinking was turned off or did not finish, so that the events may not be minimal. */
  readonly unshrunk?: 'skipped' | 'unfinished';
  /**
   * Set if the events are not JSON or are outside the scope, so that only the seed reproduces the
   * failure.
   */
  readonly unstorable?: true;
}
