/**
 * Records the values of TLCGet just after each state was expanded. TLC evaluates the state
 * predicates of a temporal property at that moment, and trace validation relies on it:
 * `[](TLCGet("queue") > 0 \/ AtEndOfLog)`. The engine evaluates them after the search, so it looks
 * the values up here.
 */
import type { SearchProgress } from './explore/search-result.ts';
import { IntList } from './explore/state-table.ts';
import type { Register } from './modules/host.ts';
import type { Value } from './values/value.ts';

const fields = [
  'distinct',
  'generated',
  'depth',
  'diameter',
  'initial',
  'queue',
  'seconds',
] as const;

export class RunHistory {
  /** The `fields` of each expanded state, in the order of expansion. */
  private readonly numbers = new IntList();
  /** For each row, its position in that order. */
  private readonly positions = new IntList();
  /** For each register: its values, and the position from which each one holds. */
  private readonly writes = new Map<Register, { states: number[]; values: Value[] }>();
  private expanded = 0;

  /** `registers`: their values before the search. */
  constructor(registers: ReadonlyMap<Register, Value>) {
    for (const [register, value] of registers) this.recordWrite(register, value);
  }

  /** To be called when a state has all its successors. */
  recordState(row: number, progress: SearchProgress): void {
    while (this.positions.size <= row) this.positions.push(-1);
    this.positions.set(row, this.expanded);
    for (const field of fields) this.numbers.push(progress[field] ?? progress.depth);
    this.expanded++;
  }

  recordWrite(register: Register, value: Value): void {
    const writes = this.writes.get(register) ?? { states: [], values: [] };
    this.writes.set(register, writes);
    if (writes.states.at(-1) !== this.expanded) writes.states.push(this.expanded);
    writes.values[writes.states.length - 1] = value;
  }

  progressAt(row: number): SearchProgress {
    const state = this.positions.at(row);
    const at = (field: (typeof fields)[number]): number =>
      this.numbers.at(state * fields.length + fields.indexOf(field));
    return {
      distinct: at('distinct'),
      generated: at('generated'),
      depth: at('depth'),
      diameter: at('diameter'),
      initial: at('initial'),
      queue: at('queue'),
      seconds: at('seconds'),
    };
  }

  registerAt(row: number, register: Register): Value | undefined {
    const state = this.positions.at(row);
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
