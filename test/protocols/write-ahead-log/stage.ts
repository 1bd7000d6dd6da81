/**
 * A stage for scenarios of the write-ahead log: a world to make moves in (models/write-ahead-log/moves.ts), and the trace of
 * a run.
 */
import type { Move } from '../../../harness/conformance/scenario.ts';
import { enabledEvents } from '../../../harness/simulation/enabled.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import type { Store } from '../../../impl/write-ahead-log/store.ts';
import { mapping } from '../../../models/write-ahead-log/mapping.ts';
import { replayed, sectorBytes } from '../../../models/write-ahead-log/scopes.ts';
import { PlainStage } from '../../stage.ts';

export class Stage extends PlainStage {
  constructor() {
    super(createWorld(replayed, { strict: true, network: 'copies', sectorBytes }), mapping);
  }

  play(...moves: readonly Move[]): this {
    for (const move of moves) for (const event of move(this.world)) this.take(event);
    return this;
  }

  /** Runs the store and the network until only the retry timers of clients are left. */
  work(): this {
    for (let limit = 0; limit < 500; limit++) {
      const next = enabledEvents(this.world).find(
        (event) => !(event.type === 'timer' && event.timer === 'retry') && event.type !== 'restart',
      );
      if (next === undefined) return this;
      this.play(() => [next]);
    }
    throw new Error('the store does not come to rest');
  }

  store(): Store {
    return this.world.nodes.get('store')?.state as Store;
  }
}
