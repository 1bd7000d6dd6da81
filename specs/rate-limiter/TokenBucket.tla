---------------------------- MODULE TokenBucket ----------------------------
(***************************************************************************)
(* A token bucket as the generic cell rate algorithm (GCRA, ITU-T I.371).  *)
(* The bucket holds `Burst' tokens. Requests remove tokens, and time adds  *)
(* them. The only state is the time at which the bucket will be full       *)
(* again, so no counter can lose its expiry, and a full bucket need not be *)
(* stored.                                                                 *)
(*                                                                         *)
(* To keep a rate such as 3 tokens in 7 ticks in integers, a tick has      *)
(* `Gain' parts, and a token costs `Cost' parts.                           *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Burst, Cost, Gain,
    MaxTime     \* a bound on the ticks

ASSUME Burst > 0 /\ Cost > 0 /\ Gain > 0

VARIABLES
    now,      \* the clock, in ticks
    fullAt,   \* when the bucket will be full, in parts
    passed      \* a history: the tokens that passed in each tick

vars == <<now, fullAt, passed>>

TypeOK ==
    /\ now \in 0..MaxTime
    /\ fullAt \in 0..((MaxTime * Gain) + (Burst * Cost))
    /\ passed \in Seq(Nat)

Init ==
    /\ now = 0
    /\ fullAt = 0
    /\ passed = <<0>>

\* When the bucket will be full after n tokens are taken now.
FullAfter(n) == (IF fullAt > now * Gain THEN fullAt ELSE now * Gain) + n * Cost

Has(n) == FullAfter(n) <= now * Gain + Burst * Cost

Take(n) ==
    /\ Has(n)
    /\ fullAt' = FullAfter(n)
    /\ passed' = [passed EXCEPT ![Len(passed)] = @ + n]
    /\ UNCHANGED now

Tick ==
    /\ Len(passed) <= MaxTime
    /\ now' = now + 1
    /\ passed' = Append(passed, 0)
    /\ UNCHANGED fullAt

Next == Tick \/ \E n \in 1..Burst : Take(n)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
RateLimit == INSTANCE RateLimit

\* No interval exceeds the limit.
RefinesRateLimit == RateLimit!Spec

\* A request is denied only if some interval would exceed the limit.
DenyOnlyIfOverInv ==
    \A n \in 1..Burst : RateLimit!HasRoom(n) => ENABLED Take(n)

\* The bucket is never further from full than an empty one.
NoPermanentBlockInv == fullAt <= now * Gain + Burst * Cost

\* Expected to fail: more than a burst can pass in two ticks.
DebugTwoBursts ==
    \A t \in 1..(Len(passed) - 1) : passed[t] + passed[t + 1] <= Burst

============================================================================
