-------------------------- MODULE MCSampleHistory ---------------------------
(***************************************************************************)
(* BurnRate, with a record of the samples as they arrive. The property     *)
(* adds them up by itself, and does not read the windows that the rules    *)
(* use.                                                                    *)
(***************************************************************************)
EXTENDS MCBurnRate

VARIABLE arrived   \* the last samples, newest first

RecordedNext ==
    \/ \E sample \in Sample :
        /\ Tick(sample)
        /\ arrived' = <<sample>>
            \o SubSeq(arrived, 1, Min(Len(arrived), Longest - 1))
    \/ (Read \/ Take \/ Forget) /\ UNCHANGED arrived

RecordedSpec == Init /\ arrived = <<>> /\ [][RecordedNext]_<<vars, arrived>>

RECURSIVE Total(_, _)
Total(field, n) == IF n = 0 THEN 0 ELSE arrived[n][field] + Total(field, n - 1)

\* If each of the last n ticks has reached a rule's burn rate, and together
\* they have spent its share of the budget, there is a page.
SustainedBurnPagesInv ==
    \A r \in Rule :
        LET window == Min(Len(arrived), r.long)
            traffic == Max(Total("requests", window), Least * r.long)
        IN  \A n \in 1..window :
            (/\ \A i \in 1..n : OneIn * arrived[i].bad
                    >= r.burn * Max(arrived[i].requests, Least)
             /\ OneIn * Total("bad", n) >= r.burn * traffic)
            => page # "quiet"

-----------------------------------------------------------------------------
\* The actions as they are before a configuration replaces them.
Original == INSTANCE BurnRate

\* A sample is stored with at most one of its errors.
TickWithOneError(sample) == Original!Tick([sample EXCEPT !.bad = Min(@, 1)])

=============================================================================
