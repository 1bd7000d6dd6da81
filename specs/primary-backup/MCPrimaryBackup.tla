-------------------------- MODULE MCPrimaryBackup --------------------------
(***************************************************************************)
(* Symmetry, bounds, and the faulty definitions that the                   *)
(* MCPrimaryBackupBroken*.cfg substitute.                                  *)
(***************************************************************************)
EXTENDS PrimaryBackup, TLC

\* The first primary is not interchangeable.
Symmetric ==
    Permutations(Replica \ (Standby \cup {Founder})) \cup Permutations(Write)

\* Any replica that answers is promoted.
NeverBehind(n, other) == FALSE

\* The longest log wins, however old its epoch is.
IsShorter(n, other) == Len(log[n]) < Len(log[other])

\* A replica that has heard of a newer epoch still follows an old primary.
ReplicateUnfenced(n, length) ==
    \E e \in 1..epoch[n] :
        /\ length \in 1..Len(written[e])
        /\ written[e][length].epoch = e
        /\ held[e][n] < length
        /\ log' = [log EXCEPT ![n] = SubSeq(written[e], 1, length)]
        /\ held' = [held EXCEPT ![e][n] = length]
        /\ UNCHANGED <<primary, epoch, written, acked, sets>>

\* After a timeout, the primary acknowledges a write that no backup has.
FallBack == 1

\* On a new epoch, a replica truncates the entries that it does not know to be
\* acknowledged. The client may already have its reply.
FenceAtMark(n, e) ==
    /\ epoch[n] < e
    /\ e <= Last
    /\ epoch' = [epoch EXCEPT ![n] = e]
    /\ log' = [log EXCEPT ![n] =
        IF Len(@) = 1 THEN @ ELSE SubSeq(@, 1, Len(@) - 1)]
    /\ UNCHANGED <<primary, written, held, acked, sets>>

\* A returning replica appends to its own log, without checking whether that has
\* diverged.
ReplicateByLength(n, length) ==
    LET e == epoch[n]
        shorter == IF length < Len(log[n]) THEN length ELSE Len(log[n])
        kept == SubSeq(log[n], 1, shorter)
    IN
    /\ length \in 1..Len(written[e])
    /\ written[e][length].epoch = e
    /\ held[e][n] < length
    /\ log' = [log EXCEPT ![n] =
        kept \o SubSeq(written[e], Len(kept) + 1, length)]
    /\ held' = [held EXCEPT ![e][n] = length]
    /\ UNCHANGED <<primary, epoch, written, acked, sets>>

\* A later initial state, so that the longest log can win within the bounds.
\* The founder has all writes, no backup has any of them, and the backups are
\* in the next epoch.
InitAhead ==
    \E first \in Write : LET
        Entries(w) == [epoch |-> 1, write |-> w]
        second == CHOOSE w \in Write : w # first
        ahead == <<Start(1), Entries(first), Entries(second)>>
    IN
    /\ primary = <<Founder, None>>
    /\ epoch = [n \in Replica |-> IF n = Founder THEN 1 ELSE 2]
    /\ log = [n \in Replica |-> IF n = Founder THEN ahead ELSE <<Start(1)>>]
    /\ written = [e \in Epoch |-> IF e = 1 THEN ahead ELSE <<>>]
    /\ held = [e \in Epoch |-> [n \in Replica |->
        IF e > 1 THEN 0 ELSE Len(log[n])]]
    /\ acked = [e \in Epoch |-> 0]
    /\ inSync = [e \in Epoch |-> Replica]
    /\ proposed = [e \in Epoch |-> {}]

\* Unclean leader election: a replica outside the in-sync set is promoted.
AnyReplica == Replica

\* The primary stops waiting for a backup before the coordinator has agreed.
OnlyProposed(e) == IF proposed[e] = {} THEN {inSync[e]} ELSE {proposed[e]}

\* A replica joins the in-sync set before it has caught up.
Always(e, set) == TRUE

\* For refinement: the operator assigns once, so only the assigned set is
\* proposed, and no proposal is rejected.
OnlyFounder == {{Founder}}
Never == FALSE

\* Expected to fail: an asynchronous failover loses an acknowledged write.
DebugNoAckedLoss == NoAckedLoss

\* Expected to fail: an old primary goes on after its successor has begun.
DebugOnePrimary ==
    \A n, m \in Replica : IsPrimary(n) /\ IsPrimary(m) => n = m

============================================================================
