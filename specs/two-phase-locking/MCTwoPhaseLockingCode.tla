----------------------- MODULE MCTwoPhaseLockingCode -----------------------
(***************************************************************************)
(* Bounds for the configurations that the code is compared with.           *)
(***************************************************************************)
EXTENDS TwoPhaseLocking

CONSTANTS a1, a2, a3, a4, a5, b1, b2, b3, b4, b5, c1, c2, c3, c4, c5,
          r1, r2, r3, r4, r5, x, y, z

AllRanges == {{k} : k \in Key} \cup {Key}
Neighbours == {{k} : k \in Key} \cup {{x, y}, {y, z}, {x, y, z}}

\* Read committed: read locks are released after the read.  So a request that
\* waited behind a reader in the queue is served in the same step.
ShortReadLocks(keys) == {}

GrantedReadCommitted(t) ==
  LET IsNext(r) == WaitsFor(queue, r) \subseteq {t}
      Readers ==
        {r.tx : r \in {s \in Elements(queue) : s.mode = "read" /\ IsNext(s)}}
  IN  {r \in Elements(queue) :
         /\ r.tx # t
         /\ Holders(r) \subseteq {t}
         /\ Ahead(queue, r) \subseteq {t} \cup Readers}

=============================================================================
