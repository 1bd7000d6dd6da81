/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */

const order = 'the protocol does not depend on the order in which nodes are listed';
const ids = 'the ids of held replies only have to be distinct';
const searched = 'the list is only searched';

export const equivalents: Readonly<Record<string, string>> = {
  'leader-lease.ts leaderLease: ...replicas, storage => storage, ...replicas': order,
  'leader-lease.ts leaderLease: storage, ...clients => ...clients, storage': order,
  'store.ts noLease: 0 => 1 #2':
    'it is compared with the last token that was granted, and no client claims the token 0',
  'store.ts expire: over => false':
    'a timer runs only for a current lease, and a missing cancellation is detected',
  'storage.ts lastOf: 0 => 1 #2': 'a number is compared between equal tokens, and no token is 0',
  'leader-lease.ts leaderLease: store, ...replicas => ...replicas, store': order,
  'replicated-store.ts follower: 0 => 1': ids,
  'replicated-store.ts hold: 1 => 2': ids,
  'replicated-store.ts hold: state.lastId + 1 => state.lastId - 1': ids,
  "replicated-store.ts leaseHost: 'Look', 'Claim' => 'Claim', 'Look'": searched,
  "replicated-store.ts leaseHost: 'Renew', 'Release' => 'Release', 'Renew'": searched,
  "replicated-store.ts leaseHost: 'Claim', 'Renew' => 'Renew', 'Claim'": searched,
  'replicated-store.ts replicaProgram.start: ...files, [controlFile, imported(self, records)] => [controlFile, imported(self, records)], ...files':
    '`files` has no control file here',
};
