/**
 * Reduces the rows of each run of a pair to a *view*, which leaves out the rows that no run has
 * changed. Those rows are equal in all runs, and there may be many of them.
 */
import type { Tables } from '../oracles/generated.ts';

type View = Record<string, readonly unknown[]>;

/** Groups equal rows, under their JSON text. */
function grouped(rows: readonly unknown[] = []): Map<string, unknown[]> {
  const groups = new Map<string, unknown[]>();
  for (const row of rows) {
    const text = JSON.stringify(row);
    (groups.get(text) ?? groups.set(text, []).get(text)!).push(row);
  }
  return groups;
}

export class ChangedRows {
  readonly #start: Tables;
  /** For each table, the rows of the start that no run has changed so far. */
  readonly #untouched = new Map<string, Map<string, unknown[]>>();
  readonly #views: View[] = [];

  constructor(start: Tables) {
    this.#start = start;
  }

  /**
   * Adds a run, and returns its view of the named tables. This also changes the views that were
   * returned earlier: if this run is the first to change a row, that row is added to each of them.
   */
  addRun(tables: Tables, names: Iterable<string>): Tables {
    const view: View = {};
    for (const name of names) {
      if (!this.#untouched.has(name)) this.#untouched.set(name, grouped(this.#start[name]));
      const untouched = this.#untouched.get(name)!;
      const groups = grouped(tables[name]);
      const newlyTouched: unknown[] = [];
      for (const [text, rows] of untouched) {
        const isStillUntouched = groups.get(text)?.length === rows.length;
        if (isStillUntouched) groups.delete(text);
        else {
          untouched.delete(text);
          for (const row of rows) newlyTouched.push(row);
        }
      }
      for (const earlier of this.#views)
        earlier[name] = [...(earlier[name] ?? []), ...newlyTouched];
      view[name] = [...groups.values()].flat();
    }
    this.#views.push(view);
    return view;
  }
}
