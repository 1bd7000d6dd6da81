/**
 * A follower's reorder buffer. Pipelined requests may overtake each other. If it rejected them all,
 * the leader would send its whole window again for each few that arrive in order. To the
 * specification, a buffered request is one that the network has delayed.
 */
import type { AppendEntriesRequest } from '../message.ts';
import type { SendingOptions } from '../sending.ts';
import { lastIndex, type Server } from '../server.ts';
import { entryWeight, weighsMore } from '../storage/weight.ts';

/** Requests that arrived behind a gap, in the order of their entries. */
export type ReorderBuffer = readonly AppendEntriesRequest[];

/**
 * The buffer with this request, if that is early and within the leader's window. The first request
 * of a new leader is a probe, which has overtaken nothing.
 */
export function withEarly(
  { inFlightMax, pieceBytes }: SendingOptions,
  server: Server,
  buffer: ReorderBuffer,
  request: AppendEntriesRequest,
): ReorderBuffer | undefined {
  const { term, source, prevLogIndex, entries } = request;
  const gap = prevLogIndex - lastIndex(server);
  if (term !== server.currentTerm || source !== server.leader) return undefined;
  if (entries.length === 0 || gap <= 0 || gap >= inFlightMax) return undefined;
  const all = [...buffer.filter((other) => other.prevLogIndex !== prevLogIndex), request];
  const held = all.flatMap((one) => one.entries);
  if (weighsMore(held, entryWeight, 2 * pieceBytes)) return undefined;
  return all.sort((a, b) => a.prevLogIndex - b.prevLogIndex);
}

/** Whether a buffered request can still extend the log. */
export function isUseful(server: Server, request: AppendEntriesRequest): boolean {
  const { term, prevLogIndex, entries } = request;
  return term === server.currentTerm && prevLogIndex + entries.length > lastIndex(server);
}
