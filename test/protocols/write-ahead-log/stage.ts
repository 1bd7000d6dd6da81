/**
 * A stage for scenarios of the write-ahead log: a world to make moves in
 * (models/write-ahead-log/moves.ts), and the trace of a run.
 */
import { createWorld } from '../../../harness/simulation/start.ts';
import type { Store } from '../../../impl/write-ahead-log/store.ts';
import { mapping } from '../../../models/write-ahead-log/mapping.ts';
import { replayed, sectorBytes } from '../../../models/write-ahead-log/scopes.ts';
import { PlainStage } from '../../stage.ts';

export class Stage extends PlainStage {
  constructor() {
    super(createWorld(replayed, { strict: true, network: 'copies', sectorBytes }), mapping);
  }

  store(): Store {
    return this.world.nodes.get('store')?.state as Store;
  }
}
