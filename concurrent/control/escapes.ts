/**
 * Detects asynchronous work that the scheduler does not control: real I/O, threads and real timers. Every run is watched,
 * because I/O on a rare path would otherwise give a false `ok`, or look like a hang.
 */
import { AsyncResource, createHook } from 'node:async_hooks';
import { Socket as DatagramSocket } from 'node:dgram';
import { Socket } from 'node:net';
import { MessagePort } from 'node:worker_threads';
import { type AnyFunction, realProcess, replace } from './globals.ts';
import { sourceLine, stackFrames } from './source-line.ts';

export interface Escape {
  /** Node's type of the resource, such as `FSREQPROMISE`. */
  readonly type: string;
  /** The explanation for the report. */
  readonly text: string;
  /** Set for a request that calls back exactly once, unlike a connection. */
  readonly requestId?: number;
}

export interface EscapeObserver {
  isUnderTest(): boolean;
  /** Calls a function as code that is not under test. */
  outside<T>(body: () => T): T;
  onEscape(found: Escape): void;
}

/** Resources that finish within the current turn, or that start nothing. */
const harmless = new Set(['PROMISE', 'TickObject', 'Microtask', 'KEYOBJECT']);

/** Synchronous functions of crypto, zlib and child_process create resources too. Their names contain `Sync`. */
function isSynchronous(frames: readonly string[]): boolean {
  for (const frame of frames.slice(
    frames.findIndex((one) => one.includes('node:internal/async_hooks')),
  )) {
    if (!frame.includes('node:')) return false;
    if (/(?<![Aa])[Ss]ync.*\(node:/.test(frame)) return true;
  }
  return false;
}

function describe(type: string, frames: readonly string[]): string {
  const where = sourceLine(frames, true) ?? 'an unknown line';
  if (type !== 'Timeout' && type !== 'Immediate')
    return `Real I/O is not under control: ${type} at ${where}. Pass it through env.wrap, with { real: true } for a real client.`;
  return (
    `A real timer is not under control: ${type} at ${where}. If that module saves the timer function when it is imported, ` +
    "import 'lockstep/concurrent/setup' before it."
  );
}

/** Starts watching, and returns a function that stops. */
export function watchEscapes({ isUnderTest, outside, onEscape }: EscapeObserver): () => void {
  const timers: NodeJS.Timeout[] = [];
  const hook = createHook({
    init(id, type, _, resource) {
      if (type === 'PROMISE' || harmless.has(type)) return;
      if (resource instanceof AsyncResource || !isUnderTest()) return;
      const frames = outside(stackFrames);
      if (isSynchronous(frames)) return;
      if (type === 'Timeout') timers.push(resource as NodeJS.Timeout);
      // An unreferenced timer, such as the idle timer of a socket, belongs to a connection.
      const isRequest =
        type === 'Timeout' ? timers.at(-1)!.hasRef() : /REQ|CONNECT|^Immediate$/.test(type);
      onEscape({ type, text: describe(type, frames), ...(isRequest ? { requestId: id } : {}) });
    },
  }).enable();
  const around = (owner: object, key: string, call: (original: () => unknown) => unknown) => {
    const real: AnyFunction = Reflect.get(owner, key);
    return replace(owner, key, function (this: unknown, ...args: unknown[]) {
      return call(() => real.apply(this, args));
    });
  };
  // A write to a connection that is already open creates no resource.
  const watch = (owner: object, key: string, type: string) =>
    around(owner, key, (original) => {
      if (isUnderTest()) onEscape({ type, text: describe(type, outside(stackFrames)) });
      return original();
    });
  // Logging is I/O too, but nothing waits for it. Test runners forward it with timers and messages.
  const logging = ['log', 'info', 'warn', 'error', 'debug', 'trace', 'dir', 'table'];
  const restorers = [
    ...logging.map((key) => around(console, key, outside)),
    around(realProcess.stdout, 'write', outside),
    around(realProcess.stderr, 'write', outside),
    around(process, 'emitWarning', outside),
    watch(Socket.prototype, 'write', 'a write to a socket'),
    watch(DatagramSocket.prototype, 'send', 'a datagram'),
    watch(MessagePort.prototype, 'postMessage', 'a message to a thread'),
  ];
  return () => {
    hook.disable();
    // A long real timer of an abandoned run would keep the test process alive.
    for (const timer of timers) timer.unref();
    for (const restore of restorers) restore();
  };
}

/** Whether these functions create Node's own timers, and have not been replaced by a test runner. */
export function areTimersReal(): boolean {
  const created = new Set<string>();
  const hook = createHook({ init: (_, type) => void created.add(type) }).enable();
  try {
    clearTimeout(setTimeout(() => {}, 1));
    clearImmediate(setImmediate(() => {}));
  } finally {
    hook.disable();
  }
  return created.has('Timeout') && created.has('Immediate');
}
