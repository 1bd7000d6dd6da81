--------------------------- MODULE MCSharedLimit ---------------------------
(***************************************************************************)
(* Definitions for MCSharedLimit*.cfg, among them the faulty ones that the *)
(* Broken configurations substitute.                                       *)
(***************************************************************************)
EXTENDS SharedLimit

\* These disable an action.
Never == FALSE /\ UNCHANGED vars
NeverTo(l) == FALSE /\ UNCHANGED vars

\* The counter and its expiry are two writes, and the store may crash in
\* between. A counter without an expiry never refills.
CountWithoutExpiry(l, i) ==
    LET tokens == Min(reports[l][i], Available)
    IN  /\ i \in DOMAIN reports[l]
        /\ missing' \in {missing + tokens * Cost, Full + 1}
        /\ disk' = missing'
        /\ reports' = [reports EXCEPT ![l] = SubSeq(@, i + 1, Len(@))]
        /\ refill' = [refill EXCEPT ![l] = IF l \in waiting THEN tokens ELSE 0]
        /\ UNCHANGED <<spent, own, waiting>>

FillUntilExpiry ==
    /\ missing \in 1..Full
    /\ missing' = Monus(missing, Gain)
    /\ UNCHANGED <<spent, own, waiting, reports, refill, disk>>

============================================================================
