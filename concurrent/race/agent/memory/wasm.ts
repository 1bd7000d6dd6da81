/** Saves the memory of the WebAssembly modules that watched code uses, and puts it back. */
import { types } from 'node:util';
import { callerFrame } from '../source-lines.ts';
import { roleAt } from './watched-code.ts';

interface Memory {
  readonly buffer: ArrayBufferLike;
}

/** Each memory, with the line that has first read its bytes. */
const memories = new Map<WeakRef<Memory>, string>();
/** The memories that have been seen, and the prototypes that are patched. */
const known = new WeakSet<object>();
const saved = new Map<Memory, Uint8Array>();
/** The memory of this HTTP client mirrors its connections. */
const ofHttpClient = /[\\/]node_modules[\\/]undici[\\/]/;

/** Must be called before any code runs in the context. */
export function watchWasm(globals: object): void {
  const prototype = Reflect.get(globals, 'WebAssembly')?.Memory?.prototype;
  const read = prototype && Object.getOwnPropertyDescriptor(prototype, 'buffer')?.get;
  if (read === undefined || known.has(prototype)) return;
  known.add(prototype);
  function get(this: Memory): ArrayBufferLike {
    const buffer = read.call(this);
    // Another thread may be using a shared memory.
    if (!known.has(this) && !types.isSharedArrayBuffer(buffer))
      memories.set(new WeakRef(this), callerFrame(1));
    known.add(this);
    return buffer;
  }
  Object.defineProperty(prototype, 'buffer', { get });
}

/** Must be called before the first repetition of a race. */
export function saveWasm(): void {
  for (const [reference, frame] of memories) {
    const memory = reference.deref();
    if (memory === undefined) memories.delete(reference);
    else if (roleAt(frame) === 'service' && !ofHttpClient.test(frame))
      saved.set(memory, new Uint8Array(memory.buffer).slice());
  }
}

/** A memory cannot shrink, so what it has gained is cleared. */
export function restoreWasm(): void {
  for (const [{ buffer }, bytes] of saved) new Uint8Array(buffer).fill(0, bytes.length).set(bytes);
  saved.clear();
}
