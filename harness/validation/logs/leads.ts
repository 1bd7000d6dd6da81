/**
 * Finds the lines of plain text that may only quote an event. A logger puts the same kind of prefix
 * before each message, so a match is doubtful if it has more words before it than other matches
 * have.
 */
import { isProse } from './prefix.ts';

interface Lead {
  readonly index: number;
  /** Equal for the matches of one rule in one layout. */
  readonly group: string;
  readonly words: number;
  /** The first example. */
  readonly text: string;
  readonly at: string;
}

export class Leads {
  readonly #leads = new Map<string, Lead>();

  /** Returns an index, which is equal for leads that are equally doubtful. */
  add(group: string, text: string, at: string): number {
    const words = text === '' ? 0 : text.split(' ').length;
    const key = `${words} ${isProse(text)} ${group}`;
    const lead = this.#leads.get(key) ?? { index: this.#leads.size, group, words, text, at };
    this.#leads.set(key, lead);
    return lead.index;
  }

  doubtful(): readonly Lead[] {
    const all = [...this.#leads.values()];
    return all.filter(({ group, words, text }) =>
      all.some((other) => other.words < words && (other.group === group || isProse(text))),
    );
  }
}
