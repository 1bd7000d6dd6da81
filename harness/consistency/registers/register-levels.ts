/**
 * The lattice of consistency levels for single-operation registers. levels.ts has the transactional
 * lattice; a name is shared if its meaning is. The three kinds of causal consistency are those of
 * Bouajjani, Enea, Guerraoui and Hamza (POPL 2017): neither causal memory nor causal convergence
 * implies the other.
 *
 * Monotonic writes and writes-follow-reads are absent: a single register read cannot violate them,
 * because a replica with no other data may have served it. Lists and multi-read transactions can
 * (levels.ts). PRAM is Lipton and Sandberg's, in which each session applies the writes
 * sequentially. Causal convergence does not imply it.
 */

/**
 * The levels that `judgeRegisters` checks, each with its guarantee, its source and the levels that
 * it implies.
 */
export const registerLevels = {
  eventual: {
    implies: [],
    promise: 'once writes stop, all sessions converge on the same written value',
    source: 'Terry et al. 1994; Vogels 2009',
  },
  'read-your-writes': {
    implies: [],
    promise: 'a session sees its own earlier writes',
    source: 'Terry et al. 1994',
  },
  'monotonic-reads': {
    implies: [],
    promise: 'a session never stops seeing a write that it has seen',
    source: 'Terry et al. 1994',
  },
  pram: {
    implies: ['read-your-writes', 'monotonic-reads'],
    promise: 'every session applies all writes in some order consistent with session order',
    source: 'Lipton and Sandberg 1988',
  },
  'causal-consistency': {
    implies: ['read-your-writes'],
    promise:
      'each read returns the last write in some causal order of the writes that causally precede it (CC)',
    source: 'Bouajjani et al. 2017',
  },
  'causal-convergence': {
    implies: ['causal-consistency', 'monotonic-reads'],
    promise: 'causal, and all sessions agree on one order of concurrent writes (CCv)',
    source: 'Burckhardt 2014; Bouajjani et al. 2017',
  },
  'causal-memory': {
    implies: ['causal-consistency', 'pram'],
    promise: 'every session has one order of all writes that explains its reads (CM)',
    source: 'Ahamad et al. 1995; Bouajjani et al. 2017',
  },
  sequential: {
    implies: ['causal-memory', 'causal-convergence'],
    promise: 'a total order of operations, consistent with session order',
    source: 'Lamport 1979',
  },
  linearizable: {
    implies: ['sequential', 'eventual'],
    promise: 'a total order of operations, consistent with real time',
    source: 'Herlihy and Wing 1990',
  },
} as const satisfies Record<
  string,
  { implies: readonly string[]; promise: string; source: string }
>;

/** The name of a consistency level of registers. */
export type RegisterLevel = keyof typeof registerLevels;
