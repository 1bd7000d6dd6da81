/**
 * Sees watched code just before it goes on after a wait. A repetition may go on after its race. A
 * worker may go on during a race, because what it waits for cannot be stopped, as with a file, a
 * hash or a socket. In both cases, rollback.ts keeps the worker from the repetition's changes.
 */
import { createHook, executionAsyncResource } from 'node:async_hooks';
import net from 'node:net';
import { types } from 'node:util';
import { promiseHooks } from 'node:v8';
import { saveCallers } from '../source-lines.ts';
import { isRepeating, patch } from '../work.ts';
import { endAtHandOver } from './hand-over.ts';
import { isLogging } from './undo-log.ts';
import {
  isCalledByPromiseLibrary,
  isCalledByWatchedCode,
  isWatched,
  roleAt,
} from './watched-code.ts';

export interface WakeUpListener {
  /** Called before a repetition goes on while no changes are logged. */
  onLateRepetition(): void;
  /** Called before any other watched code goes on while changes are logged. */
  onWorker(): void;
}

/** Node's hook, `then`, `catch`, and the code that waits. */
const callersMax = 4;
const frameOfHook = /\.(then|catch|finally) \(<anonymous>\)|[( ]node:internal\/promise_hooks/;
/** Node's operations that end by themselves, such as reading a file. A connection outlives them. */
const operationTypes = /REQ|^(ZLIB|Immediate)$/;
/** The classes of such operations. A worker may have begun one before the hook was enabled. */
const operationClasses = /^(FSReqCallback|\w+Job|Zlib|Brotli\w+|GetAddrInfoReqWrap|Process)$/;

/** The promises and the operations that repetitions have made. */
const ofRepetitions = new WeakSet<object>();
const workersImmediates = new WeakSet<object>();
/** For each `await` or `then` whose code has yet to run: the stack's lines for its callers. */
const waits = new WeakMap<object, () => readonly string[]>();
let listener: WakeUpListener;

/** Must be called before code runs that no repetition has scheduled. */
export function noteWakeUp(isOfWorker: () => boolean): void {
  if (isLogging() && isOfWorker()) listener.onWorker();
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
      const callers = waits.get(promise);
      if (callers === undefined) return;
      waits.delete(promise);
      if (!ofRepetitions.has(promise)) noteWakeUp(() => isInWatchedCode(callers()));
      else if (!isLogging() && isInWatchedCode(callers())) listener.onLateRepetition();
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
    if (isRepeating()) {
      if (operationTypes.test(type)) ofRepetitions.add(resource);
    } else if (type === 'Immediate' && isLogging() && isCalledByWatchedCode())
      workersImmediates.add(resource);
  },
  before() {
    const resource = executionAsyncResource();
    if (types.isPromise(resource)) return;
    if (ofRepetitions.has(resource)) {
      if (!isLogging()) listener.onLateRepetition();
    } else if (!isRepeating())
      noteWakeUp(
        () => workersImmediates.has(resource) || operationClasses.test(resource.constructor?.name),
      );
  },
});

/** Must be called before the first repetition. It slows down every callback. */
export function watchCallbacks(): void {
  callbackHook.enable();
}

/** Tells whether a socket leads neither to the database nor to the command. */
export type IsOutside = (socket: net.Socket) => boolean;

/** Must be called at the start, because a worker begins to wait long before a race. */
export function watchWakeUps(wakeUpListener: WakeUpListener, isOutside: IsOutside): void {
  listener = wakeUpListener;
  watchPromises();
  patch(
    net.Socket.prototype,
    'push',
    (push) =>
      function (...args) {
        noteWakeUp(() => isOutside(this));
        return push.apply(this, args);
      },
  );
}
