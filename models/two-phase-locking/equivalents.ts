/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */
import { sharedEquivalents } from '../lib/transactions/equivalents.ts';

const order =
  'these are messages to different clients, and no client can tell which was sent first';
const twice = 'it spares looking at a transaction twice, which finds nothing new';
const mutual = 'a conflict is mutual';

export const equivalents: Readonly<Record<string, string>> = {
  ...sharedEquivalents,
  'commit-abort.ts breakDeadlock: rejection(tx), ...step.effects => ...step.effects, rejection(tx)':
    order,
  'commit-abort.ts commit: reply, ...step.effects => ...step.effects, reply': order,
  'wound-wait-store.ts acquire: ...wounded.map(rejection), ...step.effects => ...step.effects, ...wounded.map(rejection)':
    order,
  "commit-abort.ts expire: store.transactions.get(tx)?.waits === null ? ended(store, tx, 'gone') : undefined => ended(store, tx, 'gone')":
    'its timer is not set while the transaction waits',
  'locks.ts queuesBehind: ahead, request => request, ahead': mutual,
  'locks.ts isDeadlocked: push => unshift':
    'it matters only whether there is a cycle, not where it is found first',
  'locks.ts isDeadlocked: reached.add(tx); => ;': twice,
  'locks.ts isDeadlocked: waiting !== undefined && !reached.has(tx) => waiting !== undefined':
    twice,
  'locks.ts waitsFor: ...holders, ...ahead => ...ahead, ...holders':
    'only membership is tested, not the order',
  "session.ts answer: type === 'Begin' ? 'begin' : 'end' => 'begin'":
    'a client ignores the step of the reply that ends its transaction',
  "locks.ts noLocks: 'read', 'write' => 'write', 'read'":
    'only membership is tested, not the order',
  "store-program.ts longLocksUnder: 'read', 'write' => 'write', 'read'":
    'only membership is tested, not the order',
  'locks.ts isOlder: difference < 0 => (difference <= 0)':
    'a difference of zero takes the other branch',
  'locks.ts conflictingHolders: one, request => request, one': mutual,
};
