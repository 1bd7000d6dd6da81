/** Equivalent automatic mutants, by the names that `mutants --automatic` prints, each with the reason. */

const commutative = 'joining is commutative (JoinLawsInv)';

export const equivalents: Readonly<Record<string, string>> = {
  'causal-context.ts missingFrom: push => unshift':
    'each of them is tested for its delta, in any order',
  'g-counter.ts joinEntries: mine, entry => entry, mine': commutative,
  'lww-register.ts lwwRegister.join: a.state, b.state => b.state, a.state': commutative,
  'g-counter.ts gCounter.join: a.state, b.state => b.state, a.state': commutative,
  'lww-register.ts isBefore: a.actor < b.actor => (a.actor <= b.actor)':
    'no actor writes twice at one time',
  'lww-register.ts isBefore: a.time < b.time => (a.time <= b.time)':
    'it is evaluated only if the times differ',
  'pn-counter.ts pnCounter.join: a.state, b.state => b.state, a.state': commutative,
  'replica.ts deltaSend: knownOf(replica, peer), store.context => store.context, knownOf(replica, peer)':
    'what both have seen is the same; that nothing of an actor was seen is said or left out',
  'replica.ts mergeState: replica.store, storeFrom(schema, message) => storeFrom(schema, message), replica.store':
    commutative,
  'rga.ts joinNodes: a, b => b, a': commutative,
  'rga.ts joinNodes: a.state, b.state => b.state, a.state':
    'a restored element is at one side only, since the other has discarded it',
  'rga.ts withDeletions: [...new Set([...node.deleted, ...deletions])].sort() => [...new Set([...node.deleted, ...deletions])]':
    'deletions are a set; that equal states are equal texts, test/protocols/crdts/algebra.test.ts asks',
  'rga.ts withDeletions: ...node.deleted, ...deletions => ...deletions, ...node.deleted':
    'they are sorted',
  'rga.ts hasLiveParents: every => some': 'a delta has one element',
  'rga.ts visibleDots: push => unshift': 'siblings are sorted afterwards',
  'rga.ts isOlder: partsOf(a).actor < partsOf(b).actor => (partsOf(a).actor <= partsOf(b).actor)':
    'two elements of one time are of two actors',
  'rga.ts isOlder: left.time < right.time => (left.time <= right.time)':
    'it is evaluated only if the times differ',
  'store.ts withDelta: seenIn(store, object), { state, saw } => { state, saw }, seenIn(store, object)':
    commutative,
  'store.ts joinStores: seenIn(a, object), seenIn(b, object) => seenIn(b, object), seenIn(a, object)':
    commutative,
  'store.ts joinStores: a.context, b.context => b.context, a.context': commutative,
  'or-set.ts orSet.join: additionsOf(a), additionsOf(b) => additionsOf(b), additionsOf(a)':
    'joining is commutative (JoinLawsInv)',
  'or-set.ts orSetOf: isLarge ? sortedMap(additions) : additions => sortedMap(additions)':
    'both kinds of map have the same entries; only the cost of a removal differs',
  'or-set.ts orSetOf: additions.size > builtInSizeMax => additions.size <= builtInSizeMax':
    'both kinds of map have the same entries; only the cost of a removal differs',
  'or-set.ts orSetOf: additions.size > builtInSizeMax => additions.size >= builtInSizeMax':
    'both kinds of map have the same entries; only the cost of a removal differs',
  'or-set.ts orSetOf: isLarge ? sortedMap(additions) : additions => additions':
    'both kinds of map have the same entries; only the cost of a removal differs',
  'or-set.ts orSetOf: isLarge ? sortedMap(additions) : additions => isLarge ? additions : sortedMap(additions)':
    'both kinds of map have the same entries; only the cost of a removal differs',
  'replica-program.ts replicaProgram.start: ...peers.flatMap((peer) => [syncTimer(peer), stateTimer(peer)]), gcTimer => gcTimer, ...peers.flatMap((peer) => [syncTimer(peer), stateTimer(peer)])':
    'the timers are independent',
  'replica-program.ts replicaProgram.start: syncTimer(peer), stateTimer(peer) => stateTimer(peer), syncTimer(peer)':
    'the timers are independent',
  'replica-program.ts replicaProgram.timeout: ...effects, setTimer(timer, ticks) => setTimer(timer, ticks), ...effects':
    'a crash loses the timer in either order',
  'replica.ts canDelta: store.context, knownOf(replica, peer) => knownOf(replica, peer), store.context':
    'the meet of two vectors is commutative',
  'rga.ts deadLeaves: dead.length === 0 => false': 'a shortcut: filtering no elements gives none',
  'store.ts withoutElements: dots.length === 0 => false':
    'a shortcut: removing no elements leaves the same entries',
  'rga.ts isRooted: every => some': 'a delta has one element',
  'store.ts deadElements: sequences(schema) .flatMap((object) => deadLeaves(objects.get(object) as Rga, isStable)) ....f5f8c769 => sequences(schema) .flatMap((object) => deadLeaves(objects.get(object) as Rga, isStable))':
    'the discarded elements are used as a set',
};
