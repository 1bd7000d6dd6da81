/** The server's timers, which the specification does not have. */
import { stepProperty } from 'lockstep/model';
import type { Server } from '../../impl/retry-budget/server.ts';

export const stepProperties = [
  stepProperty<Server>(
    'a deadline expires only for a call that is still waiting in the queue',
    ({ event }) => event.type === 'timer' && event.timer.startsWith('late '),
    ({ event, before: { queue } }) =>
      queue.slice(1).some(({ key }) => event.type === 'timer' && event.timer === `late ${key}`),
  ),
];
