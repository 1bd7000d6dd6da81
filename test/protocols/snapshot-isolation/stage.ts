/**
 * A stage for scenarios of isolation: a world to make moves in
 * (models/snapshot-isolation/moves.ts), and the trace of a run.
 */
import { createWorld } from '../../../harness/simulation/start.ts';
import { mapping } from '../../../models/snapshot-isolation/mapping.ts';
import { model } from '../../../models/snapshot-isolation/model.ts';
import { PlainStage } from '../../stage.ts';

export class Stage extends PlainStage {
  constructor() {
    const { protocol, options } = model.replay;
    super(createWorld(protocol, { ...options, strict: true }), mapping);
  }
}
