/**
 * The guarantee while clocks are steady: there is one leader at a time. In a generated run timers
 * fire at any moment. So before the check calls two leaders a violation, it asks whether steady
 * clocks could have produced the run.
 */
import {
  type Applied,
  type Clocks,
  type Condition,
  couldBeSteady,
  type World,
} from 'lockstep/model';
import type { Operation } from '../../impl/leader-lease/message.ts';
import { sessionOf } from './mapping.ts';

/**
 * How much longer a tick of a steady client's clock may be than it should: 3 beats of a leader must
 * end before 4 of the store.
 */
const slowest = 1.33;

/**
 * With `Infinity` it checks all runs, even those in which a process is paused. That is more than
 * leases can guarantee.
 */
export function oneLeader(slowness = slowest): Condition {
  return {
    name: 'one leader at a time',
    judge({ steps }) {
      for (const [index, { after, effects }] of steps.entries()) {
        // A client begins to lead only in a step that answers a call.
        if (!effects.some(({ kind }) => kind === 'complete')) continue;
        const lock = locksOf(after).find((name) => leadersOf(after, name).length > 1);
        if (lock === undefined) continue;
        if (!isSteady(steps.slice(0, index + 1), slowness)) return { verdict: 'ok' };
        const words = `${leadersOf(after, lock).join(' and ')} both lead ${JSON.stringify(lock)}`;
        return { verdict: 'violation', broken: 'mutual exclusion', words };
      }
      return { verdict: 'ok' };
    },
  };
}

function locksOf({ history }: World): readonly string[] {
  return [...new Set(history.map(({ operation }) => (operation as Operation).lock))];
}

export function leadersOf(world: World, lock: string): readonly string[] {
  return world.protocol.clients.filter((client) => sessionOf(world, client, lock)?.leads === true);
}

/**
 * The store's timers must not fire too early, and a client's beats not too late. The time of
 * retries does not matter.
 */
function isSteady(steps: readonly Applied[], slowness: number): boolean {
  const clients = steps[0]?.after.protocol.clients ?? [];
  const tells: Clocks['tells'] = (node, timer) => {
    if (timer === 'retry') return 'nothing';
    return clients.includes(node) ? 'most' : 'least';
  };
  return couldBeSteady(steps, { tells, slowness });
}
