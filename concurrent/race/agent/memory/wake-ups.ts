/**
 * Sees watched code just before it goes on after a wait. A repetition may go on after its race. A
 * worker may go on during a race, because what it waits for cannot be stopped, as with a file, a
 * hash or a socket. In both cases, the repetition's changes are hidden from the worker.
 */
import { createHook, executionAsyncResource } from 'node:async_hooks';
import { ChildProcess } from 'node:child_process';
import net from 'node:net';
import { types } from 'node:util';
import { promiseHooks } from 'node:v8';
import { saveCallers } from '../source-lines.ts';
import { isRepeating, patch } from '../work.ts';
import { endAtHandOver } from './hand-over.ts';
import { hideChanges, showChanges } from './hiding.ts';
import { isTask, noteCallback, noteOperation } from './operations.ts';
import { isLogging } from './undo-log.ts';
import {
  isCalledByPromiseLibrary,
  isCalledByWatchedCode,
  isWatched,
  roleAt,
} from './watched-code.ts';

/** Node's hook, `then`, `catch`, and the code that waits. */
const callersMax = 4;
const frameOfHook = /\.(then|catch|finally) \(<anonymous>\)|[( ]node:internal\/promise_hooks/;
/** Node's operations that end by themselves, such as reading a file. A connection outlives them. */
const operationTypes = /REQ|^(ZLIB|Immediate)$/;
/** The classes of the other resources for which a worker may wait. */
const eventClasses = /^(FSEvent|\w+Job|Zlib|Brotli\w+|GetAddrInfoReqWrap|Process|MessagePort|UDP)$/;
/** The classes of the connections over which a repetition or its results may arrive. */
const connectionClasses = /^(TCP|Pipe)$/;

/** The promises and the operations that repetitions have made. */
const ofRepetitions = new WeakSet<object>();
/** The tasks and immediates for which workers wait. */
const ofWorkers = new WeakSet<object>();
/** For each `await` or `then` whose code has yet to run: the stack's lines for its callers. */
const waits = new WeakMap<object, () => readonly string[]>();
/** Called before a repetition goes on while no changes are logged. */
let onLateRepetition: () => void;

/** Must be called before code runs that no repetition has scheduled. */
export function noteWakeUp(isOfWorker: () => boolean): void {
  if (isLogging() && isOfWorker()) hideChanges();
}

const isInWatchedCode = (callers: readonly string[]): boolean =>
  isWatched(roleAt(callers.find((frame) => !frameOfHook.test(frame)) ?? ''));

function watchPromises(): void {
  promiseHooks.createHook({
    init(promise, parent) {
      if (isRepeating()) ofRepetitions.add(promise);
      if (parent !== undefined) waits.set(promise, saveCallers(1, callersMax));
    },
    before(promise) {
      if (isLogging() && ofRepetitions.has(promise)) showChanges();
      const callers = waits.get(promise);
      if (callers === undefined) return;
      waits.delete(promise);
      if (!ofRepetitions.has(promise)) noteWakeUp(() => isInWatchedCode(callers()));
      else if (!isLogging() && isInWatchedCode(callers())) onLateRepetition();
    },
    settled(promise) {
      // `await 1` makes a promise that has a parent too.
      waits.delete(promise);
      const isForOthers = isLogging() && isRepeating() && !ofRepetitions.has(promise);
      if (isForOthers && (isCalledByWatchedCode() || isCalledByPromiseLibrary())) endAtHandOver();
    },
  });
}

const callbackHook = createHook({
  init(_id, type, _trigger, resource) {
    if (type === 'PROMISE') return;
    if (isRepeating()) {
      if (operationTypes.test(type)) ofRepetitions.add(resource);
      if (isLogging()) noteOperation(resource, type);
    } else if (isTask(type) || (type === 'Immediate' && isLogging() && isCalledByWatchedCode()))
      ofWorkers.add(resource);
  },
  before() {
    const resource = executionAsyncResource();
    if (types.isPromise(resource)) return;
    if (!isLogging()) return ofRepetitions.has(resource) && onLateRepetition();
    noteCallback(resource);
    const name = resource.constructor?.name;
    if (isRepeating() || connectionClasses.test(name)) showChanges();
    else if (ofWorkers.has(resource) || eventClasses.test(name)) hideChanges();
  },
});

function watchEvents(emitter: object, wakes: (source: never, event: unknown) => boolean): void {
  patch(
    emitter,
    'emit',
    (emit) =>
      function (...args) {
        noteWakeUp(() => !isRepeating() && wakes(this as never, args[0]));
        return emit.apply(this, args);
      },
  );
}

/** Tells whether a socket leads neither to the database nor to the command. */
export type IsOutside = (socket: net.Socket) => boolean;

/** Must be called at the start, because a worker begins to wait long before a race. */
export function watchWakeUps(onLate: () => void, isOutside: IsOutside): void {
  onLateRepetition = onLate;
  watchPromises();
  callbackHook.enable();
  watchEvents(net.Socket.prototype, isOutside);
  watchEvents(net.Server.prototype, (_, event) => event === 'connection');
  watchEvents(ChildProcess.prototype, () => true);
  watchEvents(process, (_, event) => event === 'message');
}
