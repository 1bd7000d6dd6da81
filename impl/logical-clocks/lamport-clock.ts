/**
 * Lamport's clocks (CACM 1978): an event that happened before another has an earlier time. The
 * converse needs vector clocks. With the name of its process a time is a ticket, and tickets are in
 * one total order.
 */
import type { NodeId } from '../protocol.ts';

/** The time of the next event. `heard`: the time of the received message, if any. */
export function timeAfter(last: number, heard = last): number {
  return Math.max(last, heard) + 1;
}

export interface Ticket {
  readonly time: number;
  readonly process: NodeId;
}

/** Ties are broken by name; otherwise two requests could both be the first. */
export function isBefore(one: Ticket, other: Ticket): boolean {
  return one.time < other.time || (one.time === other.time && one.process < other.process);
}
