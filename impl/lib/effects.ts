/**
 * Constructors for the effects of impl/protocol.ts. Each result fits every protocol's `Effect` type
 * with that message or record.
 */
import type { Envelope, Outcome } from '../protocol.ts';

export interface Send<Message extends Envelope> {
  readonly kind: 'send';
  readonly message: Message;
}

export interface Persist<Durable> {
  readonly kind: 'persist';
  readonly record: Durable;
}

export interface SetTimer {
  readonly kind: 'setTimer';
  readonly timer: string;
  readonly ticks: number;
}

export interface CancelTimer {
  readonly kind: 'cancelTimer';
  readonly timer: string;
}

export interface Complete<Output> {
  readonly kind: 'complete';
  readonly outcome: Outcome<Output>;
}

export function send<const Message extends Envelope>(message: Message): Send<Message> {
  return { kind: 'send', message };
}

/** The record is durable before the next effect begins. */
export function persist<const Durable>(record: Durable): Persist<Durable> {
  return { kind: 'persist', record };
}

/** Starts the timer, or restarts it if it is running. */
export function setTimer(timer: string, ticks: number): SetTimer {
  return { kind: 'setTimer', timer, ticks };
}

/** Starts the timer unless `ticks` is undefined or infinite. Models disable a timer in this way. */
export function optionalTimer(timer: string, ticks: number | undefined): readonly SetTimer[] {
  return ticks !== undefined && Number.isFinite(ticks) ? [setTimer(timer, ticks)] : [];
}

export function cancelTimer(timer: string): CancelTimer {
  return { kind: 'cancelTimer', timer };
}

/** Returns the outcome of a client's open operation to its caller. */
export function complete<Output = never>(outcome: Outcome<Output>): Complete<Output> {
  return { kind: 'complete', outcome };
}
