/**
 * Sees watched code just before it goes on after a wait. A repetition may go on after its race. A
 * worker may go on during a race, because what it waits for cannot be stopped, as with a file, a
 * hash or a socket. In both cases, the repetition's changes are hidden from the worker. Any
 * callback may be a worker's, unless it is known to be a repetition's, the database's or the
 * agent's.
 */
import { AsyncResource, createHook, executionAsyncResource } from 'node:async_hooks';
import { ChildProcess } from 'node:child_process';
import net from 'node:net';
import { types } from 'node:util';
import { promiseHooks } from 'node:v8';
import { saveCallers } from '../source-lines.ts';
import { current, isRepeating, patch } from '../work.ts';
import { endAtHandOver } from './hand-over.ts';
import { areChangesHidden, hideChanges, showChanges } from './hiding.ts';
import { noteCallback, noteOperation } from './operations.ts';
import { isLogging } from './undo-log.ts';
import {
  clientAt,
  isCalledByPromiseLibrary,
  isCalledByWatchedCode,
  isWatched,
  mayCallService,
  roleAt,
} from './watched-code.ts';

/** Tells where a socket leads. */
export type PeerOf = (socket: net.Socket) => 'command' | 'database' | 'outside';

/** Node's hook, `then`, `catch`, and the code that waits. */
const callersMax = 4;
const frameOfHook = /\.(then|catch|finally) \(<anonymous>\)|[( ]node:internal\/promise_hooks/;
/** Node's operations that end by themselves, such as reading a file. A connection outlives them. */
const operationTypes = /REQ|^(ZLIB|Immediate)$/;
/** The callbacks that run in the same turn of the event loop, or in the next. */
const continuationTypes = /^(TickObject|Microtask|Immediate)$/;
/** Node's own types are in capitals, or are those of its timers and continuations. */
const typesOfNode = /^([A-Z_\d]+|Timeout)$/;
/** The classes of the connections over which a repetition or its results may arrive. */
const connectionClasses = /^(TCP|Pipe)$/;

/** The promises and the operations that repetitions have made. */
const ofRepetitions = new WeakSet<object>();
/** For the resources that need not be a worker's: a function that tells whether they are. */
const doubts = new WeakMap<object, () => boolean>();
/** The handles of the database's connections that were last used by the suite or by a worker. */
const ofOthers = new WeakSet<object>();
/** For each `await` or `then` whose code has yet to run: the stack's lines for its callers. */
const waits = new WeakMap<object, () => readonly string[]>();
/** Called before a repetition goes on while no changes are logged. */
let onLateRepetition: () => void;

/** Must be called before code runs that no repetition has scheduled. */
export function noteWakeUp(isOfWorker: () => boolean): void {
  if (isLogging() && isOfWorker()) hideChanges();
}

/** The role of the code that waits for a promise. */
const waiterAt = (callers: readonly string[]): ReturnType<typeof roleAt> =>
  roleAt(callers.find((frame) => !frameOfHook.test(frame)) ?? '');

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
      if (!ofRepetitions.has(promise)) noteWakeUp(() => mayCallService(waiterAt(callers())));
      else if (!isLogging() && isWatched(waiterAt(callers()))) onLateRepetition();
    },
    settled(promise) {
      // `await 1` makes a promise that has a parent too.
      waits.delete(promise);
      const isForOthers = isLogging() && isRepeating() && !ofRepetitions.has(promise);
      if (isForOthers && (isCalledByWatchedCode() || isCalledByPromiseLibrary())) endAtHandOver();
    },
  });
}

const never = (): boolean => false;

/** Must be called by the hook itself, for a resource that no repetition has made. */
function noteResource(resource: object, type: string): void {
  if (continuationTypes.test(type)) {
    // While the changes are in place, no worker is running.
    if (isLogging() && !areChangesHidden()) doubts.set(resource, never);
  } else if (type === 'Timeout' || resource instanceof AsyncResource) {
    // workers.ts sees to timers, and only other code can enter an `AsyncResource`.
    doubts.set(resource, never);
  } else if (!typesOfNode.test(type)) {
    // A native driver, such as Prisma's engine, calls back for the repetitions' statements.
    const callers = saveCallers(2, callersMax);
    doubts.set(resource, () => clientAt(callers()) !== 'database');
  }
}

const callbackHook = createHook({
  init(_id, type, _trigger, resource) {
    if (type === 'PROMISE') return;
    if (!isRepeating()) return noteResource(resource, type);
    if (operationTypes.test(type)) ofRepetitions.add(resource);
    if (isLogging()) noteOperation(resource, type);
  },
  before() {
    const resource = executionAsyncResource();
    if (types.isPromise(resource)) return;
    if (!isLogging()) return ofRepetitions.has(resource) && onLateRepetition();
    noteCallback(resource);
    const isConnection = connectionClasses.test(resource.constructor?.name);
    if (isConnection ? !ofOthers.has(resource) : isRepeating()) showChanges();
    else if (doubts.get(resource)?.() ?? true) hideChanges();
  },
});

/** Keeps a function that a repetition calls in its work, even if it is bound to another context. */
function followBoundCalls(): void {
  patch(
    AsyncResource.prototype,
    'runInAsyncScope',
    (run) =>
      function (callback, ...rest) {
        const work = current.getStore();
        if (!work?.isRepetition) return run.call(this, callback, ...rest);
        const within = (self: unknown, ...args: unknown[]): unknown =>
          current.run(isRepeating() ? current.getStore() : work, () => callback.apply(self, args));
        return run.call(this, within, undefined, ...rest);
      },
  );
}

/** A worker's statements wait until the race is over, but its login does not. */
function watchDatabaseWrites(peerOf: PeerOf): void {
  patch(
    net.Socket.prototype,
    'write',
    (write) =>
      function (...args) {
        const isOfRace = isLogging() && !areChangesHidden();
        if (isOfRace) ofOthers.delete(this._handle);
        else if (this._handle && peerOf(this) === 'database') ofOthers.add(this._handle);
        return write.apply(this, args);
      },
  );
}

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

/** Must be called at the start, because a worker begins to wait long before a race. */
export function watchWakeUps(onLate: () => void, peerOf: PeerOf): void {
  onLateRepetition = onLate;
  watchPromises();
  callbackHook.enable();
  followBoundCalls();
  watchDatabaseWrites(peerOf);
  watchEvents(net.Socket.prototype, (socket) => peerOf(socket) === 'outside');
  watchEvents(net.Server.prototype, (_, event) => event === 'connection');
  watchEvents(ChildProcess.prototype, () => true);
  watchEvents(process, (_, event) => event === 'message');
}
