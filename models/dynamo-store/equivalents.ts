/** Equivalent automatic mutants, by the names that `mutants --automatic` gives, each with the reason why it has no observable effect. */

const joined = 'a join gives the same result in either order';
const leavesOut = 'a Lamport clock may leave out times';

export const equivalents: Readonly<Record<string, string>> = {
  'entry.ts inOrder: 1 => 0 #2': 'a sort uses only the sign of the comparison',
  'anti-entropy.ts raiseFloor: state.floor, heard => heard, state.floor': joined,
  'entry.ts withVersion: entry.context, context => context, entry.context': joined,
  'entry.ts withVersion: version, ...others => ...others, version': 'they are put in order',
  'replica.ts store: own, known => known, own': joined,
  'spare.ts keepHint: old, known => known, old': joined,
  'spare.ts handOff: 0 => 1': 'a spare node ignores the number in the reply',
  'entry.ts join: a.floor, b.floor => b.floor, a.floor': joined,
  'entry.ts join: a.context, b.context => b.context, a.context': joined,
  'entry.ts isNewer: a.actor > b.actor => (a.actor >= b.actor)':
    'no two versions have the same dot',
  'replica.ts create: 1 => 2': leavesOut,
  'entry.ts inOrder: 1 => 2': 'a sort uses only the sign of the comparison',
  'entry.ts inOrder: 1 => 2 #2': 'a sort uses only the sign of the comparison',
  'merkle.ts onceForEach: hashes.get(map) ?? hashOf(map) => hashOf(map)':
    'the same hash, computed again',
  'anti-entropy.ts collect: versions.length < entry.versions.length => versions.length <= entry.versions.length':
    'an entry is replaced by its equal',
  'entry.ts join: storeOf(a), storeOf(b) => storeOf(b), storeOf(a)': joined,
  'entry.ts isNewer: a.n > b.n => (a.n >= b.n)': 'it is evaluated only if they differ',
  'entry.ts seenIn: context, floor => floor, context': joined,
  'anti-entropy.ts collect: versions.length < entry.versions.length => true':
    'an entry is replaced by its equal',
  'merkle.ts onceForEach: hashes.set(map, hash); => ;': 'the same hash, computed again',
  'coordinator.ts gather: 0 => 1': 'a get sends no hints',
  'query-coordinator.ts receivePage: 0 => 1 #2': 'there is at least one page',
  'query-coordinator.ts countRepair: ...repair.holders, source => source, ...repair.holders':
    'the holders are a set',
  'query.ts mergePages: lastOf(page) ?? [] => lastOf(page)': 'a sort puts undefined last',
};
