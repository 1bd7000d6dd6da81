/** Automatic mutants that are equivalent to the code, by the keys that `mutants --automatic` prints, each with the reason. */

const noOrder = 'the list is used as a set';

export const equivalents: Readonly<Record<string, string>> = {
  'client.ts requests: ...owners.old, ...owners.new => ...owners.new, ...owners.old': noOrder,
  'view.ts isChanging: ...old, ...next => ...next, ...old': noOrder,
  'ring.ts ownersOnRing: step < ring.length && owners.length < copies => owners.length < copies':
    'a view has at least as many members as copies, so the walk ends within one round',
  "store.ts tell: request.type === 'Read' ? { ...has, value } : has => { ...has, value }":
    'a client in its write phase does not use the value in a reply',
  'consistent-hashing.ts consistentHashing: service, ...servers => ...servers, service': noOrder,
  'consistent-hashing.ts consistentHashing: ...servers, ...clients => ...clients, ...servers':
    noOrder,
  'message.ts isNewer: (one[differing] as number) > (other[differing] as number) => (one[differing] as number) >= (other[differing] as number)':
    'the two parts differ, or both are undefined',
  'ring-service.ts join: ...next, node => node, ...next': noOrder,
  'ring.ts ringOf: nodes .toSorted() => nodes':
    'the order matters only if two virtual nodes collide and the servers were configured with different lists',
};
