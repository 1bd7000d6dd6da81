----------------------------- MODULE MCBurnRate -----------------------------
(***************************************************************************)
(* Samples and rules, and the faulty definitions that the                  *)
(* MCBurnRateBroken*.cfg substitute.                                       *)
(***************************************************************************)
EXTENDS BurnRate

Of(requests, bad) == [heard |-> TRUE, requests |-> requests, bad |-> bad]
NoData == [heard |-> FALSE, requests |-> 0, bad |-> 0]

\* No data, no traffic, no errors, half errors, only errors, and one failed
\* request at night.
Samples == {NoData, Of(0, 0), Of(2, 0), Of(2, 1), Of(2, 2), Of(1, 1)}
FewSamples == {NoData, Of(2, 0), Of(2, 2), Of(1, 1)}
AnySamples == [heard : BOOLEAN, requests : 0..24, bad : 0..24]

Fast == [burn |-> 2, long |-> 4, short |-> 2]
OneRule == {Fast}
TwoRules == {Fast, [burn |-> 1, long |-> 8, short |-> 3]}
SmallRules ==
    {[burn |-> 3, long |-> 2, short |-> 1],
     [burn |-> 2, long |-> 3, short |-> 2]}

----------------------------------------------------------------------------
OnlyLong(ticks, r) == Burns(ticks, r.long, r.burn)

OnlyShort(ticks, r) == Burns(ticks, r.short, r.burn)

\* The burn has to last for the whole long window, however fast it is.
OnlyLasting(ticks, r) ==
    /\ Len(ticks) >= r.long
    /\ \A i \in 1..r.long : Burns(<<ticks[i]>>, 1, r.burn)

\* Low traffic is not padded.
RawTraffic(ticks, n) == Max(Requests(ticks, n), 1)

\* Missing data counts as a service without errors.
Never(ticks, r) == FALSE
Always(ticks) == TRUE

\* An acknowledgement of an earlier incident is accepted.
TakeAny ==
    /\ page \in {"rings", "read"}
    /\ page' = "taken"
    /\ UNCHANGED recent

\* A page is sent once, and may be lost.
PagedOnce == Spec /\ SF_vars(Take)

=============================================================================
