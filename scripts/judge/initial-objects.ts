/**
 * The built-in objects, each created from its initial state (--initial, as JSON). Each entry
 * describes the value it accepts, and that description is the error message for an invalid value.
 */
import {
  type AnyObject,
  bank,
  casRegister,
  contentKey,
  counter,
  fencingLock,
  keyValueStore,
  lock,
  log,
  mutex,
  priorityQueue,
  queue,
  register,
  set,
  snapshotSet,
  stack,
  type Value,
} from '../../harness/consistency/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';

interface ObjectFactory {
  /** Describes the value of --initial for this object, with an example. */
  readonly takes: string;
  /**
   * Returns `undefined` for an invalid initial state. `given` is `undefined` without the option.
   */
  from(given: unknown): AnyObject | undefined;
}

const isScalar = (value: unknown): value is Value =>
  value === null || ['string', 'number', 'boolean'].includes(typeof value);
const isNonNullScalar = (value: unknown): value is NonNullable<Value> =>
  value !== null && isScalar(value);
const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isRecordOf = <T>(value: unknown, isValid: (part: unknown) => part is T) =>
  isRecord(value) && Object.values(value).every(isValid);
const isInteger = (value: unknown): value is number => Number.isSafeInteger(value);

/** An object that holds one value, which may be a list or a map. */
const holdingOneValue = (make: (initial: Value) => AnyObject): ObjectFactory => ({
  takes: 'any value',
  from: (given = null) => make(given as Value),
});

/** An object that holds elements. */
const holdingElements = (
  takes: string,
  isValid: (element: unknown) => boolean,
  make: (elements: readonly never[]) => AnyObject,
): ObjectFactory => ({
  takes,
  from: (given = []) =>
    Array.isArray(given) && given.every(isValid) ? make(given as never[]) : undefined,
});

const setOf = (object: AnyObject) =>
  holdingElements(
    'a list of its elements, such as [1,2]',
    isScalar,
    (values: readonly Value[]) => ({
      ...object,
      initial: new Map(values.map((value) => [contentKey(value), value])),
    }),
  );

export const initialObjects: Readonly<Record<string, ObjectFactory>> = {
  bank: {
    takes: 'its balances, such as {"a":10,"b":10}, or their total, such as 20',
    // Without balances, they are inferred from the history (fitted-object.ts).
    from: (given = null) => {
      if (given === null || isInteger(given)) return bank({});
      return isRecordOf(given, isInteger)
        ? bank(given as Readonly<Record<string, number>>)
        : undefined;
    },
  },
  'cas-register': holdingOneValue(casRegister),
  counter: {
    takes: 'an integer, such as 100',
    from: (given = 0) => (isInteger(given) ? { ...counter, initial: given } : undefined),
  },
  'fencing-lock': {
    takes: 'the last token and the value of the store, such as {"token":33,"value":"a"}',
    from: fencingLockFrom,
  },
  kv: {
    takes: 'the value of every key, such as 0, or of some keys, such as {"x":1}',
    from: (given = null) =>
      isScalar(given) || isRecordOf(given, isScalar)
        ? keyValueStore(given as Readonly<Record<string, Value>>)
        : undefined,
  },
  lock: {
    takes: 'the name of its holder, such as "1"',
    from: (given = null) =>
      given === null || typeof given === 'string' || typeof given === 'number'
        ? { ...lock, initial: given === null ? null : String(given) }
        : undefined,
  },
  log: holdingElements('a list of its entries, such as ["a","b"]', isNonNullScalar, (entries) => {
    const object = log();
    const append = (state: typeof object.initial, value: NonNullable<Value>) =>
      object.apply(state, { type: 'append', value })[0]!.state;
    return { ...object, initial: entries.reduce(append, object.initial) };
  }),
  mutex: {
    takes: 'true or false: whether it is held',
    from: (given = false) =>
      typeof given === 'boolean' ? { ...mutex, initial: given } : undefined,
  },
  'priority-queue': holdingElements(
    'a list of numbers, such as [1,2]',
    (value) => typeof value === 'number',
    (values: readonly number[]) => ({
      ...priorityQueue,
      initial: values.toSorted((a, b) => a - b),
    }),
  ),
  queue: holdingElements('a list, the oldest first, such as [1,2]', isNonNullScalar, (initial) => ({
    ...queue,
    initial,
  })),
  register: holdingOneValue(register),
  set: setOf(set),
  'snapshot-set': setOf(snapshotSet),
  stack: holdingElements('a list, the top last, such as [1,2]', isNonNullScalar, (initial) => ({
    ...stack,
    initial,
  })),
};

function fencingLockFrom(given: unknown = {}): AnyObject | undefined {
  if (!isRecord(given)) return undefined;
  // Without a last token the first may be 0, as ZooKeeper's sequence numbers are.
  const { token = -1, value = null, ...others } = given;
  if (!isInteger(token) || token < -1 || !isScalar(value) || Object.keys(others).length > 0)
    return undefined;
  const object = fencingLock();
  return { ...object, initial: { ...object.initial, granted: token, value } };
}

/** The value of --initial; `undefined` without it. */
export function parsedInitial(initial: string | undefined): unknown {
  if (initial === undefined) return undefined;
  try {
    return JSON.parse(initial);
  } catch {
    throw new CommandError(exitCodes.usage, `--initial ${initial} is not JSON`);
  }
}
