/** A run of a specification as a message chart, in plain data. Lanes and rows are indexes. */

/** A message that a step has read or removed. */
export interface Receipt {
  /** The type and the other fields: `Vote term=1`. */
  readonly text: string;
  /** Where its arrow begins. Absent if the sender is unknown. */
  readonly from?: { readonly row: number; readonly lane: number };
  /** The lane of a lost message's addressee. */
  readonly to?: number;
  /**
   * - `repeated`: the node has received the same copy before.
   * - `continued`: the node's previous step has read the message, and left it to this step.
   * - `discarded`: the network drops a message that has already been delivered.
   */
  readonly fate: 'delivered' | 'repeated' | 'continued' | 'lost' | 'discarded';
}

/** Messages with the same text that a step has sent, and that no later step receives. */
export interface Unreceived {
  readonly text: string;
  /** The lanes of the addressees. Empty for a message without one. */
  readonly to: readonly number[];
}

export interface ChartRow {
  /** The action, with the arguments that are not messages. */
  readonly title: string;
  /** Absent for a step that belongs to no node, such as a tick of the clock. */
  readonly lane?: number;
  /** Set if a step without a lane changes the state. */
  readonly isGlobal?: boolean;
  readonly received: readonly Receipt[];
  readonly unreceived: readonly Unreceived[];
  /** The changes of the other variables. The first row of a plain list has their values. */
  readonly changes: readonly string[];
  /** For each lane, its phase after the step as an index of `phases`, or -1. */
  readonly phases: readonly number[];
}

/** Without a network there are no lanes, and the chart is a plain list. */
export interface MessageChart {
  readonly lanes: readonly string[];
  /** The values of a variable such as `role`, which colour the lanes. */
  readonly phases: readonly string[];
  readonly rows: readonly ChartRow[];
  /** The number of states before the first row. */
  readonly skipped: number;
  /** The rows from this one on repeat for ever. */
  readonly loop?: number;
}
