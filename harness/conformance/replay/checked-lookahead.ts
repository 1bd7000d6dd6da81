/**
 * Under `--twice`, compares the previews and workloads of a history with new ones. It does so when the history is over,
 * because a module-level set or maximum gives the same result in two successive calls.
 */
import type { Event } from '../../simulation/event.ts';
import { sameData } from '../../simulation/same.ts';
import type { World } from '../../simulation/world.ts';
import type { Scope } from '../model/model.ts';
import { offeredIn } from '../run/offered.ts';
import type { Unstable } from '../run/run-twice.ts';
import { Lookahead, type Preview } from './lookahead.ts';

export class CheckedLookahead extends Lookahead {
  readonly #scope: Scope;
  readonly #offered = new Map<World, readonly Event[]>();
  readonly #previews: (readonly [World, Event, Preview])[] = [];

  constructor(scope: Scope) {
    super();
    this.#scope = scope;
  }

  override previewOf(world: World, event: Event): Preview {
    if (!this.#offered.has(world)) this.#offered.set(world, offeredIn(this.#scope, world));
    const preview = super.previewOf(world, event);
    if (preview.outcome !== 'fault') this.#previews.push([world, event, preview]);
    return preview;
  }

  firstDifference(): Unstable | undefined {
    for (const [world, event, preview] of this.#previews)
      if (differ(preview, new Lookahead().previewOf(world, event)))
        return { steps: world.time, event };
    for (const [world, events] of this.#offered)
      if (differ(events, this.#scope.workload(world)))
        return { steps: world.time, event: undefined };
    return undefined;
  }
}

function differ(cached: unknown, computed: unknown): boolean {
  try {
    return !sameData(cached, computed);
  } catch (error) {
    // What is not plain data is reported when its step is taken.
    if (error instanceof TypeError) return false;
    throw error;
  }
}
