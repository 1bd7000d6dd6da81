/**
 * Decides whether a concurrent run has left the rows of some serial order. `Serial` does that for
 * recorded histories, so each run is presented to it as a history with one operation per request.
 * Statuses are not compared. A request that has answered with an error may be missing from the
 * order, if it left no rows.
 */
import type { Operation } from '../../harness/consistency/history.ts';
import type { Finding } from '../finding.ts';
import type { Tables } from '../oracles/generated.ts';
import { Serial, type Surplus } from '../oracles/serial.ts';
import { type Input, Recording } from '../run/recording.ts';
import { ChangedRows } from './changed-rows.ts';
import type { Side } from './schedules.ts';

/** Plays these requests one at a time, from the rows at the start, and returns the final rows. */
export type PlaySerial = (order: readonly Side[], marksSequences: boolean) => Promise<Tables>;

/**
 * The seed of the one serial repeat whose sequences start from other numbers. That repeat reveals
 * the values which are derived from an id.
 */
const markedSeed = 2;
/**
 * The seed of the first concurrent run. It lies above the seeds of `Serial`'s own repeats, so that
 * each run gets a repeat that is made after it.
 */
const firstSeed = 100;

export class Oracle {
  readonly #serial: Serial;
  readonly #rows: ChangedRows;
  readonly #areTwins: boolean;
  readonly #began = performance.now();
  /** The tables that some run has changed. The others are equal in all runs, and may be large. */
  readonly #changed = new Set<string>();
  #seed = firstSeed;

  constructor(start: Tables, areTwins: boolean, play: PlaySerial) {
    this.#rows = new ChangedRows(start);
    this.#areTwins = areTwins;
    this.#serial = new Serial(async ({ clients, seed, marksSequences = false }) => {
      // `Serial` asks for an order as the calls of one client. The type of a call is its side.
      const calls = clients[0]!.filter(({ type }) => type !== '');
      const order = calls.map(({ type }) => Number(type) as Side);
      const tables = await play(order, marksSequences || seed === markedSeed);
      return this.#record(order, [], tables);
    });
  }

  /**
   * Returns the finding for a concurrent run, or undefined if some serial order leaves its rows.
   */
  async check(
    hasNewErrorBySide: readonly boolean[],
    tables: Tables,
  ): Promise<(Finding & { readonly surplus?: Surplus }) | undefined> {
    const actual = this.#record([0, 1], hasNewErrorBySide, tables);
    actual.seed = this.#seed++;
    return (await this.#serial.check(actual)) ?? actual.doubt;
  }

  /** Adds tables to the comparison. It must be called for each run, before that run is checked. */
  noteChanged(tables: Iterable<string>): void {
    for (const table of tables) this.#changed.add(table);
  }

  /** Adds a run's rows to `#rows`, and returns the run as a history. */
  #record(
    order: readonly Side[],
    hasNewErrorBySide: readonly boolean[],
    tables: Tables,
  ): Recording {
    const recording = new Recording(false);
    for (const [at, side] of order.entries()) {
      const input: Input = { type: String(this.#areTwins ? 0 : side) };
      // The outcome `info` means that the operation may or may not have taken effect.
      const ending: Pick<Operation, 'outcome' | 'return'> = hasNewErrorBySide[at]
        ? { outcome: 'info', return: Infinity }
        : { outcome: 'ok', return: 1 };
      recording.history.push({ process: `c${side + 1}`, input, invoke: 0, ...ending });
      recording.argumentsOf.set(input, []);
      recording.times.set(input, { start: 0, end: 0 });
    }
    recording.tables = this.#rows.addRun(tables, this.#changed);
    // The clock is real, so times may differ by as much as the whole race has taken.
    recording.lastMillis = performance.now() - this.#began;
    return recording;
  }
}
