/** A node that a scenario drives directly, for options and message orders that the replay scope does not have. */
import type { NodeId, Protocol, Step } from 'lockstep/model';
import {
  type Access,
  type Message,
  type Reply,
  storeName,
} from '../../../impl/lib/transactions/message.ts';

export class DrivenNode {
  records: readonly unknown[] = [];
  private state: unknown;
  private protocol: Protocol;
  private readonly node: NodeId;

  constructor(protocol: Protocol, node: NodeId = storeName) {
    this.protocol = protocol;
    this.node = node;
    this.restart();
  }

  /** Starts from the records, optionally with other options. */
  restart(protocol: Protocol = this.protocol): void {
    this.protocol = protocol;
    this.take(protocol.program(this.node).start(this.node, this.records, new Map()));
  }

  compact(): void {
    const program = this.protocol.program(this.node);
    this.records = program.compacted?.(this.node, this.records) ?? this.records;
  }

  /** Returns the messages that the node sends. */
  call(...accesses: readonly Access[]): readonly Message[] {
    return this.take(this.protocol.program(this.node).call?.(this.state, { accesses }));
  }

  /** Returns the messages that the node sends. */
  receive(messages: readonly Message[]): readonly Message[] {
    const program = this.protocol.program(this.node);
    return messages.flatMap((message) => this.take(program.receive(this.state, message)));
  }

  private take(step: Step<unknown> | undefined): readonly Message[] {
    if (step === undefined) return [];
    this.state = step.state;
    const written = step.effects.flatMap((one) => (one.kind === 'persist' ? [one.record] : []));
    this.records = [...this.records, ...written];
    return step.effects.flatMap((one) => (one.kind === 'send' ? [one.message as Message] : []));
  }
}

/** Replies as `a rejected, b done`. */
export function resultsOf(replies: readonly Message[]): string {
  const results = (replies as readonly Reply[]).map(({ dest, result }) => `${dest} ${result.type}`);
  return results.sort().join(', ') || 'no reply';
}
