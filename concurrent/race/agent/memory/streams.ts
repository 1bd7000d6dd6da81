/**
 * Keeps the jobs of repetitions out of the queues that no rollback reaches: the buffer of a
 * stream, and that of a loop over `events.on`.
 */
import events from 'node:events';
import { Duplex, Readable, Writable } from 'node:stream';
import { isApplicationOnStack } from '../source-lines.ts';
import { isRaceRunning } from '../strays.ts';
import { dropWrite, isRepeating, type Method, patch } from '../work.ts';
import { callerKind } from './watched-code.ts';

/** The streams and other emitters that were made during races. They belong to one request. */
const newEmitters = new WeakSet<object>();

function dropInOlderStreams(prototype: object, name: string): void {
  patch(
    prototype,
    name,
    (add) =>
      function (...args) {
        const isDropped = isRepeating() && !newEmitters.has(this) && callerKind(1) === 'watched';
        return isDropped ? dropWrite(args) : add.apply(this, args);
      },
  );
}

/** A transport of pino, whose thread reads the lines from shared memory. */
function dropLinesIn(stream: object): void {
  if (!('write' in stream)) return;
  patch(
    stream,
    'write',
    (write) =>
      (...args) =>
        isRepeating() || write.apply(stream, args),
  );
}

/** An emitter with the same events, apart from those that the application emits in repetitions. */
function withoutRepetitions(emitter: events): events {
  const filtered = (listener: Method): Method =>
    Object.assign(
      (...args: unknown[]) => (isRepeating() && isApplicationOnStack()) || listener(...args),
      // With this property, `removeListener` finds the wrapper.
      { listener },
    );
  const on: Method = (event, listener) => emitter.on(event, filtered(listener));
  return new Proxy(emitter, {
    get: (_, name) => (name === 'on' ? on : Reflect.get(emitter, name)?.bind?.(emitter)),
  });
}

export function guardStreams(): void {
  patch(
    events,
    'init',
    (init) =>
      function (...args) {
        if (isRaceRunning()) newEmitters.add(this);
        if (this.constructor?.name === 'ThreadStream') dropLinesIn(this);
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
