/**
 * Translates events and recorded operations into an object's operations, using its vocabulary. Any
 * object may be instantiated once per key (jepsen.independent): the input then has a `key`, and the
 * history is checked key by key.
 */
import type { History, Operation } from '../history.ts';
import { contentKey, sameContent } from '../plain.ts';
import { isReply } from './completed-value.ts';
import type { HistoryEvent, Interpret } from './events.ts';
import { Keys } from './keys.ts';
import type { Notes } from './notes.ts';
import {
  fits,
  inputProblem,
  isScalar,
  kindProblem,
  type Vocabulary,
  type Word,
  wordFor,
} from './vocabulary.ts';

export interface Reading {
  readonly format: string;
  readonly notes: Notes;
  /** Whether a pair is one value, such as [version value], and not [key value]. */
  readonly hasPairs?: boolean;
}

/** Returns an interpreter for the events of one history. */
export function interpreter(
  { words, keyed }: Vocabulary,
  { format, notes, hasPairs }: Reading,
): Interpret {
  const types = new Map<string, string>();
  for (const [type, { f }] of Object.entries(words)) for (const name of f) types.set(name, type);
  const keys = new Keys();
  const isFilled = format === 'porcupine-kv';
  let hasKeys: boolean | undefined = keyed;
  let hasBegun = false;
  return (invocation, completion) => {
    const type = types.get(invocation.f);
    if (type === undefined) {
      if (hasBegun || !isSetup(invocation, completion)) return noWord(invocation, types);
      notes.add(
        'init',
        invocation.line,
        () => 'init is no operation of the object, and is skipped',
      );
      return [];
    }
    hasBegun = true;
    const word = words[type]!;
    hasKeys ??= hasPairs ? invocation.key !== undefined : isKeyed(invocation, word);
    const strayKey = hasKeys ? undefined : keyProblem(invocation, word, notes);
    if (strayKey !== undefined) return strayKey;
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
    const given = withArguments(word, asked, answered, notes);
    if (typeof given === 'string') return given;
    const wrong = addFields(input, given, word) ?? kindProblem(word, input);
    if (wrong !== undefined) return wrong;
    const { outcome, output } = answerOf(word, answered);
    return { input, outcome, output };
  };
}

/** For a history without keys: a key would be dropped, and a pair may have been meant as one. */
function keyProblem(invocation: HistoryEvent, word: Word, notes: Notes): string | undefined {
  const { f, key, line } = invocation;
  if (!isKeyed(invocation, word)) return undefined;
  if (key !== undefined || (word.answer === 'value' && word.fields.length === 0))
    return `this ${f} has a key, and earlier operations have none`;
  if (word.isCompound)
    notes.add('pair', line, () => 'a pair is one value, because no read is invoked as [key nil]');
  return undefined;
}

/** An operation that prepares the system before the test, and has no value. */
function isSetup(invocation: HistoryEvent, completion: HistoryEvent | undefined): boolean {
  return invocation.f === 'init' && (invocation.value ?? completion?.value ?? null) === null;
}

/** The event that has the arguments of an operation, or what is wrong with the completion. */
function withArguments(
  word: Word,
  invocation: HistoryEvent,
  completion: HistoryEvent | undefined,
  notes: Notes,
): HistoryEvent | string {
  if (word.fields.length === 0 || word.answer === 'value' || completion?.type !== 'ok')
    return invocation;
  const { f, line, value = null } = completion;
  const invoked = invocation.value ?? null;
  if (value === null || sameContent(value, invoked)) return invocation;
  if (value === false && word.answer === 'nothing' && word.reply === undefined)
    return `${f} returned false; an operation that was refused ends in :fail`;
  if (typeof value === 'boolean' && word.answer !== 'nothing') return invocation;
  const change = (): string =>
    `${f} was invoked with ${shown(invoked)} and completed with ${shown(value)}`;
  if (isReply(word, invoked, value) || addFields({}, completion, word) !== undefined) {
    notes.add(`${f} reply`, line, () => `${change()}, which is taken as a reply and not checked`);
    return invocation;
  }
  notes.add(`${f} value`, line, () => `${change()}; the completion's value counts, as in Knossos`);
  return completion;
}

function noWord({ f, value }: HistoryEvent, types: ReadonlyMap<string, string>): string {
  const isTransaction = Array.isArray(value) && Array.isArray(value[0]);
  const hint = isTransaction
    ? 'transactions are checked without --object'
    : `:f is one of ${[...types.keys()].join(', ')}`;
  return `there is no operation ${f}; ${hint}`;
}

/**
 * Whether an event of an unkeyed object has a key. A pair counts as [key value] unless the
 * operation takes a pair.
 */
function isKeyed({ key, value }: HistoryEvent, { fields }: Word): boolean {
  if (key !== undefined) return true;
  if (!Array.isArray(value) || value.length !== 2 || !isScalar(value[0])) return false;
  const [first, inner] = value as [unknown, unknown];
  const isEmpty = inner === null || (Array.isArray(inner) && inner.every((part) => part === null));
  if (fields.length === 0) return first !== null && isEmpty;
  return fields.length === 1 || !isScalar(inner);
}

const amounts: Readonly<Record<number, string>> = { 2: 'two', 3: 'three' };

/** Adds the invocation's arguments to the input, or returns what is wrong with them. */
function addFields(
  input: Record<string, unknown>,
  { f, value }: HistoryEvent,
  word: Word,
): string | undefined {
  const { fields } = word;
  if (fields.length === 0) return undefined;
  if (fields.length === 1 && word.isCompound && value !== undefined) {
    input[fields[0]!] = value;
    return undefined;
  }
  const isMap = typeof value === 'object' && value !== null && !Array.isArray(value);
  const given: readonly unknown[] = isMap
    ? fields.map((name) => (value as Record<string, unknown>)[name])
    : fields.length === 1
      ? [value]
      : Array.isArray(value) && value.length === fields.length
        ? value
        : [];
  const isWhole = given.length === fields.length && given.every((one) => fits(word, one));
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
  if (completion?.type === 'fail') return { input, outcome: 'fail' as const };
  if (completion?.type !== 'ok')
    return 'an incomplete drain removed unknown elements: end the history before it';
  const taken = completion.value ?? [];
  if (!Array.isArray(taken)) return `the result of drain is ${shown(taken)}, not a list`;
  // A drain ends when it finds the queue empty. Without that empty result, elements that it missed
  // would not count as lost.
  return [...taken, null].map((output) => ({ input, outcome: 'ok' as const, output }));
}

/**
 * Sorts set members by content key, as the object does. Many programs omit the value for an empty
 * set.
 */
function membersIn(answer: unknown): unknown {
  return Array.isArray(answer) ? sorted(answer) : (answer ?? []);
}

/**
 * A write's value may be a map of named arguments, `{:value 3}`. It is one if no read returns a
 * map.
 */
export function withNamedValues(history: History, notes: Notes): History {
  const isNamed = ({ input }: Operation): boolean => {
    const { value } = input as { readonly value?: unknown };
    return typeof value === 'object' && value !== null && 'value' in value;
  };
  const isMap = (value: unknown): boolean => !isScalar(value ?? null) && !Array.isArray(value);
  if (!history.some(isNamed) || history.some(({ output }) => isMap(output))) return history;
  return history.map((operation) => {
    if (!isNamed(operation)) return operation;
    const input = operation.input as { readonly value: { readonly value: unknown } };
    const { value, ...others } = input.value;
    for (const name of Object.keys(others))
      notes.add(
        `value ${name}`,
        operation.line!,
        () => `the field ${name} of the value is not used`,
      );
    return { ...operation, input: { ...input, value } };
  });
}

function sorted(members: readonly unknown[]): unknown[] {
  const key = new Map(members.map((member) => [member, contentKey(member)]));
  return members.toSorted((a, b) => (key.get(a)! < key.get(b)! ? -1 : 1));
}

/**
 * In Porcupine's histories an absent key reads as the empty string. In other formats that is an
 * ordinary value.
 */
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
  if (typeof answered === 'string' || answered.key === key || String(answered.key) === String(key))
    return answered;
  return `it was invoked with key ${key}, but completed with key ${answered.key}`;
}

/** Normalises an operation for an object, or returns why the object has no such operation. */
export type Accept = (operation: Operation) => Operation | string;

/**
 * Validates and normalises recorded operations, for example by sorting set members. An operation
 * that should return a boolean but does not was recorded wrongly.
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
