/**
 * One node that a scenario drives directly, without a network. It serves for options and message orders that the replay scope
 * does not have. Its steps are not compared with the specification.
 */
import type { Effect, NodeId, Protocol, Step } from 'lockstep/model';

/** Each handler returns the effects of its step, or none if the node ignores the event. */
export class DirectNode<Message, State = unknown> {
  records: readonly unknown[];
  state!: State;
  /** The timers that are running, with their durations. */
  readonly timers = new Map<string, number>();
  readonly node: NodeId;
  private protocol: Protocol;

  constructor(protocol: Protocol, node: NodeId, records: readonly unknown[] = []) {
    this.protocol = protocol;
    this.node = node;
    this.records = records;
    this.restart();
  }

  /** Starts from the records, optionally with other options. */
  restart(protocol: Protocol = this.protocol): readonly Effect[] {
    this.protocol = protocol;
    this.timers.clear();
    return this.take(this.program.start(this.node, this.records, new Map()));
  }

  compact(): void {
    this.records = this.program.compacted?.(this.node, this.records) ?? this.records;
  }

  deliver(...messages: readonly Message[]): readonly Effect[] {
    return messages.flatMap((message) => this.take(this.program.receive(this.state, message)));
  }

  invoke(operation: unknown): readonly Effect[] {
    return this.take(this.program.call?.(this.state, operation));
  }

  input(input: unknown): readonly Effect[] {
    return this.take(this.program.input?.(this.state, input));
  }

  /** Does nothing unless the timer is running. */
  fire(timer: string): readonly Effect[] {
    return this.timers.delete(timer) ? this.take(this.program.timeout?.(this.state, timer)) : [];
  }

  private get program(): ReturnType<Protocol['program']> {
    return this.protocol.program(this.node);
  }

  private take(step: Step<unknown> | undefined): readonly Effect[] {
    if (step === undefined) return [];
    this.state = step.state as State;
    for (const effect of step.effects) {
      if (effect.kind === 'persist') this.records = [...this.records, effect.record];
      if (effect.kind === 'setTimer') this.timers.set(effect.timer, effect.ticks);
      if (effect.kind === 'cancelTimer') this.timers.delete(effect.timer);
    }
    return step.effects;
  }
}

export function messagesIn<Message>(effects: readonly Effect[]): readonly Message[] {
  return effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message as Message] : []));
}
