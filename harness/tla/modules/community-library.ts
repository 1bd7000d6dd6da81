/**
 * Modules that are built in as TLA+ text: small or rarely evaluated community modules, and
 * Apalache's modules, whose operators also have a meaning in TLC. The names are theirs; the
 * definitions are our own. A file of the same name beside the specification or in a library folder
 * takes precedence.
 */
import { textModule } from './text-module.ts';

const bagsExt = String.raw`
LOCAL INSTANCE Naturals
LOCAL INSTANCE FiniteSets
LOCAL Copies(B, x) == IF x \in DOMAIN B THEN B[x] ELSE 0
BagAdd(B, x) == [e \in DOMAIN B \cup {x} |-> IF e = x THEN Copies(B, x) + 1 ELSE B[e]]
BagRemoveAll(B, x) == [e \in DOMAIN B \ {x} |-> B[e]]
BagRemove(B, x) ==
  IF Copies(B, x) <= 1 THEN BagRemoveAll(B, x) ELSE [B EXCEPT ![x] = @ - 1]
MapThenFoldBag(op(_, _), base, f(_), choose(_), B) ==
  LET RECURSIVE Times(_, _), Over(_)
      Times(x, n) == IF n > 0 THEN op(Times(x, n - 1), f(x)) ELSE base
      Over(S) == IF S = {} THEN base
                 ELSE LET x == CHOOSE e \in S : TRUE IN op(Times(x, B[x]), Over(S \ {x}))
  IN Over(DOMAIN B)
FoldBag(op(_, _), base, B) ==
  LET RECURSIVE Times(_, _, _), Over(_, _)
      Times(sofar, x, n) == IF n > 0 THEN Times(op(sofar, x), x, n - 1) ELSE sofar
      Over(sofar, S) == IF S = {} THEN sofar
                        ELSE LET x == CHOOSE e \in S : TRUE IN Over(Times(sofar, x, B[x]), S \ {x})
  IN Over(base, DOMAIN B)
SumBag(B) == FoldBag(LAMBDA x, y : x + y, 0, B)
ProductBag(B) == FoldBag(LAMBDA x, y : x * y, 1, B)`;

const combinatorics = String.raw`
factorial[n \in Nat] == IF n = 0 THEN 1 ELSE factorial[n - 1] * n
choose(n, k) ==
  LET Row[i \in Nat] == IF i = 0 THEN 1 ELSE (Row[i - 1] * (n - i + 1)) \div i
  IN IF k > n THEN 0 ELSE Row[IF 2 * k > n THEN n - k ELSE k]`;

const dyadicRationals = String.raw`
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC
LOCAL Fraction(n, d) == [num |-> n, den |-> d]
RECURSIVE Lowest(_, _)
LOCAL Lowest(n, d) ==
  IF d > 1 /\ n % 2 = 0 THEN Lowest(n \div 2, d \div 2) ELSE Fraction(n, d)
Zero == Fraction(0, 1)
One == Fraction(1, 1)
IsDyadicRational(r) == \E i \in 0 .. r.den : 2 ^ i = r.den
Add(p, q) ==
  LET den == IF p.den > q.den THEN p.den ELSE q.den
  IN IF p = Zero THEN q ELSE Lowest(p.num * (den \div p.den) + q.num * (den \div q.den), den)
Half(p) == Lowest(p.num, 2 * p.den)
PrettyPrint(p) ==
  CASE p = Zero -> "0"
    [] p = One -> "1"
    [] OTHER -> ToString(p.num) \o "/" \o ToString(p.den)`;

const undirectedGraphs = String.raw`
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE FiniteSets
LOCAL IsGraph(G) == G = [node |-> G.node, edge |-> G.edge]
IsUndirectedGraph(G) == IsGraph(G) /\ \A e \in G.edge : \E m, n \in G.node : e = {m, n}
IsLoopFreeUndirectedGraph(G) ==
  IsGraph(G) /\ \A e \in G.edge : \E m, n \in G.node : m # n /\ e = {m, n}
UndirectedSubgraph(G) ==
  {H \in [node : SUBSET G.node, edge : SUBSET G.edge] : IsUndirectedGraph(H)}
Path(G) ==
  {p \in Seq(G.node) : p # <<>> /\ \A i \in 1 .. Len(p) - 1 : {p[i], p[i + 1]} \in G.edge}
SimplePath(G) ==
  LET OfLength(k) == [1 .. k -> G.node]
      All == UNION {OfLength(k) : k \in 1 .. Cardinality(G.node)}
  IN {p \in All : /\ \A i, j \in 1 .. Len(p) : p[i] = p[j] => i = j
                  /\ \A i \in 1 .. Len(p) - 1 : {p[i], p[i + 1]} \in G.edge}
RECURSIVE Reach(_, _)
LOCAL Reach(S, G) ==
  LET more == S \cup {n \in G.node : \E m \in S : {m, n} \in G.edge}
  IN IF more = S THEN S ELSE Reach(more, G)
AreConnectedIn(m, n, G) == m \in G.node /\ n \in Reach({m}, G)
ConnectedComponents(G) == {Reach({n}, G) : n \in G.node}
IsStronglyConnected(G) == ConnectedComponents(G) = {G.node}
UndirectedGraphs(S) == [node : {S}, edge : SUBSET {{m, n} : m, n \in S}]`;

const quorum = String.raw`
QuorumSystem(S) ==
  {QS \in SUBSET SUBSET S :
     /\ QS # {}
     /\ \A Q \in QS, R \in QS : Q \cap R # {}
     /\ \A Q \in QS : \A R \in SUBSET S : Q \subseteq R => R \in QS}`;

/** `Gen` and `Guess` are placeholders, which apalache.ts replaces. */
const apalache = String.raw`
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE FiniteSets
x := e == x = e
Gen(size) == {}
Skolem(e) == e
Expand(S) == S
ConstCardinality(e) == e
Guess(S) == CHOOSE x \in S : TRUE
MkSeq(n, F(_)) == [i \in 1 .. n |-> F(i)]
Repeat(F(_, _), N, x) ==
  LET RECURSIVE After(_)
      After(i) == IF i <= 0 THEN x ELSE F(After(i - 1), i)
  IN After(N)
ApaFoldSet(op(_, _), base, S) ==
  LET RECURSIVE Over(_, _)
      Over(sofar, T) == IF T = {} THEN sofar
                        ELSE LET x == CHOOSE e \in T : TRUE IN Over(op(sofar, x), T \ {x})
  IN Over(base, S)
ApaFoldSeqLeft(op(_, _), base, seq) ==
  LET RECURSIVE Upto(_)
      Upto(i) == IF i = 0 THEN base ELSE op(Upto(i - 1), seq[i])
  IN Upto(Len(seq))
FunAsSeq(f, len, capacity) ==
  SubSeq([i \in 1 .. (IF len < capacity THEN len ELSE capacity) |-> f[i]], 1, len)
SetAsFun(S) ==
  LET D == {p[1] : p \in S}
  IN [x \in D |-> (CHOOSE p \in S : p[1] = x)[2]]`;

const variants = String.raw`
Variant(tag, value) == [tag |-> tag, value |-> value]
UNIT == "U_OF_UNIT"
VariantTag(v) == v.tag
VariantFilter(tag, S) == {v.value : v \in {w \in S : w.tag = tag}}
VariantGetUnsafe(tag, v) == v.value
VariantGetOrElse(tag, v, default) == IF v.tag = tag THEN v.value ELSE default
VariantMatch(tag, v, Then(_), Else(_)) == IF v.tag = tag THEN Then(v.value) ELSE Else(v)`;

const option = String.raw`
Some(value) == Variant("Some", value)
None == Variant("None", UNIT)
IsSome(o) == o.tag = "Some"
IsNone(o) == o.tag = "None"
OptionCase(o, caseSome(_), caseNone(_)) == IF IsSome(o) THEN caseSome(o.value) ELSE caseNone(UNIT)
OptionGetOrElse(o, default) == IF IsSome(o) THEN o.value ELSE default
OptionFlatMap(f(_), o) == IF IsSome(o) THEN f(o.value) ELSE None
OptionMap(f(_), o) == IF IsSome(o) THEN Some(f(o.value)) ELSE None
OptionFunApp(f, o) == IF IsSome(o) THEN Some(f[o.value]) ELSE None
OptionToSeq(o) == IF IsSome(o) THEN <<o.value>> ELSE <<>>
OptionToSet(o) == IF IsSome(o) THEN {o.value} ELSE {}
OptionGuess(S) == IF S = {} THEN None ELSE Some(Guess(S))
OptionPartialFun(f, holes) ==
  [x \in holes \cup DOMAIN f |-> IF x \notin holes THEN Some(f[x]) ELSE None]`;

/**
 * The timers of real-time specifications. They cannot be model-checked, but modules that use them
 * can be loaded.
 */
const realTime = String.raw`
VARIABLE now
RTBound(A, v, D, E) ==
  LET Reset == <<A>>_v \/ ~(ENABLED <<A>>_v)'
      Tick(t) == t' = IF Reset THEN 0 ELSE t + (now' - now)
  IN \EE t : /\ t = 0 /\ [][Tick(t)]_<<t, v, now>>
             /\ [](t <= E)
             /\ [][A => t >= D]_v
RTnow(v) ==
  LET Passes == now' \in {r \in Real : r > now} /\ UNCHANGED v
  IN /\ now \in Real
     /\ [][Passes]_now
     /\ \A r \in Real : WF_now(Passes /\ now' > r)`;

/** The text of each module, by name. */
export const communityLibrary: ReadonlyMap<string, string> = new Map([
  textModule('Apalache', '', apalache),
  textModule('BagsExt', '', bagsExt),
  textModule('Combinatorics', 'Naturals', combinatorics),
  textModule('DyadicRationals', '', dyadicRationals),
  textModule('Option', 'Apalache, Variants', option),
  textModule('Quorum', '', quorum),
  textModule('RealTime', 'Reals', realTime),
  textModule('UndirectedGraphs', '', undirectedGraphs),
  textModule('Variants', '', variants),
]);
