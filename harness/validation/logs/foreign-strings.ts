/**
 * Finds logged strings that the specification cannot have, such as `N1` for `n1`. Some
 * specifications accept any string in a field. Such a field shows in an earlier line of the file,
 * which was explained although its string was foreign too.
 */
import type { StoredEvent } from './log-file.ts';
import type { Fields } from './log-records.ts';
import { typed, withLeaves } from './readings.ts';

const samplesMax = 256;

export class ForeignStrings {
  /** By file and field: the first strings, each with its first line. */
  readonly #samples = new Map<string, Map<string, number>>();

  add({ file, line, values }: StoredEvent): void {
    for (const [name, value] of Object.entries(values)) {
      const samples = this.#samples.get(`${file} ${name}`) ?? new Map<string, number>();
      this.#samples.set(`${file} ${name}`, samples);
      if (samples.size < samplesMax)
        for (const text of stringsIn(value)) if (!samples.has(text)) samples.set(text, line);
    }
  }

  /**
   * Why a rejection of the event may be due to its notation. `logged` are its values without a
   * replacement.
   */
  caveatOf(
    { file, line }: StoredEvent,
    logged: Fields,
    isKnown: (text: string) => boolean,
  ): string | undefined {
    for (const [name, value] of Object.entries(logged)) {
      const foreign = stringsIn(value).find((text) => !isKnown(text));
      if (foreign === undefined || this.#firstForeign(`${file} ${name}`, isKnown) < line) continue;
      return `${JSON.stringify(foreign)} occurs nowhere in the specification or its configuration; if it stands for one of their values, replace it through "values" in the mapping`;
    }
    return undefined;
  }

  #firstForeign(field: string, isKnown: (text: string) => boolean): number {
    for (const [text, line] of this.#samples.get(field) ?? []) if (!isKnown(text)) return line;
    return Infinity;
  }
}

/** Without those that spell a number or a Boolean. */
function stringsIn(value: unknown): readonly string[] {
  const found: string[] = [];
  withLeaves(value, (leaf) => typeof leaf === 'string' && typed(leaf) === leaf && found.push(leaf));
  return found;
}
