--------------------------- MODULE MCFeatureFlag ---------------------------
(***************************************************************************)
(* The users' buckets, and the faulty definitions that the                 *)
(* MCFeatureFlagBroken*.cfg substitute.                                    *)
(***************************************************************************)
EXTENDS FeatureFlag

CONSTANTS alice, bob

OneEach == [u \in User |-> IF u = alice THEN 0 ELSE 1]

\* The buckets of the flag "cart" in the code.
InPercent == [u \in User |-> IF u = alice THEN 7 ELSE 32]

\* For refinement, in which a client has only one request.
NeverAbandon(u, h) == FALSE

\* Users are hashed again when the percentage grows.
Rehashed(u, h) ==
    LET share == knows[h]["share"]
    IN  [from |-> knows[h],
         shown |-> /\ (Bucket[u] + 2 * share) % Buckets < share
                   /\ knows[h]["switch"] = 0]

\* The flag is evaluated again for the body of the page.
EvaluateAgain(u, h) == Decision(u, h)

\* The kill switch depends on the percentage service.
NoFairness == TRUE

=============================================================================
