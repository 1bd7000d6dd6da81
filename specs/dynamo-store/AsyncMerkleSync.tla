-------------------------- MODULE AsyncMerkleSync ---------------------------
(***************************************************************************)
(* MerkleSync, with what the code adds to it.  A root travels in a         *)
(* message, so it may be stale when it is compared.  Tombstones also       *)
(* arrive from clients and hints, and the set common spreads in parts.     *)
(* The invariants of MerkleSync still hold.                                *)
(*                                                                         *)
(* For the code, each put of a value is a key of this module: it is        *)
(* written once, and deleted once, by the write that replaces it.          *)
(*                                                                         *)
(* Not modelled: the messages of the descent below the root                *)
(* (AntiEntropy.tla).  Each leaf that it transfers is a Copy.              *)
(***************************************************************************)
EXTENDS MerkleSync

VARIABLE roots    \* roots[n]: every root hash that n has sent

allVars == <<vars, roots>>

AsyncTypeOK ==
    /\ TypeOK
    /\ \A n \in Replica : \A root \in roots[n] : DOMAIN root = Key

AsyncInit == Init /\ roots = [n \in Replica |-> {}]

----------------------------------------------------------------------------
Put(n, k) == ~IsWritten(k) /\ Create(n, k) /\ UNCHANGED roots

\* The client may have read the value at another replica.
Delete(n, k) ==
    /\ IsWritten(k)
    /\ Change(n, k, Newer(n, k, Tombstone))
    /\ UNCHANGED <<open, common, roots>>

\* A copy arrives, however late: in a leaf, a read repair or a hint.
Copy(n, k, content) ==
    /\ IsWritten(k)
    /\ content = Tombstone => \E m \in Replica : k \in deleted[m]
    /\ Change(n, k, Newer(n, k, content))
    /\ UNCHANGED <<open, common, roots>>

----------------------------------------------------------------------------
SendRoot(n) ==
    /\ roots' = [roots EXCEPT ![n] = @ \cup {Hash(n, Key)}]
    /\ UNCHANGED vars

\* A root that m has sent at some time equals the one that n has now.
Confirm(n, m) ==
    /\ n # m
    /\ Hash(n, Key) \in roots[m]
    /\ equal' = [equal EXCEPT ![n] = @ \cup {m}]
    /\ UNCHANGED <<tree, open, common, deleted, roots>>

\* After a crash, or a change that this module does not see.
Forget(n) ==
    /\ equal' = [equal EXCEPT ![n] = {}]
    /\ UNCHANGED <<tree, open, common, deleted, roots>>

AddCommon(n, keys) ==
    /\ common' = [common EXCEPT ![n] = @ \cup keys]
    /\ UNCHANGED <<tree, open, equal, deleted, roots>>

\* Part of Learn: a replica of the code declares only its own writes stable.
Declare(n, keys) ==
    /\ equal[n] = Replica \ {n}
    /\ \A k \in keys : tree[n][k] = Tombstone
    /\ AddCommon(n, keys)

\* Part of ShareCommon: the message may be stale.
Adopt(n, m, keys) == keys \subseteq common[m] /\ AddCommon(n, keys)

Purge(n, k) == Collect(n, k) /\ UNCHANGED roots

AsyncNext == \E n \in Replica :
    \/ \E k \in Used :
        \/ Put(n, k) \/ Delete(n, k) \/ Purge(n, k)
        \/ \E content \in {Value, Tombstone} : Copy(n, k, content)
    \/ SendRoot(n) \/ Forget(n)
    \/ \E m \in Replica : Confirm(n, m)
    \/ \E keys \in SUBSET deleted[n] : Declare(n, keys)
    \/ \E m \in Replica : \E keys \in SUBSET common[m] : Adopt(n, m, keys)

AsyncSpec == AsyncInit /\ [][AsyncNext]_allVars

============================================================================
