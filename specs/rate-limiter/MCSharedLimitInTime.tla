------------------------ MODULE MCSharedLimitInTime ------------------------
(***************************************************************************)
(* Definitions for MCSharedLimitInTime*.cfg, among them the faulty ones    *)
(* that the Broken configurations substitute.                              *)
(***************************************************************************)
EXTENDS SharedLimitInTime, TLC

Symmetric == Permutations(Limiter)

\* A duplicated refill is applied twice.
RefillTwice(l) ==
    /\ l \in waiting
    /\ reports[l] = <<>>
    /\ waiting' \in {waiting, waiting \ {l}}
    /\ spent' = [spent EXCEPT ![l] = Monus(@, refill[l])]
    /\ refill' = [refill EXCEPT ![l] = IF l \in waiting' THEN @ ELSE 0]
    /\ own' = [own EXCEPT ![l] = 0]
    /\ UNCHANGED <<reports, missing, disk>>

\* A limiter fails open without a quota.
TakeUncapped(l, n) ==
    /\ spent[l] + n > Share
    /\ n <= own[l]
    /\ UNCHANGED vars

\* A limiter refills its whole share, whatever the store grants.
RefillAll(l) ==
    /\ l \in waiting
    /\ reports[l] = <<>>
    /\ waiting' = waiting \ {l}
    /\ spent' = [spent EXCEPT ![l] = 0]
    /\ refill' = [refill EXCEPT ![l] = 0]
    /\ own' = [own EXCEPT ![l] = 0]
    /\ UNCHANGED <<reports, missing, disk>>

============================================================================
