/**
 * The rows of each run of a pair, less the rows that every run has left as they were at the start.
 * Those rows are equal in all runs, and there may be many of them.
 */
import type { Tables } from '../oracles/generated.ts';

type View = Record<string, readonly unknown[]>;

/** Equal rows, under their text. */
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

  /** When a later run is the first to change a row, that row is added to the earlier views. */
  viewOf(tables: Tables, names: Iterable<string>): Tables {
    const view: View = {};
    for (const name of names) {
      if (!this.#untouched.has(name)) this.#untouched.set(name, grouped(this.#start[name]));
      const untouched = this.#untouched.get(name)!;
      const groups = grouped(tables[name]);
      const touched: unknown[] = [];
      for (const [text, rows] of untouched) {
        if (groups.get(text)?.length === rows.length) groups.delete(text);
        else {
          untouched.delete(text);
          for (const row of rows) touched.push(row);
        }
      }
      for (const earlier of this.#views) earlier[name] = [...(earlier[name] ?? []), ...touched];
      view[name] = [...groups.values()].flat();
    }
    this.#views.push(view);
    return view;
  }
}
