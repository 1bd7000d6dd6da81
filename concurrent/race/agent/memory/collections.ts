/** Logs what repetitions add to arrays, maps, sets and event emitters, and what they take out. */
import { EventEmitter, getEventListeners } from 'node:events';
import { types } from 'node:util';
import { databaseSockets } from '../outside-calls.ts';
import { current, type Method, type Work } from '../work.ts';
import {
  type Change,
  isShared,
  logOf,
  noteChange,
  noteOthersCall,
  noting,
  setOwner,
} from './undo-log.ts';
import { callerKind, isCalledByWatchedCode } from './watched-code.ts';

/** What a call is about to do. */
interface Effect extends Change {
  readonly items: readonly unknown[];
}

type Describer = (collection: never, args: unknown[]) => Effect | undefined;

/** The patched prototypes, each with a function that puts its methods back. */
const patched = new Map<object, () => void>();
const plainDepthMax = 8;
const layersMax = 3;
/** The patched method, `noting`, `unnoted`, their action, and the function that logs the call. */
const agentFrames = 5;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

const isCollection = (value: unknown): value is unknown[] | Map<unknown, unknown> | Set<unknown> =>
  Array.isArray(value) || types.isMap(value) || types.isSet(value);

/** The prototype is not compared, because a test may run in a context with its own `Object`. */
export function isPlainObject(value: object): boolean {
  const prototype = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Whether a value is data, as in JSON. A package's other values may be its own resources. */
function isPlain(value: unknown, depth = 0): boolean {
  if (typeof value === 'function' || depth > plainDepthMax) return false;
  if (!isObject(value) || types.isDate(value) || ArrayBuffer.isView(value)) return true;
  if (!isPlainObject(value) && !Array.isArray(value)) return false;
  const fields = Object.values(Object.getOwnPropertyDescriptors(value));
  return fields.every((field) => 'value' in field && isPlain(field.value, depth + 1));
}

/** A connection to the database, or a wrapper of one. Its layers are event emitters. */
function isConnection(value: unknown, depth = 0): boolean {
  if (!isObject(value) || types.isProxy(value) || ArrayBuffer.isView(value)) return false;
  if (databaseSockets.has(value)) return true;
  const fields = Object.values(Object.getOwnPropertyDescriptors(value)).map((one) => one.value);
  const isLayer = (field: unknown): boolean =>
    !types.isProxy(field) && field instanceof EventEmitter;
  return depth < layersMax && fields.some((one) => isLayer(one) && isConnection(one, depth + 1));
}

function removeFrom(array: unknown[], items: readonly unknown[], isAtEnd: boolean): void {
  for (const item of items) {
    const at = isAtEnd ? array.lastIndexOf(item) : array.indexOf(item);
    if (at >= 0) array.splice(at, 1);
  }
}

const addingToArray =
  (isAtEnd: boolean): Describer =>
  (array: unknown[], items) => ({
    kind: 'add',
    items,
    undo: () => removeFrom(array, items, isAtEnd),
  });

const splicing: Describer = (array: unknown[], [start = 0, count = array.length, ...added]) => {
  const at = Number(start) < 0 ? Math.max(0, array.length + Number(start)) : Number(start);
  const taken = array.slice(at, at + Math.max(0, Number(count)));
  function undo(): void {
    removeFrom(array, added, true);
    for (const item of [...taken, ...array.splice(at)]) array.push(item);
  }
  return { kind: taken.length > 0 ? 'take' : 'add', items: [...taken, ...added], undo };
};

const settingInMap: Describer = (map: Map<unknown, unknown>, [key, value]) => {
  const hadKey = map.has(key);
  const before = map.get(key);
  function undo(): void {
    if (!map.has(key) || map.get(key) !== value) return;
    if (hadKey) map.set(key, before);
    else map.delete(key);
  }
  return { kind: 'add', items: [value], undo };
};

/** A new key is left in a weak map, where it is lost with its object. */
const settingInWeakMap: Describer = (map: WeakMap<object, unknown>, args) =>
  map.has(args[0] as object) ? settingInMap(map as never, args) : undefined;

function takingFromMap(map: Map<unknown, unknown>, keys: readonly unknown[]): Effect {
  const entries = keys.filter((key) => map.has(key)).map((key) => [key, map.get(key)] as const);
  function undo(): void {
    for (const [key, value] of entries) map.set(key, value);
  }
  return { kind: 'take', items: entries.map(([, value]) => value), undo };
}

const addingToSet: Describer = (set: Set<unknown>, [value]) =>
  set.has(value) ? undefined : { kind: 'add', items: [value], undo: () => set.delete(value) };

function takingFromSet(set: Set<unknown>, values: readonly unknown[]): Effect {
  const items = values.filter((value) => set.has(value));
  return { kind: 'take', items, undo: () => items.map((value) => set.add(value)) };
}

/** `remover` names the method that undoes the call. `once` calls `on`, so it is logged twice. */
const listening =
  (remover: string): Describer =>
  (emitter: EventEmitter, args) => {
    const [event, listener] = args as [string, Method];
    const count = (): number =>
      getEventListeners(emitter, event).filter((one) => one === listener).length;
    const before = count();
    const undo = (): unknown =>
      count() > before && Reflect.get(emitter, remover).apply(emitter, args);
    return { kind: 'add', items: [listener], undo };
  };

/** A listener of `once` removes itself when it is called. Its wrapper has it in `listener`. */
const unlistening: Describer = (emitter: EventEmitter, args) => {
  const [event, given] = args as [string, Method];
  const listeners = emitter.rawListeners(event) as (Method & { listener?: Method })[];
  const found = listeners.findLast((one) => one === given || one.listener === given);
  const undo = (): unknown =>
    emitter[found!.listener ? 'once' : 'on'](event, found!.listener ?? given);
  return found && { kind: 'take', items: [found], undo };
};

/** Must be called before watched code changes a collection that is likely to outlive a request. */
export function noteOuter(object: object): void {
  if (isCollection(object)) logOf(object).isOuter = true;
}

function note(target: object, work: Work, effect: Effect | undefined): void {
  const log = logOf(target);
  if (effect === undefined || log.owner === 'other') return;
  noteChange(log, work, effect);
  if (log.owner !== 'package' && effect.items.some((item) => isConnection(item)))
    log.hasConnections = true;
  // The listener of a worker that is kept from waking must stay.
  const isCalledOnce = effect.kind === 'take' && Object.hasOwn(Object(effect.items[0]), 'listener');
  if (isCalledOnce && log.isOld && isCalledByWatchedCode()) setOwner(log, 'watched');
  if (!isShared(log) || log.owner !== undefined) return;
  const caller = callerKind(agentFrames);
  if (effect.kind === 'take' && caller !== 'watched' && !log.isOuter) return;
  // The maps of packages are mostly indexes of caches, which must agree with other structures.
  const isLeftAlone = caller === 'package' && !(Array.isArray(target) && isPlain(effect.items));
  setOwner(log, isLeftAlone ? 'other' : caller);
}

function watch(prototype: object, describers: Record<string, Describer>): void {
  if (patched.has(prototype)) return;
  const originals: [string, Method][] = [];
  patched.set(prototype, () => Object.assign(prototype, Object.fromEntries(originals)));
  for (const [name, describe] of Object.entries(describers)) {
    const original: Method = Reflect.get(prototype, name);
    originals.push([name, original]);
    Reflect.set(prototype, name, function (this: object, ...args: unknown[]) {
      noting(() => {
        const work = current.getStore();
        if (work?.isRepetition) note(this, work, describe(this as never, args));
        else noteOthersCall(this);
      });
      return original.apply(this, args);
    });
  }
}

/** `globals` has the `Array`, `Map` and `Set` that the application uses. */
export function watchCollections(globals: typeof globalThis): void {
  watch(globals.Array.prototype, {
    push: addingToArray(true),
    unshift: addingToArray(false),
    pop: (array) => splicing(array, [-1]),
    shift: (array) => splicing(array, [0, 1]),
    splice: splicing,
  });
  watch(globals.Map.prototype, {
    set: settingInMap,
    delete: takingFromMap,
    clear: (map: Map<unknown, unknown>) => takingFromMap(map, [...map.keys()]),
  });
  // Compilers turn private fields into weak maps.
  watch(globals.WeakMap.prototype, { set: settingInWeakMap });
  watch(globals.Set.prototype, {
    add: addingToSet,
    delete: takingFromSet,
    clear: (set: Set<unknown>) => takingFromSet(set, [...set]),
  });
  const adders = ['on', 'addListener', 'once', 'prependListener', 'prependOnceListener'];
  watch(EventEmitter.prototype, {
    ...Object.fromEntries(adders.map((name) => [name, listening('removeListener')])),
    off: unlistening,
    removeListener: unlistening,
  });
  watch(EventTarget.prototype, { addEventListener: listening('removeEventListener') });
}

export function unwatchCollections(): void {
  for (const unpatch of patched.values()) unpatch();
  patched.clear();
}
