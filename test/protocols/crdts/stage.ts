/**
 * A stage for scenarios of replicas: a world to make moves in (models/crdts/moves.ts), and the
 * trace of a run.
 */
import { createWorld } from '../../../harness/simulation/start.ts';
import type { Protocol } from '../../../impl/protocol.ts';
import { mapping } from '../../../models/crdts/mapping.ts';
import { replayed } from '../../../models/crdts/scopes.ts';
import { PlainStage } from '../../stage.ts';

export class Stage extends PlainStage {
  constructor(protocol: Protocol = replayed) {
    super(createWorld(protocol, { network: 'copies', strict: true }), mapping);
  }
}
