/**
 * Starts a host from a file, as `node server.js` would. Such a program does not say when it is ready, and may listen long
 * after its modules have been evaluated. So a warm-up run counts the ports that it opens, and later starts wait for as many.
 * A worker, which opens none, is not waited for, so its first steps are scheduled with the calls.
 */
import { Server } from 'node:net';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Control } from '../../control/control.ts';
import { around } from '../../control/globals.ts';
import { callingFile } from '../../control/source-line.ts';
import type { World } from '../world.ts';
import { Loader } from './loader.ts';
import { Realm } from './realm.ts';
import { Sources } from './sources.ts';

/** In virtual time. */
const startMillisMax = 10_000;

export class Programs {
  readonly #control: Control;
  readonly #sources: Sources;
  /** By the file and the position of the host, and by the file alone. */
  readonly #portCounts = new Map<string, number>();
  readonly #onListening = new WeakMap<object, () => void>();

  constructor(control: Control) {
    this.#control = control;
    this.#sources = new Sources((body) => control.outside(body));
    control.onRelease(
      around(Server.prototype, 'listen', (original, server: Server) => {
        const notify = this.#onListening.get(control.owner?.process ?? this);
        if (notify !== undefined) server.once('listening', notify);
        return original();
      }),
    );
  }

  /** A relative path starts at the file that called `env.host`. */
  find(given: string | URL): string {
    const from = this.#control.outside(callingFile) ?? resolve('test');
    const text = String(given);
    const path = text.startsWith('file:') ? fileURLToPath(text) : resolve(dirname(from), text);
    try {
      return this.#sources.resolve(path, from, 'require');
    } catch {
      throw new TypeError(
        `env.host finds no file ${path}. A relative path starts at the file that calls it.`,
      );
    }
  }

  /** The function that starts the run's host number `position`. */
  main(world: World, path: string, position: number): () => Promise<unknown> {
    const { recording } = world.parts;
    const counts = this.#portCounts;
    const key = `${position} ${path}`;
    const isWarmUp = !counts.has(key) && !recording.isCreated;
    if (isWarmUp) counts.set(key, 0);
    recording.isWarmUp ||= isWarmUp;
    const realm = world.test.own(Realm, () => this.#control.outside(() => new Realm(world)));
    return async () => {
      const expected = isWarmUp ? Infinity : (counts.get(key) ?? counts.get(path) ?? 0);
      let [ports, onReady] = [0, (): void => {}];
      this.#onListening.set(world.process, () => {
        if (++ports >= expected) onReady();
        if (isWarmUp) counts.set(key, ports).set(path, ports);
      });
      const { exports } = await new Loader(world, this.#sources, realm, path).run();
      if (ports >= expected) return exports;
      await new Promise<void>((ready) => {
        const timer = setTimeout(ready, startMillisMax);
        onReady = () => ready(clearTimeout(timer));
      });
      return exports;
    };
  }
}
