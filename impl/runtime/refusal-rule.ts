/**
 * Decides whether a node stops when a peer refuses it. Either folder may be the wrong one: a backup
 * that was started elsewhere remembers starts that the real nodes never had. So a node stops only
 * if its own folder bears out the refusal. Otherwise the two exchange no messages, and both warn.
 */
import type { NodeId } from '../protocol.ts';
import type { Identity } from './identity.ts';
import { isNewCopy, type Timeline } from './timeline.ts';

export interface Dispute {
  readonly peer: NodeId;
  readonly cause: 'new disk' | 'older copy';
  /** The place of the folder that the peer remembers, if it knows that. */
  readonly place: string | undefined;
  /** The peer's own timeline, if it has sent one. */
  readonly timeline: Timeline | undefined;
  /** The refused node refuses the peer's folder too. */
  readonly isMutual: boolean;
}

export function isAtFault(
  own: Pick<Identity, 'timeline' | 'firstNodes'>,
  { peer, cause, place, timeline = [], isMutual }: Dispute,
): boolean {
  if (isMutual) return isNewCopy(own.timeline) && !isNewCopy(timeline);
  // A peer that joined after this folder was created cannot have known an earlier one.
  if (cause === 'new disk') return own.firstNodes.includes(peer);
  if (place === undefined || isNewCopy(own.timeline)) return true;
  // If this folder was never in that place, the peer has met a copy of it.
  return own.timeline.some((start) => start.place === place);
}
