/**
 * Records the values of TLCGet just after each state was expanded. TLC evaluates the state
 * predicates of a temporal property at that moment, and trace validation relies on it:
 * `[](TLCGet("queue") > 0 \/ AtEndOfLog)`. The engine evaluates them after the search, so it looks
 * the values up here.
 */
import type { SearchProgress } from './explore/search-result.ts';
import { IntList } from './explore/state-table.ts';
import type { Value } from './values/value.ts';

const fields = ['distinct', 'generated', 'depth', 'diameter', 'queue', 'seconds'] as const;

export class RunHistory {
  /** The `fields` of each expanded state, in the order of the states. */
  private readonly numbers = new IntList();
  /** For each register: its values, and the state from which each one holds. */
  private readonly writes = new Map<number, { states: number[]; values: Value[] }>();
  private expanded = 0;

  /** `registers`: their values before the search. */
  constructor(registers: ReadonlyMap<number, Value>) {
    for (const [register, value] of registers) this.recordWrite(register, value);
  }

  /** To be called when the next state, in breadth-first order, has all its successors. */
  recordState(progress: SearchProgress): void {
    for (const field of fields) this.numbers.push(progress[field] ?? progress.depth);
    this.expanded++;
  }

  recordWrite(register: number, value: Value): void {
    const writes = this.writes.get(register) ?? { states: [], values: [] };
    this.writes.set(register, writes);
    if (writes.states.at(-1) !== this.expanded) writes.states.push(this.expanded);
    writes.values[writes.states.length - 1] = value;
  }

  progressAt(state: number): SearchProgress {
    const at = (field: (typeof fields)[number]): number =>
      this.numbers.at(state * fields.length + fields.indexOf(field));
    return {
      distinct: at('distinct'),
      generated: at('generated'),
      depth: at('depth'),
      diameter: at('diameter'),
      queue: at('queue'),
      seconds: at('seconds'),
    };
  }

  registerAt(state: number, register: number): Value | undefined {
    const { states = [], values = [] } = this.writes.get(register) ?? {};
    let low = 0;
    for (let high = states.length; low < high; ) {
      const middle = (low + high) >>> 1;
      if ((states[middle] as number) <= state) low = middle + 1;
      else high = middle;
    }
    return values[low - 1];
  }
}
