/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

const order = 'the protocol does not depend on the order in which nodes are listed';

export const equivalents: Readonly<Record<string, string>> = {
  'leader-lease.ts leaderLease: ...replicas, storage => storage, ...replicas': order,
  'leader-lease.ts leaderLease: storage, ...clients => ...clients, storage': order,
  'store.ts noLease: 0 => 1 #2':
    'it is compared for the token that was given last, and nobody claims the token 0',
  'store.ts expire: over => false':
    'a timer is set for a lease that runs, and cancelled with it: what forgets that is noticed',
  'storage.ts lastOf: 0 => 1 #2': 'a number is compared between equal tokens, and no token is 0',
};
