/** Logs an assignment that watched code is about to make. */
import { types } from 'node:util';
import { current, isRepeating } from '../work.ts';
import { isPlainObject } from './collections.ts';
import {
  type Accessor,
  type Change,
  logOf,
  noteChange,
  noteOthersAssignment,
  setOwner,
} from './undo-log.ts';

/**
 * A property, or any property if the key is undefined. With an accessor, the key is the name of a
 * private field of the object, or of a variable. A variable's object stands for its script.
 */
export type Assignment = readonly [
  object: unknown,
  key: unknown,
  accessor?: Accessor,
  isOuter?: boolean,
];

type Undo = Change['undo'];

const bytesMax = 16 << 20;

const isPatchable = (value: unknown): value is object =>
  Object(value) === value && !types.isProxy(value);

function isDetached(value: unknown): boolean {
  const buffer = ArrayBuffer.isView(value) ? value.buffer : value;
  try {
    if (types.isArrayBuffer(buffer)) buffer.slice(0, 0);
    return false;
  } catch {
    return true;
  }
}

/** A view loses its bytes when a WebAssembly memory grows, so its replacement must stay. */
const unlessDetached =
  (value: unknown, undo: Undo): Undo =>
  (isShared) =>
    isDetached(value) || undo(isShared);

function savedVariable({ get, set }: Accessor): Undo {
  const value = get();
  return unlessDetached(value, () => set(value));
}

/**
 * An outer object is seldom one that the request has built, so it need not be shared to get a value
 * back. A property with a setter, as in a Mongoose document, gets it through the setter.
 */
function savedProperty(object: object, key: PropertyKey, isOuter: boolean): Undo {
  if (!(key in object)) return (isShared) => isShared && Reflect.deleteProperty(object, key);
  const value = Reflect.get(object, key);
  const hasChanged = (): boolean => !Object.is(Reflect.get(object, key), value);
  return unlessDetached(
    value,
    (isShared) => (isShared || isOuter) && hasChanged() && Reflect.set(object, key, value),
  );
}

/** The elements of a buffer or a typed array. A huge one holds data, not the links of a list. */
function savedBytes({ buffer, byteOffset, byteLength }: ArrayBufferView): Undo {
  const bytes = new Uint8Array(buffer, byteOffset, byteLength > bytesMax ? 0 : byteLength);
  const before = bytes.slice();
  return unlessDetached(bytes, (isShared) => isShared && bytes.set(before));
}

function savedProperties(object: object): Undo {
  if (ArrayBuffer.isView(object)) return savedBytes(object);
  if (types.isDate(object)) {
    const time = object.getTime();
    return (isShared) => isShared && object.setTime(time);
  }
  const before: Record<PropertyKey, PropertyDescriptor> = Object.getOwnPropertyDescriptors(object);
  return (isShared) => {
    if (!isShared) return;
    for (const key of Reflect.ownKeys(object))
      if (!Object.hasOwn(before, key)) Reflect.deleteProperty(object, key);
    for (const key of Reflect.ownKeys(before)) Reflect.defineProperty(object, key, before[key]!);
  };
}

function savedPlace(
  object: object,
  key: PropertyKey | undefined,
  accessor: Accessor | undefined,
  isOuter: boolean,
): Undo {
  if (accessor !== undefined) return savedVariable(accessor);
  return key === undefined ? savedProperties(object) : savedProperty(object, key, isOuter);
}

/** An assignment to an array's index or length may change the other too. */
function keyIn(object: object, key: unknown): PropertyKey | undefined {
  if (Array.isArray(object) || key === undefined || Object(key) === key) return undefined;
  return typeof key === 'symbol' ? key : String(key);
}

/** Whether both read one variable. Each call of a function has its own, under the same name. */
function isSame({ get, set }: Accessor, other: Accessor | undefined): boolean {
  const value = get();
  const mark = {};
  set(mark);
  const isMarked = other?.get() === mark;
  set(value);
  return isMarked;
}

export function noteAssignment([object, rawKey, accessor, isOuter = false]: Assignment): void {
  if (!isPatchable(object)) return;
  const key = keyIn(object, rawKey);
  const work = current.getStore();
  const isHere = (change: Change): boolean => !accessor || isSame(accessor, change.accessor);
  if (!work?.isRepetition) return noteOthersAssignment(object, key, isHere);
  const log = logOf(object);
  setOwner(log, 'watched');
  if (isOuter && key === undefined) log.isOuter = true;
  const isWhole = (change: Change): boolean => change.kind === 'assign' && !change.key;
  const save = (): Undo => savedPlace(object, key, accessor, isOuter);
  const isNeeded = key !== undefined || !log.changes.some(isWhole);
  noteChange(log, work, isNeeded ? { kind: 'assign', key, accessor, undo: save() } : undefined);
}

/** Saves the older arrays and plain objects that a value leads to, once in a race. */
export function noteTree(root: unknown): void {
  const values = isRepeating() ? [root] : [];
  for (const value of values) {
    if (!isPatchable(value) || !(Array.isArray(value) || isPlainObject(value))) continue;
    const log = logOf(value);
    if (!log.isOld || log.isInSavedTree) continue;
    log.isInSavedTree = true;
    noteAssignment([value, undefined]);
    for (const field of Object.values(Object.getOwnPropertyDescriptors(value)))
      values.push(field.value);
  }
}
