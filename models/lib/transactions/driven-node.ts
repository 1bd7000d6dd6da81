/** A transactional store or one of its clients, driven directly by a scenario. */
import type { NodeId, Protocol } from 'lockstep/model';
import {
  type Access,
  type Message,
  type Reply,
  storeName,
} from '../../../impl/lib/transactions/message.ts';
import { DirectNode, messagesIn } from '../direct-node.ts';

/** `call` and `receive` return the messages that the node sends. */
export class DrivenNode extends DirectNode<Message> {
  constructor(protocol: Protocol, node: NodeId = storeName) {
    super(protocol, node);
  }

  call(...accesses: readonly Access[]): readonly Message[] {
    return messagesIn(this.invoke({ accesses }));
  }

  receive(messages: readonly Message[]): readonly Message[] {
    return messagesIn(this.deliver(...messages));
  }
}

/** Replies as `a rejected, b done`. */
export function resultsOf(replies: readonly Message[]): string {
  const results = (replies as readonly Reply[]).map(({ dest, result }) => `${dest} ${result.type}`);
  return results.sort().join(', ') || 'no reply';
}
