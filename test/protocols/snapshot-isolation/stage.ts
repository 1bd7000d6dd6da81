/** A stage for scenarios of isolation: a world to make moves in (models/snapshot-isolation/moves.ts), and the trace of a run. */
import type { Move } from '../../../harness/conformance/model/scenario.ts';
import { createWorld } from '../../../harness/simulation/start.ts';
import { mapping } from '../../../models/snapshot-isolation/mapping.ts';
import { model } from '../../../models/snapshot-isolation/model.ts';
import { PlainStage } from '../../stage.ts';

export class Stage extends PlainStage {
  constructor() {
    const { protocol, options } = model.replay;
    super(createWorld(protocol, { ...options, strict: true }), mapping);
  }

  play(...moves: readonly Move[]): this {
    for (const move of moves) for (const event of move(this.world)) this.take(event);
    return this;
  }
}
