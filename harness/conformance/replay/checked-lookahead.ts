/** Under `--twice`, compares each cached preview, and the cached workload of each world, with a new one. */
import type { Event } from '../../simulation/event.ts';
import { sameData } from '../../simulation/same.ts';
import type { World } from '../../simulation/world.ts';
import type { Scope } from '../model/model.ts';
import { offeredIn } from '../run/offered.ts';
import type { Unstable } from '../run/run-twice.ts';
import { Lookahead, type Preview } from './lookahead.ts';

export class CheckedLookahead extends Lookahead {
  /** The first difference. */
  unstable: Unstable | undefined;
  readonly #scope: Scope;
  #world: World | undefined;

  constructor(scope: Scope) {
    super();
    this.#scope = scope;
  }

  override previewOf(world: World, event: Event): Preview {
    if (world !== this.#world) {
      this.#world = world;
      if (differ(offeredIn(this.#scope, world), this.#scope.workload(world)))
        this.unstable ??= { steps: world.time, event: undefined };
    }
    const preview = super.previewOf(world, event);
    if (preview.outcome !== 'fault' && differ(preview, new Lookahead().previewOf(world, event)))
      this.unstable ??= { steps: world.time, event };
    return preview;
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
