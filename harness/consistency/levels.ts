/**
 * The lattice of transactional consistency levels: their names, their guarantees, and the weaker
 * levels that each implies.
 *
 * From read atomic upwards, levels are defined by abstract executions: a total arbitration order
 * and a visibility relation within it (Cerone, Bernardi and Gotsman 2015; Cerone and Gotsman 2018).
 * A level holds if such an execution exists. Weaker levels are defined by Adya's phenomena (1999).
 * Without "strong", no order between transactions is assumed, not even session order, so
 * serializable does not imply causal. "Strong session" includes session order in visibility;
 * "strong" and "strict" include real-time order (Daudjee and Salem 2006). Each session guarantee
 * applies to one session at a time (transactions/session-guarantees.ts). The implications are those
 * of Bailis et al. 2014, Jepsen's map and Elle, where they hold for these definitions. A property
 * test confirms them.
 */

export interface Level {
  readonly name: string;
  /** The levels directly below this one: a history that satisfies this level satisfies those. */
  readonly implies: readonly LevelName[];
  readonly promise: string;
  readonly source: string;
}

/**
 * The levels that `judgeTransactions` checks, each with its guarantee, its source and the levels
 * that it directly implies.
 */
export const transactionalLevels = {
  'read-uncommitted': {
    implies: [],
    promise: 'no dirty writes (G0)',
    source: 'Adya 1999, PL-1',
  },
  'read-committed': {
    implies: ['read-uncommitted'],
    promise: 'no aborted reads, intermediate reads or circular information flow (G1)',
    source: 'Adya 1999, PL-2',
  },
  'read-your-writes': {
    implies: ['read-committed'],
    promise: 'a session sees its own earlier writes',
    source: 'Terry et al. 1994; Viotti and Vukolic 2016',
  },
  'monotonic-reads': {
    implies: ['read-committed'],
    promise: 'a session never stops seeing a write that it has seen',
    source: 'Terry et al. 1994; Viotti and Vukolic 2016',
  },
  'monotonic-writes': {
    implies: ['read-committed'],
    promise: 'a client that sees a write also sees the earlier writes of its session',
    source: 'Terry et al. 1994; Viotti and Vukolic 2016',
  },
  'writes-follow-reads': {
    implies: ['read-committed'],
    promise: 'a client that sees a write also sees the writes that its session had read before it',
    source: 'Terry et al. 1994; Viotti and Vukolic 2016',
  },
  pram: {
    implies: ['read-your-writes', 'monotonic-reads', 'monotonic-writes'],
    promise: "every session sees each session's writes in session order",
    source: 'Viotti and Vukolic 2016',
  },
  'monotonic-atomic-view': {
    implies: ['read-committed'],
    promise: 'once one write of a transaction is observed, all of its writes are visible',
    source: 'Bailis et al. 2014; read committed of Biswas and Enea 2019',
  },
  'read-atomic': {
    implies: ['monotonic-atomic-view'],
    promise: "either all or none of a transaction's writes are visible",
    source: 'Bailis et al. 2014; Cerone et al. 2015',
  },
  'update-atomic': {
    implies: ['read-atomic'],
    promise: 'read atomic, and no update is lost',
    source: 'Cerone et al. 2015; Liu et al. 2018',
  },
  causal: {
    implies: ['read-atomic', 'pram', 'writes-follow-reads'],
    promise: 'a client that sees a write also sees everything that causally precedes it',
    source: 'Cerone et al. 2015; Biswas and Enea 2019',
  },
  prefix: {
    implies: ['read-atomic'],
    promise: 'every transaction sees a prefix of one total order',
    source: 'Burckhardt et al. 2015; Cerone et al. 2017',
  },
  'consistent-view': {
    implies: ['update-atomic'],
    promise: 'no read skew: every cycle has at least two anti-dependencies (no G-single)',
    source: 'Adya 1999, PL-2+',
  },
  'parallel-snapshot-isolation': {
    implies: ['consistent-view'],
    promise: 'visibility is transitive, and no two concurrent transactions write the same key',
    source: 'Sovran et al. 2011; Cerone et al. 2015; the same as PL-2+: Crooks et al. 2017',
  },
  'repeatable-read': {
    implies: ['update-atomic'],
    promise: 'no cycle of item dependencies (no G2-item)',
    source: 'Adya 1999, PL-2.99',
  },
  'snapshot-isolation': {
    implies: ['parallel-snapshot-isolation', 'prefix'],
    promise: 'each transaction reads a snapshot, and the first committer wins',
    source: 'Berenson et al. 1995; Cerone and Gotsman 2018',
  },
  'strong-session-snapshot-isolation': {
    implies: ['snapshot-isolation', 'causal'],
    promise: 'snapshot isolation; a session sees its own earlier transactions',
    source: 'Daudjee and Salem 2006',
  },
  'strong-snapshot-isolation': {
    implies: ['strong-session-snapshot-isolation'],
    promise: 'snapshot isolation; a transaction sees all that completed before it began',
    source: 'Daudjee and Salem 2006',
  },
  serializable: {
    implies: ['repeatable-read', 'snapshot-isolation'],
    promise: 'the history is equivalent to a serial execution',
    source: 'Papadimitriou 1979; Adya 1999, PL-3',
  },
  'strong-session-serializable': {
    implies: ['serializable', 'strong-session-snapshot-isolation'],
    promise: 'serializable in an order consistent with session order',
    source: 'Daudjee and Salem 2004',
  },
  'strict-serializable': {
    implies: ['strong-session-serializable', 'strong-snapshot-isolation'],
    promise: 'serializable in an order consistent with real time',
    source: 'Papadimitriou 1979; Herlihy and Wing 1990',
  },
} as const satisfies Record<
  string,
  Omit<Level, 'name' | 'implies'> & { implies: readonly string[] }
>;

/** The name of a transactional level, such as `serializable` or `read-committed`. */
export type LevelName = keyof typeof transactionalLevels;

/** The boundary between the satisfied and the violated levels of a lattice. */
export interface Frontier<Name extends string> {
  /** The levels that hold, without those that another one of them implies. */
  readonly strongest: readonly Name[];
  /** The levels that are violated, without those that imply another one of them. */
  readonly weakestViolated: readonly Name[];
}

/** Computes the frontier from the verdict on each level. */
export function frontierOf<Name extends string>(
  lattice: Readonly<Record<Name, { readonly implies: readonly NoInfer<Name>[] }>>,
  verdicts: Readonly<Record<Name, { readonly verdict: string }>>,
): Frontier<Name> {
  const names = Object.keys(lattice) as Name[];
  const those = (verdict: string) => names.filter((name) => verdicts[name].verdict === verdict);
  const implied = (name: Name): Name[] =>
    lattice[name].implies.flatMap((weaker) => [weaker, ...implied(weaker)]);
  const held = those('ok');
  const broken = those('violation');
  return {
    strongest: held.filter((name) => !held.some((other) => implied(other).includes(name))),
    weakestViolated: broken.filter(
      (name) => !implied(name).some((weaker) => broken.includes(weaker)),
    ),
  };
}

/**
 * Records a verdict, and what follows from it: every weaker level holds with it, or every stronger
 * level is violated, with the verdict that `implied` returns. A verdict replaces `unknown`, and any
 * other that `isReplaceable` accepts.
 */
export function conclude<Name extends string, Verdict extends { readonly verdict: string }>(
  table: VerdictTable<Name, Verdict>,
  name: Name,
  verdict: Verdict,
): void {
  const { lattice, verdicts, implied, isReplaceable } = table;
  const known = verdicts.get(name);
  if (known !== undefined && known.verdict !== 'unknown' && !isReplaceable?.(known, verdict))
    return;
  verdicts.set(name, verdict);
  if (verdict.verdict === 'ok')
    for (const weaker of lattice[name].implies) conclude(table, weaker, verdict);
  if (verdict.verdict === 'violation')
    for (const stronger of Object.keys(lattice) as Name[])
      if (lattice[stronger].implies.includes(name))
        conclude(table, stronger, implied(name, verdict));
}

export interface VerdictTable<Name extends string, Verdict> {
  readonly lattice: Readonly<Record<Name, { readonly implies: readonly Name[] }>>;
  readonly verdicts: Map<Name, Verdict>;
  readonly implied: (violated: Name, verdict: Verdict) => Verdict;
  readonly isReplaceable?: (known: Verdict, next: Verdict) => boolean;
}
