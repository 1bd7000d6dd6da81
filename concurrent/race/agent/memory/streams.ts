/**
 * Keeps the jobs of repetitions out of the queues that no rollback reaches: the buffer of a
 * stream, and that of a loop over `events.on`.
 */
import events from 'node:events';
import { Duplex, Readable, Writable } from 'node:stream';
import { isApplicationOnStack } from '../source-lines.ts';
import { isRaceRunning } from '../strays.ts';
import { dropWrite, isRepeating, type Method, patch, withMethod } from '../work.ts';
import { callerKind } from './watched-code.ts';
import { noteKeptAsleep } from './workers.ts';

/** The streams and other emitters that were made during races. They belong to one request. */
const newEmitters = new WeakSet<object>();

const guarded = new WeakSet<object>();
/**
 * By the name of a class, a method that changes memory outside JavaScript. A transport of pino
 * writes to memory that its thread reads, and a WebSocket of ws compresses with one zlib stream.
 */
const sinks = new Map([
  ['ThreadStream', 'write'],
  ['WebSocket', 'send'],
]);

function dropInOlderStreams(prototype: object, name: string, isOfAnyCode = false): void {
  patch(
    prototype,
    name,
    (add) =>
      function (...args) {
        const isDropped =
          isRepeating() && !newEmitters.has(this) && (isOfAnyCode || callerKind(1) === 'watched');
        if (!isDropped) return add.apply(this, args);
        noteKeptAsleep();
        return dropWrite(args);
      },
  );
}

/** Must be called when an emitter is made. A package's stream need not inherit from Node's. */
function guardClassOf(emitter: object): void {
  const prototype = Object.getPrototypeOf(emitter);
  if (prototype === null || guarded.has(prototype)) return;
  const sink = sinks.get(prototype.constructor?.name);
  // `instanceof Writable` does not look at the prototypes alone.
  const isOfNode =
    emitter instanceof Duplex || Function.prototype[Symbol.hasInstance].call(Writable, emitter);
  if (sink !== undefined && sink in prototype) dropInOlderStreams(prototype, sink, true);
  else if ('_writableState' in emitter && 'write' in prototype && !isOfNode)
    dropInOlderStreams(prototype, 'write');
  else return;
  guarded.add(prototype);
}

/** An emitter with the same events, apart from those that the application emits in repetitions. */
function withoutRepetitions(emitter: events): events {
  const filtered = (listener: Method): Method =>
    Object.assign(
      (...args: unknown[]) =>
        isRepeating() && isApplicationOnStack() ? noteKeptAsleep() : listener(...args),
      // With this property, `removeListener` finds the wrapper.
      { listener },
    );
  const on: Method = (event, listener) => emitter.on(event, filtered(listener));
  return withMethod(emitter, 'on', on);
}

export function guardStreams(): void {
  patch(
    events,
    'init',
    (init) =>
      function (...args) {
        if (isRaceRunning()) newEmitters.add(this);
        guardClassOf(this);
        return init.apply(this, args);
      },
  );
  for (const { prototype } of [Writable, Duplex]) dropInOlderStreams(prototype, 'write');
  dropInOlderStreams(Readable.prototype, 'push');
  patch(events, 'on', (on) => (emitter, ...rest) => {
    const isOlder = emitter instanceof events && !isRepeating();
    return on(isOlder ? withoutRepetitions(emitter) : emitter, ...rest);
  });
}
