/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

const joined = 'a join gives the same result in either order';
const leavesOut = 'a Lamport clock may leave out times';

export const equivalents: Readonly<Record<string, string>> = {
  'entry.ts inOrder: 1 => 0 #2': 'to sort, JavaScript asks only which of two comes first',
  'anti-entropy.ts raiseFloor: state.floor, heard => heard, state.floor': joined,
  'entry.ts withVersion: entry.context, context => context, entry.context': joined,
  'entry.ts withVersion: version, ...others => ...others, version': 'they are put in order',
  'replica.ts store: own, known => known, own': joined,
  'spare.ts keepHint: old, known => known, old': joined,
  'spare.ts handOff: 0 => 1': 'no spare node looks at the number that comes back',
  'entry.ts join: a.floor, b.floor => b.floor, a.floor': joined,
  'entry.ts join: a.context, b.context => b.context, a.context': joined,
  'entry.ts isNewer: a.actor > b.actor => (a.actor >= b.actor)':
    'no two versions have the same dot',
  'replica.ts create: 1 => 2': leavesOut,
  'recovery.ts recover: 0 => 1': leavesOut,
  'anti-entropy.ts receiveLeaf: ...effects, ...answer => ...answer, ...effects':
    'what is not yet on disk here came from the replica that is answered, and that has it',
  'merkle.ts entryText: key, textOf(context) => textOf(context), key':
    'all replicas hash the same pair, in whichever order',
  'entry.ts inOrder: 1 => 2': 'to sort, JavaScript asks only which of two comes first',
  'entry.ts inOrder: 1 => 2 #2': 'to sort, JavaScript asks only which of two comes first',
  'merkle.ts onceForEach: hashes.get(map) ?? hashOf(map) => hashOf(map)':
    'the same hash, computed again',
  'anti-entropy.ts collect: versions.length < entry.versions.length => versions.length <= entry.versions.length':
    'an entry is replaced by its equal',
  'entry.ts join: storeOf(a), storeOf(b) => storeOf(b), storeOf(a)': joined,
  'entry.ts isNewer: a.n > b.n => (a.n >= b.n)': 'this is asked only where they are not equal',
};
