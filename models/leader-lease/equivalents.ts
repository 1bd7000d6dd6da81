/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */

const order = 'the protocol does not depend on the order in which nodes are listed';

export const equivalents: Readonly<Record<string, string>> = {
  'leader-lease.ts leaderLease: ...replicas, storage => storage, ...replicas': order,
  'leader-lease.ts leaderLease: storage, ...clients => ...clients, storage': order,
  'store.ts noLease: 0 => 1 #2':
    'it is compared with the last token that was granted, and no client claims the token 0',
  'store.ts expire: over => false':
    'a timer runs only for a current lease, and a missing cancellation is detected',
  'storage.ts lastOf: 0 => 1 #2': 'a number is compared between equal tokens, and no token is 0',
};
