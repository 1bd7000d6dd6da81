/**
 * Dynamic imports. A module loader does real I/O, but its result does not depend on timing, so the
 * turn lasts until it has finished. Node has no event for that: from the loader's first I/O on,
 * this follows each `await` of the loader.
 */
import { promiseHooks } from 'node:v8';

const loaders =
  /node:internal\/modules\/|node_modules[\\/](tsx|vite|vite-node|jest-runtime|@jest[\\/]transform)[\\/]|vitest[\\/]dist[\\/](module-|chunks[\\/](rpc|startVitestModuleRunner))/;
/** The code that loaders call. */
const helpers =
  /[( ]node:|node_modules[\\/](vitest|@vitest|esbuild|jest-[\w-]+|@jest|graceful-fs|write-file-atomic)[\\/]/;

const isNeutral = (frame: string): boolean => helpers.test(frame) || !/:\d+\)?$/.test(frame);

/**
 * Whether a module loader is running, and not a module that it evaluates. `frames` has none of
 * Lockstep's.
 */
export function isLoader(frames: readonly string[]): boolean {
  return loaders.test(frames.find((frame) => loaders.test(frame) || !isNeutral(frame)) ?? '');
}

export class Imports {
  /** How often a loader has done I/O. */
  count = 0;
  readonly #open = new Set<object>();
  readonly #isLoaderRunning: () => boolean;
  #stop: ReturnType<typeof promiseHooks.createHook> | undefined;

  constructor(isLoaderRunning: () => boolean) {
    this.#isLoaderRunning = isLoaderRunning;
  }

  /** From the loader's first I/O until `end`. */
  get isActive(): boolean {
    return this.#stop !== undefined;
  }

  get isIdle(): boolean {
    return this.#open.size === 0;
  }

  /** Whether the I/O with this stack is a loader's. Its later steps have only Node's frames. */
  claims(frames: readonly string[]): boolean {
    if (!isLoader(frames)) return this.isActive && frames.every(isNeutral);
    this.count++;
    this.#stop ??= promiseHooks.createHook({
      init: (promise, parent) =>
        parent !== undefined && this.#isLoaderRunning() && this.#open.add(promise),
      settled: (promise) => this.#open.delete(promise),
    });
    return true;
  }

  end(): void {
    this.#stop?.();
    this.#stop = undefined;
    this.#open.clear();
  }
}
