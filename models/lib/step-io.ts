/** The input and the output of one step, for mappings and properties. */
import type { Effect, Event, NodeStep, Outcome } from 'lockstep/model';

type Output = { readonly effects: readonly Effect[] };
type StepIo = Output & { readonly event: Event };

type Typed = { readonly type: string };
type OfType<Message, Type> = Extract<Message, { readonly type: Type }>;

export interface MessageReaders<Message extends Typed> {
  /** The message that the step delivers, if it has this type. */
  received<Type extends Message['type']>(
    step: StepIo,
    type: Type,
  ): OfType<Message, Type> | undefined;
  /** The messages of these types that the step sends. */
  sent<Type extends Message['type']>(step: Output, ...types: Type[]): OfType<Message, Type>[];
}

/** Typed readers for the messages of one protocol. */
export function messageReaders<Message extends Typed>(): MessageReaders<Message> {
  return {
    received: ({ event }, type) =>
      event.type === 'deliver' && event.message.type === type
        ? (event.message as never)
        : undefined,
    sent({ effects }, ...types) {
      // Many properties call this at every step, and `flatMap` is several times as slow.
      const messages: never[] = [];
      for (const effect of effects)
        if (effect.kind === 'send' && types.includes(effect.message.type as never))
          messages.push(effect.message as never);
      return messages;
    },
  };
}

/** The outcome with which the step completes a client's operation. */
export function outcomeIn({ effects }: Pick<StepIo, 'effects'>): Outcome<unknown> | undefined {
  return effects.find((effect) => effect.kind === 'complete')?.outcome;
}

/** Whether the step is the firing of a timer whose name begins with this text. */
export function isTimer({ event }: StepIo, prefix: string): boolean {
  return event.type === 'timer' && event.timer.startsWith(prefix);
}

/** Whether the step writes a record, and does so before it sends anything. */
export function persistsFirst({ effects }: Pick<NodeStep, 'effects'>): boolean {
  return effects.find(({ kind }) => kind === 'persist' || kind === 'send')?.kind === 'persist';
}

/** The messages that these effects send. */
export function messagesIn<Message>(effects: readonly Effect[]): readonly Message[] {
  return effects.filter((one) => one.kind === 'send').map(({ message }) => message as Message);
}

/** The records that these effects write. */
export function recordsIn<Durable>(effects: readonly Effect[]): readonly Durable[] {
  return effects.filter((one) => one.kind === 'persist').map(({ record }) => record as Durable);
}

/** The message that the event delivers, if it is a delivery. */
export function messageIn<Message>(event: Event): Message | undefined {
  return event.type === 'deliver' ? (event.message as Message) : undefined;
}

/** The operation that the event calls, if it is a call. */
export function operationIn<Operation>(event: Event): Operation | undefined {
  return event.type === 'call' ? (event.operation as Operation) : undefined;
}
