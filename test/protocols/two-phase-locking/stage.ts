/**
 * A stage for the store with locks: a world to make moves in (models/lib/transactions/moves.ts).
 */
import { createWorld } from '../../../harness/simulation/start.ts';
import type { Isolation, Store } from '../../../impl/two-phase-locking/store.ts';
import { mapping } from '../../../models/two-phase-locking/mapping.ts';
import { model } from '../../../models/two-phase-locking/model.ts';
import { replayedWith } from '../../../models/two-phase-locking/scopes.ts';
import { PlainStage } from '../../stage.ts';

export class Stage extends PlainStage {
  constructor(isolation: Isolation = 'serializable') {
    super(createWorld(replayedWith(isolation), { ...model.replay.options, strict: true }), mapping);
  }

  store(): Store {
    return this.world.nodes.get('store')?.state as Store;
  }
}
