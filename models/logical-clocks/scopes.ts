/** The processes of random histories, and those of exhaustive searches. */

import { type Effect, type Protocol, withRewrittenEffects } from 'lockstep/model';
import { logicalClocks } from '../../impl/logical-clocks/logical-clocks.ts';

/**
 * Smaller than the time between two readings of a clock can be: even correct clocks are then
 * ignored.
 */
export const driftMax = 20;

/** The drawn settings add a reorder buffer. */
export const limits = { driftMax, waitingMax: 8, reorderMax: 0 };

/** Named in any order. */
export const three = logicalClocks({ processes: ['bob', 'alice', 'carol'], ...limits });

const isReceipt = (effect: Effect) => effect.kind === 'send' && effect.message.type === 'Received';

/**
 * Processes whose acknowledgements are all piggybacked. Separate acknowledgements would make many
 * more worlds, which differ only in which acknowledgements have arrived.
 */
function withoutReceipts(processes: readonly string[], reorderMax: number): Protocol {
  const protocol = logicalClocks({ processes, ...limits, reorderMax });
  return withRewrittenEffects(protocol, (effect) => (isReceipt(effect) ? [] : [effect]));
}

export const pair = withoutReceipts(['alice', 'bob'], 2);
export const trio = withoutReceipts(['alice', 'bob', 'carol'], 0);
