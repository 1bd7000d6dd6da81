/**
 * Finds the rules that match no line. Such a rule may be for a rare event. But if a line without a
 * rule has most of its words, the message has probably been reworded, and events were skipped.
 */
import type { LogMapping } from './log-mapping.ts';
import { patternOf } from './pattern.ts';
import type { Unread } from './skipped.ts';

type Place = Omit<Unread, 'why' | 'text'>;

interface Unused {
  readonly words: readonly string[];
  /** By file: the first line that resembles the rule. */
  readonly similar: Map<string, Place>;
}

export class UnusedRules {
  readonly #unused = new Map<string, Unused>();

  constructor({ events }: LogMapping) {
    for (const [key, rules] of events) {
      const words = [...wordsOf(patternOf(key).literals.join(' '))];
      if (rules.length > 0) this.#unused.set(key, { words, similar: new Map() });
    }
  }

  /** A line has matched the rule. */
  use(key: string): void {
    this.#unused.delete(key);
  }

  /** A line that no rule matches. */
  compare(message: string, place: Place): void {
    let found: ReadonlySet<string> | undefined;
    for (const { words, similar } of this.#unused.values()) {
      if (similar.has(place.file)) continue;
      found ??= wordsOf(message);
      const shared = words.filter((word) => found?.has(word));
      if (2 * shared.length > words.length) similar.set(place.file, place);
    }
  }

  /** The lines that may be events of an unused rule. */
  suspects(): readonly Unread[] {
    return [...this.#unused].flatMap(([key, { similar }]) =>
      [...similar.values()].map((place) => ({
        ...place,
        why: '',
        text: `no line matches the event ${JSON.stringify(key)}, and ${place.file}:${place.line} has most of its words: correct the rule, or skip that message with _`,
      })),
    );
  }

  remarks(): readonly string[] {
    return [...this.#unused.keys()].map(
      (key) => `no line matches the event ${JSON.stringify(key)}`,
    );
  }
}

const fillers = new Set('a an the to of for in on at by as is was has been from with'.split(' '));

/** The irregular verbs that are common in logs, each with its other forms. */
const verbs = [
  'become became',
  'begin began begun',
  'choose chose chosen',
  'find found',
  'get got',
  'give gave given',
  'hold held',
  'leave left',
  'lose lost',
  'pay paid',
  'run ran',
  'send sent',
  'take took taken',
  'win won',
  'write wrote written',
].map((forms) => forms.split(' '));
const infinitives = new Map(
  verbs.flatMap(([infinitive = '', ...forms]) => forms.map((form) => [form, infinitive] as const)),
);

/** The stems of a text's words, so that "wrote a record" and "recordWritten" have the same. */
function wordsOf(text: string): ReadonlySet<string> {
  const words =
    text
      .replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')
      .toLowerCase()
      .match(/\p{L}+/gu) ?? [];
  return new Set(words.filter((word) => !fillers.has(word)).map(stemOf));
}

function stemOf(word: string): string {
  return (infinitives.get(word) ?? word)
    .replace(/(?<=..)(?:ing|ion|ed|es|e|s)$/, '')
    .replace(/(.)\1$/, '$1');
}
