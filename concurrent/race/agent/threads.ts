/**
 * Keeps the work of a race from other threads, and from processes that are already running, where
 * nothing would tell it from other work. An original request does not count as calling them, since
 * it may do so only once, to compile a module.
 */
import childProcess from 'node:child_process';
import threads from 'node:worker_threads';
import { callerKind } from './memory/watched-code.ts';
import { attributeBackgroundWrite, isRaceRunning } from './strays.ts';
import { current, isRepeating, noteOutsideCall, patch } from './work.ts';

const thread = 'a worker thread';
const program = 'another program';

export function refuseWorkOfRace(target: string): void {
  if (!isRepeating() && !isRaceRunning()) return;
  const work = isRepeating() ? current.getStore() : attributeBackgroundWrite(target);
  const refusal = noteOutsideCall(target, work);
  if (refusal !== undefined) throw refusal;
}

/** A test runner may use the same method, as it does to load a module. `ofAnyCode` refuses that. */
function guard(object: object, name: string, target: string, ofAnyCode = false): void {
  patch(
    object,
    name,
    (send) =>
      function (...args) {
        const mayMatter = isRaceRunning() || isRepeating();
        // Node runs the hooks of a loader, which each `import()` calls, in such a thread.
        const isOfLoader = this?.constructor.name === 'InternalWorker';
        if (mayMatter && !isOfLoader && (ofAnyCode || callerKind(1) === 'watched'))
          refuseWorkOfRace(target);
        return send.apply(this, args);
      },
  );
}

function guardChildren(): void {
  patch(
    childProcess.ChildProcess.prototype,
    'spawn',
    (spawn) =>
      function (this: childProcess.ChildProcess, ...args) {
        const result = spawn.apply(this, args);
        guard(this, 'kill', program, true);
        if ('send' in this) guard(this, 'send', program, true);
        for (const pipe of this.stdio ?? []) if (pipe) guard(pipe, 'write', program, true);
        return result;
      },
  );
}

export function guardThreads(): void {
  guard(threads.Worker.prototype, 'postMessage', thread, true);
  for (const { prototype } of [threads.MessagePort, threads.BroadcastChannel])
    guard(prototype, 'postMessage', thread);
  if (process.send) guard(process, 'send', program);
  guardChildren();
  patch(process, 'kill', (kill) => (pid, signal) => {
    // The signal 0 only asks whether the process exists.
    if (pid !== process.pid && signal !== 0) refuseWorkOfRace(program);
    return kill.call(process, pid, signal);
  });
  threads.Worker = new Proxy(threads.Worker, {
    construct(target, args, newTarget) {
      refuseWorkOfRace(thread);
      return Reflect.construct(target, args, newTarget);
    },
  });
}
