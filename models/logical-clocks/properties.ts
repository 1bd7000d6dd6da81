/** Checks of the links, which the specification takes to be reliable queues: the reorder buffer and retransmission. */
import { nodeInvariant, within } from 'lockstep/model';
import type { LockNode } from '../../impl/logical-clocks/lock-program.ts';
import { retryTicks } from '../../impl/logical-clocks/message.ts';
import { linkTo } from '../../impl/logical-clocks/process.ts';

export const invariants = [
  nodeInvariant<LockNode>(
    'the reorder buffer holds only letters behind a gap, each once',
    () => true,
    ({ known, early }) =>
      early.every(({ source, number }) => number > linkTo(known, source).taken + 1) &&
      new Set(early.map(({ source, number }) => `${number} ${source}`)).size === early.length,
  ),
];

export const timed = [
  within<LockNode>('unacknowledged letters are retransmitted periodically', {
    pending: ({ known }) => [...known.links.values()].some(({ waiting }) => waiting.length > 0),
    closes: ({ event, effects }) =>
      event.type === 'timer' && effects.some(({ kind }) => kind === 'send'),
    ticks: retryTicks,
  }),
];
