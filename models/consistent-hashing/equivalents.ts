/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

const noOrder =
  'the nodes of a view are a set: where they stand on the ring decides, and not where in the list';
const batches = 'how many entries travel together changes the number of messages, and no answer';
const places = 'how many places a node has changes how evenly keys are spread, and no answer';
const twoOfThree =
  'of three owners: if most of those that answered are owners on one side, and two are on the other, two are on both';

export const equivalents: Readonly<Record<string, string>> = {
  'client.ts ask: ...owners.old, ...owners.new => ...owners.new, ...owners.old': noOrder,
  'view.ts isChanging: ...old, ...next => ...next, ...old': noOrder,
  'ring.ts firstPlace: 1 => 2 #2': 'some keys begin one place further on, for everybody alike',
  'ring.ts ownersOnRing: step < ring.length && owners.length < copies => owners.length < copies':
    'there are always as many members as copies, so the walk ends before it has gone round',
  "store.ts recordsOf: { type: 'view', view }, { type: 'stored', entries: all } => { type: 'stored', entries: all }, { type: 'view', view }":
    'a server has only what belongs to it in its view, so the view deletes nothing',
  "store.ts tell: request.type === 'Read' ? { ...has, value } : has => { ...has, value }":
    'a client that writes does not look at the value in the answer',
  'consistent-hashing.ts consistentHashing: service, ...servers => ...servers, service': noOrder,
  'consistent-hashing.ts consistentHashing: ...servers, ...clients => ...clients, ...servers':
    noOrder,
  'consistent-hashing.ts consistentHashing: 100 => 99': batches,
  'consistent-hashing.ts consistentHashing: 100 => 101': batches,
  'consistent-hashing.ts consistentHashing: 64 => 63': places,
  'consistent-hashing.ts consistentHashing: 64 => 65': places,
  'message.ts isNewer: (one[differing] as number) > (other[differing] as number) => (one[differing] as number) >= (other[differing] as number)':
    'these two differ, or there are none',
  'view.ts isQuorum: nodes, owners.old => owners.old, nodes': twoOfThree,
  'view.ts isQuorum: nodes, owners.new => owners.new, nodes': twoOfThree,
  'ring-service.ts join: ...next, node => node, ...next': noOrder,
  'ring.ts firstPlace: 0 => 1':
    'keys in front of the first place begin at the second one, for everybody alike',
  'message.ts nothing: 0 => 1 #2': 'nobody writes with the count 0, so the rest is never compared',
  'ring.ts ringOf: nodes .toSorted() => nodes':
    'the order counts only where two places have one hash, and the nodes were configured with different lists',
};
