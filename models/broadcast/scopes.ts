/** The scopes: three nodes for random histories, and smaller groups for exhaustive refinement. */

import type { Protocol } from 'lockstep/model';
import { broadcastGroup } from '../../impl/broadcast/broadcast.ts';
import type { Member } from '../../impl/broadcast/member.ts';
import { mapPrograms } from '../lib/programs.ts';
import { oneCrash, reliable } from '../lib/refine-faults.ts';
import { anything } from './workload.ts';

const pair = ['alice', 'bob'];
const three = [...pair, 'carol'];
const window = 3;

/** The window and an inbox can fill. */
export const replayed = {
  config: 'MCCausalBroadcastReplay.cfg',
  protocol: broadcastGroup({ nodes: three, window, inboxMax: 8 }),
  options: { network: 'copies' },
  workload: anything({ senders: three, messagesMax: 5, pollsMax: 1, mayFail: three }),
} as const;

/** For real processes. */
export const running = {
  protocol: () => broadcastGroup({ nodes: three, window: 1_000 }),
  workload: anything({ senders: three, messagesMax: 1_000, pollsMax: 1_000, mayFail: [] }),
  status: ({ delivered, kept }: Member) =>
    `has delivered ${delivered.reduce((all, count) => all + count, 0)}, and keeps ${kept.flat().length}`,
} as const;

/**
 * Without anti-entropy, which these scopes do not need: every copy that was sent can arrive at any
 * time.
 */
function silent(protocol: Protocol): Protocol {
  return mapPrograms(protocol, (program) => ({ ...program, timeout: () => undefined }));
}

const refine = { ...reliable, worldsMax: 100_000 };

/** Two best-effort messages, which may overtake each other. */
export const refinedBestEffort = {
  ...refine,
  config: 'MCCausalBroadcastRefineBestEffort.cfg',
  protocol: broadcastGroup({ nodes: pair, window, kind: 'best effort', order: 'fifo' }),
  workload: anything({ senders: ['alice'], messagesMax: 2, mayFail: [] }),
} as const;

/** One uniform message, and a crash. Neither node delivers before both have the message. */
export const refined = {
  ...refine,
  config: 'MCCausalBroadcastRefine.cfg',
  protocol: broadcastGroup({ nodes: pair, window }),
  workload: anything({ senders: ['alice'], messagesMax: 1, mayFail: [] }),
  ...oneCrash,
} as const;

/** A question and an answer, or two questions. */
export const refinedAnswer = {
  ...refine,
  config: 'MCCausalBroadcastRefineAnswer.cfg',
  protocol: silent(broadcastGroup({ nodes: pair, window })),
  workload: anything({ senders: pair, messagesMax: 1, mayFail: [] }),
} as const;

/** One message, whose sender may fail permanently. */
export const refinedGone = {
  ...refine,
  config: 'MCCausalBroadcastRefineGone.cfg',
  protocol: silent(broadcastGroup({ nodes: three, window })),
  workload: anything({ senders: ['alice'], messagesMax: 1, mayFail: ['alice'] }),
} as const;
