/** The durations of membership changes, in election timeouts of 20 ticks. */
import { notBefore, within } from 'lockstep/model';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { fires, isServer, leads } from '../raft/steps.ts';
import { isRemovedLeader } from './views.ts';

const isTransferring = (node: Node | undefined): boolean =>
  leads(node) && isRemovedLeader((node as Node).server);

export const timed = [
  within<Node>('a removed leader steps down within an election timeout of the commit', {
    appliesTo: isServer,
    pending: isTransferring,
    // An operator's transfer restarts the wait, and so does a disk that is too busy for the timer.
    closes: ({ event, before, after }) =>
      event.type === 'input' || (event.type === 'timer' && before === after),
    ticks: 20,
  }),
  notBefore<Node>(
    'a catch-up round after the first lasts an election timeout, and so does the wait for a successor',
    {
      appliesTo: isServer,
      opens: (step) =>
        leads(step.after) &&
        (fires(step, 'quorum') || step.after?.server.transferee !== step.before?.server.transferee),
      forbids: (step) => fires(step, 'quorum'),
      ticks: 20,
    },
  ),
];
