/**
 * Translates events and recorded operations into an object's operations, using its vocabulary. Any object may be
 * instantiated once per key (jepsen.independent): the input then has a `key`, and the history is checked key by key.
 */
import type { Operation } from '../history.ts';
import { contentKey } from '../plain.ts';
import type { HistoryEvent, Interpret } from './events.ts';
import { Keys } from './keys.ts';
import {
  inputProblem,
  isScalar,
  kindProblem,
  type Vocabulary,
  type Word,
  wordFor,
} from './vocabulary.ts';

/** Returns an interpreter for the events of one history in the given format. */
export function interpreter({ words, keyed }: Vocabulary, format: string): Interpret {
  const types = new Map<string, string>();
  for (const [type, { f }] of Object.entries(words)) for (const name of f) types.set(name, type);
  const keys = new Keys();
  const isFilled = format === 'porcupine-kv';
  let hasKeys: boolean | undefined = keyed;
  return (invocation, completion) => {
    const type = types.get(invocation.f);
    if (type === undefined) return noWord(invocation, types);
    const word = words[type]!;
    hasKeys ??= isKeyed(invocation, word);
    const asked = hasKeys ? withoutKey(invocation, isFilled) : invocation;
    if (typeof asked === 'string') return asked;
    const problem = hasKeys ? keys.problem(asked.key) : undefined;
    if (problem !== undefined) return problem;
    const answered = hasKeys ? answerWithoutKey(asked, completion, isFilled) : completion;
    if (typeof answered === 'string') return answered;
    // The input is built in place: copying would dominate the time for a million operations.
    const input: Record<string, unknown> = {};
    input.type = word.each ?? type;
    if (hasKeys) input.key = String(asked.key);
    if (word.each !== undefined) return oneByOne(input, answered);
    if (word.owned) input.owner = invocation.process;
    const wrong = addFields(input, asked, word) ?? kindProblem(word, input);
    if (wrong !== undefined) return wrong;
    const { outcome, output } = answerOf(word, answered);
    return { input, outcome, output };
  };
}

function noWord({ f, value }: HistoryEvent, types: ReadonlyMap<string, string>): string {
  const isTransaction = Array.isArray(value) && Array.isArray(value[0]);
  const hint = isTransaction
    ? 'transactions are checked without --object'
    : `:f is one of ${[...types.keys()].join(', ')}`;
  return `there is no operation ${f}; ${hint}`;
}

/** Whether an event of an unkeyed object has a key. A pair counts as [key value] unless the operation takes a pair. */
function isKeyed({ key, value }: HistoryEvent, { fields }: Word): boolean {
  if (key !== undefined) return true;
  if (!Array.isArray(value) || value.length !== 2 || !isScalar(value[0])) return false;
  const [, inner] = value as [unknown, unknown];
  if (fields.length === 0) return (inner ?? null) === null;
  return fields.length === 1 || !isScalar(inner);
}

const amounts: Readonly<Record<number, string>> = { 2: 'two', 3: 'three' };

/** Adds the invocation's arguments to the input, or returns what is wrong with them. */
function addFields(
  input: Record<string, unknown>,
  { f, value }: HistoryEvent,
  { fields }: Word,
): string | undefined {
  if (fields.length === 0) return undefined;
  const isMap = typeof value === 'object' && value !== null && !Array.isArray(value);
  const given: readonly unknown[] = isMap
    ? fields.map((name) => (value as Record<string, unknown>)[name])
    : fields.length === 1
      ? [value]
      : Array.isArray(value) && value.length === fields.length
        ? value
        : [];
  const isWhole = given.length === fields.length && given.every(isScalar);
  if (!isWhole)
    return `a ${f} has ${fields.length === 1 ? 'no scalar value' : `not ${amounts[fields.length]} values`}`;
  for (let at = 0; at < fields.length; at++) input[fields[at]!] = given[at];
  return undefined;
}

type Answered = Pick<Operation, 'outcome' | 'output'>;

function answerOf(word: Word, completion: HistoryEvent | undefined): Answered {
  if (completion === undefined || completion.type === 'info') return { outcome: 'info' };
  if (completion.type === 'fail')
    return completion.isAnswer === true && word.answer === 'took place or failed'
      ? { outcome: 'ok', output: false }
      : { outcome: 'fail' };
  const { value } = completion;
  if (word.answer === 'nothing') return { outcome: 'ok', output: null };
  if (word.answer === 'members') return { outcome: 'ok', output: membersIn(value) };
  if (word.answer !== 'value') return { outcome: 'ok', output: value !== false };
  return { outcome: 'ok', output: value ?? null };
}

function oneByOne(input: object, completion: HistoryEvent | undefined) {
  if (completion?.type === 'fail') return [];
  if (completion?.type !== 'ok')
    return 'an incomplete drain removed unknown elements: end the history before it';
  const taken = completion.value ?? [];
  if (!Array.isArray(taken)) return `the result of drain is ${shown(taken)}, not a list`;
  // A drain ends when it finds the queue empty. Without that empty result, elements that it missed would not count as
  // lost.
  return [...taken, null].map((output) => ({ input, outcome: 'ok' as const, output }));
}

/** Sorts set members by content key, as the object does. Many programs omit the value for an empty set. */
function membersIn(answer: unknown): unknown {
  return Array.isArray(answer) ? sorted(answer) : (answer ?? []);
}

function sorted(members: readonly unknown[]): unknown[] {
  const key = new Map(members.map((member) => [member, contentKey(member)]));
  return members.toSorted((a, b) => (key.get(a)! < key.get(b)! ? -1 : 1));
}

/** In Porcupine's histories an absent key reads as the empty string. In other formats that is an ordinary value. */
function withoutKey(event: HistoryEvent, isFilled: boolean): HistoryEvent | string {
  const { f, key, value } = event;
  if (key === undefined) {
    if (!Array.isArray(value) || value.length !== 2)
      return `a ${f} has no key: its value is ${shown(value)}, not [key value]`;
    const { line, process, type, isAnswer = false } = event;
    return { line, process, type, f, key: value[0], value: value[1], isAnswer };
  }
  const isNothing = isFilled && value === '' && f !== 'append';
  return isNothing ? { ...event, value: null } : event;
}

function shown(value: unknown): string {
  const text = value === undefined ? 'not there' : JSON.stringify(value);
  return text.length > 60 ? `${text.slice(0, 60)}...` : text;
}

/** The completion must have the invocation's key. A completion without a result may omit it. */
function answerWithoutKey(
  { key }: HistoryEvent,
  completion: HistoryEvent | undefined,
  isFilled: boolean,
): HistoryEvent | undefined | string {
  if (completion === undefined || completion.type !== 'ok') return completion;
  if (completion.key === undefined && (completion.value ?? null) === null) return completion;
  const answered = withoutKey(completion, isFilled);
  if (typeof answered === 'string' || String(answered.key) === String(key)) return answered;
  return `it was invoked with key ${key}, but completed with key ${answered.key}`;
}

/** Normalises an operation for an object, or returns why the object has no such operation. */
export type Accept = (operation: Operation) => Operation | string;

/**
 * Validates and normalises recorded operations, for example by sorting set members. An operation that should return a
 * boolean but does not was recorded wrongly.
 */
export function acceptor(vocabulary: Vocabulary): Accept {
  const keys = new Keys();
  let hasKeys: boolean | undefined = vocabulary.keyed;
  return (operation) => {
    const { input, outcome, output } = operation;
    const problem = inputProblem(vocabulary, input);
    if (problem !== undefined) return problem;
    const { type, key } = input as { type: string; key?: unknown };
    hasKeys ??= key !== undefined;
    if (hasKeys !== (key !== undefined))
      return `some operations have a key, and this ${type} ${hasKeys ? 'has none' : 'has one'}`;
    const wrongKey = hasKeys ? keys.problem(key) : undefined;
    if (wrongKey !== undefined) return wrongKey;
    const word = wordFor(vocabulary, operation);
    if (outcome !== 'ok') return operation;
    if (word.answer.startsWith('took place') && typeof output !== 'boolean')
      return `the result of ${type} must be true or false, not ${contentKey(output)}`;
    return word.answer === 'members' ? { ...operation, output: membersIn(output) } : operation;
  };
}
