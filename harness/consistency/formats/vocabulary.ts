/**
 * Says how the operations of each built-in object appear in the events of Jepsen and Porcupine. An
 * object has a *vocabulary*, with one *word* for each of its operations. For example, the word
 *
 *     cas: { f: ['cas'], fields: ['from', 'to'], answer: 'took place or failed' }
 *
 * makes the event `{:f :cas, :value [1 2]}` the input `{ type: 'cas', from: 1, to: 2 }`. The table
 * is used in both directions: interpret.ts reads with it, and write-events.ts writes with it.
 */
import type { Operation } from '../history.ts';
import { contentKey } from '../plain.ts';

export interface Word {
  /** The values of :f. The first is written; all are accepted when reading. */
  readonly f: readonly string[];
  /**
   * The fields of the input that come from the invocation's :value. A single field is that value
   * itself. Several fields are the items of a vector, or the entries of a map.
   */
  readonly fields: readonly string[];
  /**
   * Where the output of the operation comes from:
   *
   * - `value`: it is the completion's :value.
   * - `members`: it is the completion's :value, which is a list in any order.
   * - `nothing`: it is always `null`.
   * - `took place`: it is true, unless the completion's :value is false.
   * - `took place or failed`: the same, but some formats write the output false as :fail.
   */
  readonly answer: 'value' | 'members' | 'nothing' | 'took place' | 'took place or failed';
  /** Other forms in which real systems return the result (replies.ts). */
  readonly reply?: 'flag' | 'count' | 'token' | 'ignored';
  /**
   * Set for a drain. Its event stands for several operations of this type: one for each value in
   * the result, and a last one that finds nothing.
   */
  readonly each?: string;
  /** The input has a field `owner`, which is the process of the event. */
  readonly owned?: true;
  /** The fields may be lists and maps too. */
  readonly isCompound?: true;
  /** Fields with a stricter type than any scalar. */
  readonly kinds?: Readonly<Record<string, keyof typeof kindsOfFields>>;
}

/** The names are shown in messages. A `value` is any scalar but `null`. */
const kindsOfFields = {
  number: (value: unknown) => typeof value === 'number',
  'whole number': (value: unknown) => Number.isSafeInteger(value),
  'natural number': (value: unknown) => Number.isSafeInteger(value) && (value as number) >= 0,
  value: (value: unknown) => value !== null,
};

export interface Vocabulary {
  /** Keyed by the input's `type`. */
  readonly words: Readonly<Record<string, Word>>;
  /**
   * Every operation has a key: in :key, or first in :value (jepsen.independent). Histories of other
   * objects may have keys too, and then describe one object per key.
   */
  readonly keyed?: true;
}

// The words that several objects share, and functions that build a word from its :f.
const read: Word = { f: ['read'], fields: [], answer: 'value' };
const write: Word = { f: ['write'], fields: ['value'], answer: 'nothing' };
const cas: Word = { f: ['cas'], fields: ['from', 'to'], answer: 'took place or failed' };
const compound = (word: Word): Word => ({ ...word, isCompound: true });
const takingValue = (f: string): Word => ({ f: [f], fields: ['value'], answer: 'nothing' });
/** An insertion into a collection. It cannot insert `null`, which a read returns for "empty". */
const insertion = (f: string): Word => ({ ...takingValue(f), kinds: { value: 'value' } });
const returningValue = (f: string): Word => ({ f: [f], fields: [], answer: 'value' });
const contains: Word = { f: ['contains'], fields: ['value'], answer: 'value', reply: 'flag' };
const members: Word = { f: ['read', 'members'], fields: [], answer: 'members' };
const ofSets: Vocabulary['words'] = {
  add: { ...takingValue('add'), f: ['add', 'broadcast'], reply: 'flag' },
  remove: { ...takingValue('remove'), reply: 'flag' },
  contains,
  members,
};

/** Keyed by the object's name. */
export const vocabularies: Readonly<Record<string, Vocabulary>> = {
  register: { words: { read, write: compound(write) } },
  'cas-register': { words: { read, write: compound(write), cas: compound(cas) } },
  kv: {
    keyed: true,
    words: {
      get: { ...read, f: ['get', 'read'] },
      put: { ...write, f: ['put', 'write'] },
      append: insertion('append'),
      delete: { f: ['delete'], fields: [], answer: 'nothing', reply: 'ignored' },
      cas,
    },
  },
  set: { words: ofSets },
  'snapshot-set': { words: ofSets },
  counter: {
    words: {
      read: { ...read, reply: 'count' },
      add: { f: ['add'], fields: ['amount'], answer: 'nothing', kinds: { amount: 'whole number' } },
      addAndGet: {
        f: ['add-and-get'],
        fields: ['amount'],
        answer: 'value',
        reply: 'count',
        kinds: { amount: 'whole number' },
      },
    },
  },
  queue: {
    words: {
      enqueue: insertion('enqueue'),
      dequeue: returningValue('dequeue'),
      drain: { f: ['drain'], fields: [], answer: 'members', each: 'dequeue' },
    },
  },
  stack: { words: { push: insertion('push'), pop: returningValue('pop') } },
  'priority-queue': {
    words: {
      insert: {
        f: ['insert'],
        fields: ['priority'],
        answer: 'nothing',
        kinds: { priority: 'number' },
      },
      removeMin: returningValue('remove-min'),
    },
  },
  lock: {
    words: {
      acquire: { f: ['acquire', 'lock'], fields: [], answer: 'took place', owned: true },
      release: { f: ['release', 'unlock'], fields: [], answer: 'took place', owned: true },
    },
  },
  mutex: {
    words: {
      acquire: { f: ['acquire', 'lock'], fields: [], answer: 'took place' },
      release: { f: ['release', 'unlock'], fields: [], answer: 'took place' },
    },
  },
  'fencing-lock': {
    words: {
      acquire: { f: ['acquire'], fields: [], answer: 'value', reply: 'token', owned: true },
      release: {
        f: ['release'],
        fields: ['token'],
        answer: 'took place',
        owned: true,
        kinds: { token: 'whole number' },
      },
      write: {
        f: ['write'],
        fields: ['token', 'value'],
        answer: 'took place',
        kinds: { token: 'whole number' },
      },
      read,
    },
  },
  log: {
    words: {
      append: { ...insertion('append'), answer: 'value' },
      read: {
        f: ['read'],
        fields: ['position'],
        answer: 'value',
        kinds: { position: 'whole number' },
      },
      length: { f: ['length'], fields: [], answer: 'value' },
    },
  },
  'unique-ids': { words: { generate: returningValue('generate') } },
  echo: { words: { echo: { ...takingValue('echo'), answer: 'value' } } },
  bank: {
    words: {
      balances: { ...read, f: ['read'] },
      transfer: {
        f: ['transfer'],
        fields: ['from', 'to', 'amount'],
        answer: 'took place',
        kinds: { amount: 'natural number' },
      },
    },
  },
};

/** The vocabulary entry for an operation's input. Throws TypeError if there is none. */
export function wordFor({ words }: Vocabulary, { input }: Operation): Word {
  const word = words[(input as { type: string }).type];
  if (word === undefined) throw new TypeError(`the format has no :f for ${contentKey(input)}`);
  return word;
}

/** Returns why an untrusted input is invalid for the object, or `undefined` if it is valid. */
export function inputProblem({ words, keyed }: Vocabulary, input: unknown): string | undefined {
  if (typeof input !== 'object' || input === null) return 'its input is not an object';
  const { type } = input as { type?: unknown };
  const word = typeof type === 'string' && Object.hasOwn(words, type) ? words[type] : undefined;
  if (word === undefined || word.each !== undefined)
    return `there is no operation ${contentKey(type)}; there are ${namesOf(words)}`;
  const needed = [...(keyed ? ['key'] : []), ...(word.owned ? ['owner'] : []), ...word.fields];
  const missing = needed.find((name) => !fits(word, (input as Record<string, unknown>)[name]));
  if (missing !== undefined)
    return `its input has no ${word.isCompound ? '' : 'scalar '}field ${missing}`;
  return kindProblem(word, input as Record<string, unknown>);
}

const namesOf = (words: Vocabulary['words']) =>
  Object.keys(words)
    .filter((type) => words[type]!.each === undefined)
    .join(', ');

/** Returns why a field of the input lacks its stricter type, or `undefined` if all have theirs. */
export function kindProblem({ kinds }: Word, input: Record<string, unknown>): string | undefined {
  if (kinds === undefined) return undefined;
  for (const [field, kind] of Object.entries(kinds))
    if (!kindsOfFields[kind](input[field]))
      return `its ${field} is ${contentKey(input[field])}, not a ${kind}`;
  return undefined;
}

/** Whether the value can be a field of the operation. */
export function fits({ isCompound }: Word, value: unknown): boolean {
  return isCompound ? value !== undefined : isScalar(value);
}

export function isScalar(value: unknown): boolean {
  const type = typeof value;
  return type === 'number' || type === 'string' || type === 'boolean' || value === null;
}
