/** A stage for three nodes and Mallory: moves as in scenarios. */
import { createWorld } from '../../../harness/simulation/start.ts';
import type { DiskRecord } from '../../../impl/link-abstractions/message.ts';
import { deliveredTo, mapping } from '../../../models/link-abstractions/mapping.ts';
import { replayed } from '../../../models/link-abstractions/scopes.ts';
import { PlainStage } from '../../stage.ts';

export class Stage extends PlainStage {
  constructor() {
    super(createWorld(replayed.protocol, { strict: true }), mapping);
  }

  given(node: string): readonly string[] {
    return deliveredTo(this.world, node).map(({ text }) => text);
  }

  /** What would be if the disk of this node sent something else. */
  rewrite(node: string, edit: (records: readonly DiskRecord[]) => readonly DiskRecord[]): this {
    const before = this.world.nodes.get(node);
    if (before === undefined) throw new Error(`there is no ${node}`);
    const records = edit(before.records as readonly DiskRecord[]);
    const nodes = new Map(this.world.nodes).set(node, { ...before, records });
    this.world = { ...this.world, nodes };
    return this;
  }
}
