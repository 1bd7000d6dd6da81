/**
 * Detects asynchronous work that the scheduler does not control: real I/O, threads and real timers.
 * Every run is watched, because I/O on a rare path would otherwise give a false `ok`, or look like
 * a hang.
 */

import { AsyncResource, createHook } from 'node:async_hooks';
import { Socket as DatagramSocket } from 'node:dgram';
import { Socket } from 'node:net';
import { MessagePort } from 'node:worker_threads';
import type { UnknownCode } from '../../harness/reasons.ts';
import { isInSqlite, sqliteAdvice } from '../services/databases/sqlite.ts';
import { around } from './globals.ts';
import { realProcess } from './real-process.ts';
import { sourceLine, stackFrames } from './source-line.ts';

export interface Escape {
  /** Node's type of the resource, such as `FSREQPROMISE`. */
  readonly type: string;
  /** The explanation for the report. */
  readonly text: string;
  readonly reasonCode: UnknownCode;
  /** Set for a request that calls back exactly once, unlike a connection. */
  readonly requestId?: number;
  /** Not even `create` may do this. */
  readonly isFatal?: boolean;
}

export interface EscapeObserver {
  isUnderTest(): boolean;
  /** Calls a function as code that is not under test. */
  outside<T>(body: () => T): T;
  onEscape(found: Escape): void;
  onNextTick(): void;
  /** Whether the work with this stack belongs to a dynamic import. */
  isImport(frames: readonly string[]): boolean;
}

export const otherServers =
  'env.database takes PostgreSQL, MySQL, MariaDB, MongoDB and Redis, without TLS. For another server, connect before the check, and wrap each connection, not a pool, with { real: true }.';

/** Resources that finish within the current turn, or that start nothing. */
const harmless = new Set([
  'PROMISE',
  'TickObject',
  'Microtask',
  'KEYOBJECT',
  'ZLIB',
  'HTTPINCOMINGMESSAGE',
  'HTTPCLIENTREQUEST',
]);

/**
 * Synchronous functions of crypto, zlib and child_process create resources too. Their names contain
 * `Sync`.
 */
function isSynchronous(frames: readonly string[]): boolean {
  for (const frame of frames.slice(
    frames.findIndex((one) => one.includes('node:internal/async_hooks')),
  )) {
    if (!frame.includes('node:')) return false;
    if (/(?<![Aa])[Ss]ync.*\(node:/.test(frame)) return true;
  }
  return false;
}

const isHttp2 = (frames: readonly string[]): boolean =>
  frames.some((frame) => frame.includes('node:internal/http2'));

const isTimer = (type: string): boolean => type === 'Timeout' || type === 'Immediate';

function describe(type: string, frames: readonly string[]): string {
  const where = sourceLine(frames, true) ?? 'an unknown line';
  if (isHttp2(frames))
    return `HTTP/2, and so gRPC, is not simulated, at ${where}. Use HTTP/1.1, or wrap a stand-in for that client.`;
  if (frames.some(isInSqlite) || type.startsWith('sqlite3.'))
    return `SQLite is not simulated, at ${where}. ${sqliteAdvice}`;
  if (type === 'ELDHISTOGRAM')
    return `monitorEventLoopDelay measures real time, at ${where}. Switch it off in the test.`;
  if (frames.some((frame) => frame.includes('new BroadcastChannel')))
    return `A BroadcastChannel is not under control, at ${where}. If no message passes through it during the test, open it before the check, and not in create. Otherwise give the code a stand-in that sends its messages through env.wrap.`;
  if (!isTimer(type))
    return `Real I/O is not under control: ${type} at ${where}. Use env.host or env.database and open connections in create, or pass it through env.wrap with { real: true }.${/TCP|socket/.test(type) ? ` ${otherServers}` : ''}`;
  return (
    `A real timer is not under control: ${type} at ${where}. If that module saves the timer function when it is imported, ` +
    "import 'lockstep/concurrent/setup' before it."
  );
}

function parentChannel(): readonly object[] {
  return Object.getOwnPropertySymbols(realProcess)
    .filter(({ description }) => description === 'kChannelHandle')
    .flatMap((key) => Reflect.get(realProcess, key) ?? []);
}

/** Starts watching, and returns a function that stops. */
export function watchEscapes({
  isUnderTest,
  outside,
  onEscape,
  onNextTick,
  isImport,
}: EscapeObserver): () => void {
  const timers: NodeJS.Timeout[] = [];
  const hook = createHook({
    init(id, type, _, resource) {
      if (type === 'TickObject' && isUnderTest()) onNextTick();
      if (type === 'PROMISE' || harmless.has(type)) return;
      if (resource instanceof AsyncResource || !isUnderTest()) return;
      const frames = outside(stackFrames);
      if (isSynchronous(frames) || isImport(frames)) return;
      if (type === 'Timeout') timers.push(resource as NodeJS.Timeout);
      // An unreferenced timer, such as the idle timer of a socket, belongs to a connection.
      const isRequest =
        type === 'Timeout' ? timers.at(-1)!.hasRef() : /REQ|CONNECT|^Immediate$/.test(type);
      onEscape({
        type,
        text: describe(type, frames),
        reasonCode: isTimer(type) ? 'real-timer' : 'real-io',
        isFatal: type === 'JSSTREAM' && isHttp2(frames),
        ...(isRequest ? { requestId: id } : {}),
      });
    },
  }).enable();
  // A write to a connection that is already open creates no resource.
  const watch = (owner: object, key: string, type: string) =>
    around(owner, key, (original) => {
      const frames = isUnderTest() ? outside(stackFrames) : undefined;
      if (frames && !isImport(frames))
        onEscape({ type, text: describe(type, frames), reasonCode: 'real-io' });
      return original();
    });
  const restorers = [
    watch(Socket.prototype, 'write', 'a write to a socket'),
    watch(DatagramSocket.prototype, 'send', 'a datagram'),
    watch(MessagePort.prototype, 'postMessage', 'a message to a thread'),
    // Vitest asks its parent process for modules, through a `process.send` that it has saved.
    ...parentChannel().flatMap((channel) =>
      ['writeBuffer', 'writeUtf8String'].map((key) =>
        around(channel, key, (original) => {
          if (isUnderTest()) isImport(outside(stackFrames));
          return original();
        }),
      ),
    ),
  ];
  return () => {
    hook.disable();
    // A long real timer of an abandoned run would keep the test process alive.
    for (const timer of timers) timer.unref();
    for (const restore of restorers) restore();
  };
}

/**
 * Whether these functions create Node's own timers, and have not been replaced by a test runner.
 */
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
