/**
 * The anti-entropy policy of a replica. Deltas are retransmitted in every period until they are
 * acknowledged. For a peer that is down that would cost more and more, so a silent peer is only
 * pinged until it answers.
 */
import { withEntry, without } from '../lib/collections/sorted-map.ts';
import { send as sendMessage } from '../lib/effects.ts';
import type { NodeId } from '../protocol.ts';
import type { Message } from './message.ts';
import { deltaSend, isSilent, merge, type Replica, type ReplicaStep, send } from './replica.ts';
import { entryCount } from './store.ts';

/**
 * A whole state waits one more period for so many entries, so that sending it costs the same per
 * tick at every size.
 */
const entriesPerPeriod = 32;

export function statePeriodTicks({ store, options }: Replica): number {
  return (1 + Math.floor(entryCount(store) / entriesPerPeriod)) * options.periodTicks;
}

/** Sends the deltas that the peer lacks, or the whole state if they do not suffice. */
export function synchronize(replica: Replica, peer: NodeId): ReplicaStep {
  const { self: source, options, unanswered } = replica;
  const count = unanswered.get(peer) ?? 0;
  if (isSilent(replica, peer))
    return { state: replica, effects: [sendMessage({ type: 'Ping', source, dest: peer })] };
  // Without a limit nothing is counted, so that the state stays finite.
  const state = Number.isFinite(options.unansweredMax)
    ? { ...replica, unanswered: withEntry(unanswered, peer, count + 1) }
    : replica;
  const { effects } = deltaSend(replica, peer) ?? send(replica, peer);
  return { state, effects };
}

/** A ping does not count as a reply: its sender receives nothing from this replica. */
export function receive(replica: Replica, message: Message): ReplicaStep {
  const { source: peer, dest: source } = message;
  if (message.type === 'Ping')
    return { state: replica, effects: [sendMessage({ type: 'Pong', source, dest: peer })] };
  const state = { ...replica, unanswered: without(replica.unanswered, peer) };
  return message.type === 'Pong' ? { state, effects: [] } : merge(state, message);
}
