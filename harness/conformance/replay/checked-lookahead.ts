/**
 * The lookahead caches previews of steps, and a run caches the events that the workload offers.
 * That is right only if handlers and workloads are pure functions. Under `--twice`, this lookahead
 * tests that: it computes each result again, and compares.
 *
 * It does so some steps later. A handler that keeps a set or a maximum in its module would give the
 * same result in two successive calls.
 */

import type { Event } from '../../simulation/event.ts';
import { sameData } from '../../simulation/same.ts';
import type { World } from '../../simulation/world.ts';
import { callWorkload } from '../model/call-workload.ts';
import type { Scope } from '../model/model.ts';
import { offeredIn } from '../run/offered.ts';
import type { Unstable } from '../run/run-twice.ts';
import { Lookahead, type Preview } from './lookahead.ts';

/** Each preview holds a state, so they are compared and dropped in batches of this size. */
const batchSize = 256;

export class CheckedLookahead extends Lookahead {
  readonly #scope: Scope;
  /** What the workload has offered in each world of the history. */
  readonly #offered = new Map<World, readonly Event[]>();
  /** The previews that have not been computed again yet. */
  readonly #previews: (readonly [World, Event, Preview])[] = [];
  #unstable: Unstable | undefined;

  constructor(scope: Scope) {
    super();
    this.#scope = scope;
  }

  override previewOf(world: World, event: Event): Preview {
    if (!this.#offered.has(world)) this.#offered.set(world, [...offeredIn(this.#scope, world)]);
    const preview = super.previewOf(world, event);
    if (preview.outcome !== 'fault') this.#previews.push([world, event, preview]);
    if (this.#previews.length === batchSize) this.#comparePreviews();
    return preview;
  }

  /** The first function that has given two results, if any. Call this when the history is over. */
  firstDifference(): Unstable | undefined {
    this.#comparePreviews();
    for (const [world, events] of this.#offered)
      if (differ(events, callWorkload(this.#scope, world)))
        this.#unstable ??= { steps: world.time, event: undefined };
    return this.#unstable;
  }

  #comparePreviews(): void {
    for (const [world, event, preview] of this.#previews.splice(0))
      if (differ(preview, new Lookahead().previewOf(world, event)))
        this.#unstable ??= { steps: world.time, event };
  }
}

function differ(cached: unknown, computed: unknown): boolean {
  try {
    return !sameData(cached, computed);
  } catch {
    // What is cyclic or not plain data is reported when its step is taken.
    return false;
  }
}
