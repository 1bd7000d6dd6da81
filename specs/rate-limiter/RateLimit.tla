----------------------------- MODULE RateLimit -----------------------------
(***************************************************************************)
(* The abstract rate limit: in any interval, at most a burst plus the rate *)
(* times the length of the interval passes.                                *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Burst,      \* the tokens that may pass at once
    Cost,       \* the rate is Gain / Cost tokens in a tick:
    Gain        \* a token costs Cost parts, and a tick adds Gain parts

VARIABLE passed   \* passed[t]: the tokens that passed in tick t, until now

Now == Len(passed)

\* Since[t]: the tokens that passed since the beginning of tick t.
Since[t \in 1..Now] == passed[t] + IF t = Now THEN 0 ELSE Since[t + 1]

\* Whether n more tokens fit into every interval that ends now.
HasRoom(n) ==
    \A t \in 1..Now : (Since[t] + n) * Cost <= Burst * Cost + (Now - t) * Gain

Init == passed = <<0>>

Pass(n) ==
    /\ HasRoom(n)
    /\ passed' = [passed EXCEPT ![Now] = @ + n]

Tick == passed' = Append(passed, 0)

Next == Tick \/ \E n \in 1..Burst : Pass(n)

Spec == Init /\ [][Next]_passed

============================================================================
