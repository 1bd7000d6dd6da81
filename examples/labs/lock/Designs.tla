---- MODULE Designs ----
\* One correct lock and three broken ones. Each run keeps to one of them.
EXTENDS Naturals, FiniteSets
VARIABLES design, phase, isLocked

Client == {"alice", "bob", "carol"}
NoGuard == "grants the lock although it is taken"
Favourite == "never lets carol wait"
Cancels == "unlocks when a waiting client gives up"

Init ==
  /\ design \in {"correct", NoGuard, Favourite, Cancels}
  /\ phase = [c \in Client |-> "idle"]
  /\ isLocked = FALSE

Move(c, from, to) ==
  phase[c] = from /\ phase' = [phase EXCEPT ![c] = to] /\ UNCHANGED design

Asks(c) == Move(c, "idle", "waiting") /\ UNCHANGED isLocked

IsGranted(c) ==
  /\ ~isLocked \/ design = NoGuard \/ (design = Favourite /\ c = "carol")
  /\ Move(c, "waiting", "holding")
  /\ isLocked' = TRUE

GivesUp(c) ==
  /\ Move(c, "waiting", "idle")
  /\ isLocked' = (isLocked /\ design # Cancels)

Releases(c) == Move(c, "holding", "idle") /\ isLocked' = FALSE

Next == \E c \in Client : Asks(c) \/ IsGranted(c) \/ GivesUp(c) \/ Releases(c)

IsHarmed == Cardinality({c \in Client : phase[c] = "holding"}) > 1

\* The search follows a run only while the learner's invariant holds.
Yours == INSTANCE Safety
Safe == Yours!Safe
IsAllowed == design = "correct" \/ Safe
AcceptsCorrectDesignInv == design = "correct" => Safe
RejectsBrokenDesignsInv == ~(Safe /\ IsHarmed)
====
