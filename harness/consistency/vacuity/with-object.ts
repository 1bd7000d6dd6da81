/**
 * Spoils a history as a system would that loses, delays or repeats updates. The object tells what
 * each operation returns in other states. An output that is the same in all of them, such as the
 * acknowledgement of a write, is left alone: rejecting a changed one would prove nothing.
 */
import type { History, Operation } from '../history.ts';
import { partitions } from '../linearizability/linearizability.ts';
import { type AnyObject, startingFrom } from '../linearizability/steps.ts';
import { contentKey, isSameAnswer } from '../plain.ts';
import { type Lack, otherThan, type Spoiler } from './spoiled.ts';

/** Limits for one history. States may grow with each update, so their number is limited too. */
const answersMax = 50_000;
const statesMax = 1_000;
const sequencesMax = 64;
const aloneMax = 4;

/** A state that a faulty system could be in. */
interface Reached {
  readonly state: unknown;
  /** The invocation of the last update that led here. No output can show the state earlier. */
  readonly since: number;
  readonly isAcknowledged: boolean;
}

/** Throws RangeError at the limit on answers. */
export function* spoilWithObject(history: History, given: AnyObject): Spoiler<History> {
  const object = limited(given, answersMax + 2 * history.length);
  yield* withoutUpdates(history, object);
  const isObserver = (one: Operation): boolean => one.outcome === 'ok' && !isBlind(one, object);
  if (!history.some(isObserver)) return 'observation';
  let isAcknowledged = false;
  for (const [, indices] of partitions(history, object)) {
    const part = indices.map((index) => history[index]!);
    const observers = part.filter(isObserver);
    isAcknowledged ||= part.some((one) => one.outcome === 'ok' && !isObserver(one));
    if (observers.length === 0) continue;
    const states = statesOf(part, object);
    if (states === undefined) return undefined;
    isAcknowledged ||= states.some((reached) => reached.isAcknowledged);
    for (const observer of observers) yield* inOtherStates(history, observer, { object, states });
  }
  for (const one of computedOutputs(history, object).slice(0, aloneMax))
    yield [{ ...one, output: otherThan(one.output) }];
  return lackOf(history, object, isAcknowledged);
}

/** The same object, with a limit on the answers that it gives. */
function limited(object: AnyObject, most: number): AnyObject {
  let left = most;
  const apply: AnyObject['apply'] = (state, input, observed) => {
    const answers = object.apply(state, input, observed);
    left -= Math.max(answers.length, 1);
    if (left < 0) throw new RangeError('too many answers');
    return answers;
  };
  const { collection, additive } = object;
  return {
    ...startingFrom(object, object.initial),
    ...(collection && { collection }),
    ...(additive && { additive }),
    apply,
  };
}

/** Each operation whose output needs an update, as a history of its own. */
function* withoutUpdates(history: History, object: AnyObject): Generator<History> {
  let count = 0;
  for (const one of history) {
    if (one.outcome !== 'ok' || isBlind(one, object)) continue;
    if (outputsIn(object.initial, one, object).some((output) => isSameAnswer(output, one.output)))
      continue;
    yield [one];
    if (++count === aloneMax) return;
  }
}

function* inOtherStates(
  history: History,
  observer: Operation,
  { object, states }: { readonly object: AnyObject; readonly states: readonly Reached[] },
): Generator<History> {
  const tried = new Set<string>();
  const initial: Reached = { state: object.initial, since: -Infinity, isAcknowledged: false };
  for (const { state, since, isAcknowledged } of [initial, ...states]) {
    if (since > observer.return) continue;
    const outputs = outputsIn(state, observer, object);
    // The operation would block in this state, so it must not complete before a later update.
    if (outputs.length === 0 && isAcknowledged) {
      const kept = history.filter((one) => one.invoke <= since && one !== observer);
      const ends = kept.map((one) => (one.outcome === 'info' ? one.invoke : one.return));
      const invoke = ends.reduce((last, end) => Math.max(last, end), since) + 1;
      yield [...kept, { ...observer, invoke, return: invoke + 1 }];
    }
    for (const output of outputs) {
      if (isSameAnswer(output, observer.output)) continue;
      const key = `${isAcknowledged} ${contentKey(output)}`;
      if (tried.has(key)) continue;
      tried.add(key);
      if (isAcknowledged) yield [{ ...observer, output }];
      if (isAcknowledged || state === object.initial)
        yield history.map((one) => (one === observer ? { ...one, output } : one));
    }
  }
}

function outputsIn(state: unknown, one: Operation, object: AnyObject): unknown[] {
  return object.apply(state, one.input, one).map(({ output }) => output);
}

/**
 * The states after the updates in their order, in reverse, repeated, and in all short sequences.
 */
function statesOf(part: History, object: AnyObject): Reached[] | undefined {
  const updates = part
    .filter((one) => one.outcome !== 'fail' && !isRead(one, object))
    .sort((a, b) => a.invoke - b.invoke);
  if (updates.length > statesMax) return undefined;
  const initial: Reached = { state: object.initial, since: -Infinity, isAcknowledged: false };
  const found = new Map<string, Reached>();
  const after = (from: Reached, update: Operation): Reached => {
    const answers = object.apply(from.state, update.input, update);
    const answer = answers.find(({ output }) => isSameAnswer(output, update.output)) ?? answers[0];
    if (answer === undefined || answer.state === from.state) return from;
    const key = object.key(answer.state);
    if (key === object.key(from.state)) return from;
    const isAcknowledged = from.isAcknowledged || update.outcome === 'ok';
    const next = {
      state: answer.state,
      since: Math.max(from.since, update.invoke),
      isAcknowledged,
    };
    const name = `${isAcknowledged} ${key}`;
    if (next.since < (found.get(name)?.since ?? Infinity)) found.set(name, next);
    return next;
  };
  updates.reduce(after, initial);
  updates.reduceRight(after, initial);
  for (const update of updates) after(after(initial, update), update);
  let level = [initial];
  for (let depth = 0; depth < updates.length; depth++) {
    if (level.length * updates.length > sequencesMax) break;
    level = level.flatMap((from) => updates.map((update) => after(from, update)));
  }
  return [...found.values()];
}

function isRead({ input, output, outcome }: Operation, object: AnyObject): boolean {
  return outcome === 'ok' && object.isRead?.(input, output) === true;
}

/** Whether the object declares the operation an update that returns nothing, in every state. */
function isBlind({ input, output }: Operation, object: AnyObject): boolean {
  if ((output ?? null) !== null) return false;
  return (
    object.asRegister?.(input, output)?.type === 'write' ||
    object.collection?.access(input, output)?.type === 'insert' ||
    (object.additive !== undefined && object.isRead?.(input, output) === false)
  );
}

function isUpdate(one: Operation, object: AnyObject): boolean {
  const before = object.key(object.initial);
  return object.apply(object.initial, one.input).some(({ state }) => object.key(state) !== before);
}

/**
 * Whether an acknowledged operation changes the object's state. If none does in any history, a
 * system that stores nothing passes, even though other outputs would have been rejected.
 */
export function changesState(history: History, object: AnyObject): boolean {
  try {
    return history.some((call) => call.outcome === 'ok' && isUpdate(call, object));
  } catch {
    // A user's object may refuse an operation in the initial state, so it has other states.
    return true;
  }
}

/**
 * Operations that return data without depending on an update, as the calls of a memoized function
 * do. Their outputs can be wrong. A constant acknowledgement or an echo of an argument is no data.
 */
function computedOutputs(history: History, object: AnyObject): Operation[] {
  const hasUpdates = history.some((one) => isUpdate(one, object));
  const first = new Map<unknown, unknown>();
  return history.filter((one) => {
    const { input, output, outcome } = one;
    if (outcome !== 'ok' || otherThan(output) === undefined) return false;
    if (!hasUpdates) return true;
    const { type, ...fields } = Object(input);
    const parts = [input, ...Object.values(fields)];
    if (parts.some((part) => isSameAnswer(part, output))) return false;
    if (!first.has(type)) first.set(type, output);
    if (!isSameAnswer(first.get(type), output)) return true;
    const isData = typeof output === 'number' || (typeof input === 'object' && parts.length === 1);
    return isData && typeof output !== 'boolean' && isUpdate(one, object);
  });
}

function lackOf(history: History, object: AnyObject, isAcknowledged: boolean): Lack {
  if (isAcknowledged) return 'observation';
  const isUnacknowledged = (one: Operation): boolean =>
    one.outcome !== 'ok' && isUpdate(one, object);
  return history.some(isUnacknowledged) ? 'acknowledgement' : 'update';
}
