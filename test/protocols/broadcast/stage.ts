/** The test fixture for a group of any kind, with its moves. */
import { createWorld } from '../../../harness/simulation/start.ts';
import { broadcastGroup } from '../../../impl/broadcast/broadcast.ts';
import type { Member } from '../../../impl/broadcast/member.ts';
import type { Message, Setting } from '../../../impl/broadcast/message.ts';
import {
  brokenOf,
  deliveredTo,
  eventsByNodeOf,
  type PropertyName,
} from '../../../models/broadcast/deliveries.ts';
import { mapping } from '../../../models/broadcast/mapping.ts';
import { remove, say } from '../../../models/broadcast/workload.ts';
import { PlainStage } from '../../stage.ts';

export class Stage extends PlainStage {
  constructor(group: Partial<Setting> = {}) {
    const protocol = broadcastGroup({ nodes: ['alice', 'bob', 'carol'], window: 9, ...group });
    super(createWorld(protocol, { strict: true }), mapping);
  }

  say(node: string, value: string): this {
    return this.play(say(node, value));
  }

  /** `hello to carol`: the oldest copy of this message that goes there; one after the other. */
  arrive(...texts: readonly string[]): this {
    for (const text of texts) {
      const message = (this.world.network.inFlight as readonly Message[]).find(
        (one) => one.type === 'Copy' && `${one.post.value} to ${one.dest}` === text,
      );
      if (message === undefined) throw new Error(`no ${text} is in flight`);
      this.take({ type: 'deliver', message });
    }
    return this;
  }

  /** All messages that can arrive do, the oldest first. */
  hearAll(): this {
    for (;;) {
      const { inFlight, blocked } = this.world.network;
      const message = inFlight.find(({ source, dest }) => !blocked.has(`${source}>${dest}`));
      if (message === undefined) return this;
      this.take({ type: 'deliver', message });
    }
  }

  /** All messages in flight are lost. */
  lose(): this {
    for (const message of this.world.network.inFlight) this.take({ type: 'drop', message });
    return this;
  }

  /** The node fails permanently, and is removed everywhere. */
  bury(node: string): this {
    this.take(remove(node, node));
    for (const teller of this.world.protocol.nodes)
      if (teller !== node) this.take(remove(teller, node));
    return this;
  }

  /** The messages that were delivered to the application of a node. */
  given(node: string): readonly string[] {
    return deliveredTo(eventsByNodeOf(this.world), node).map(({ value }) => value);
  }

  broken(...names: readonly PropertyName[]): string | undefined {
    return brokenOf(this.world, names)?.join(': ');
  }

  member(node: string): Member {
    return this.world.nodes.get(node)?.state as Member;
  }
}
