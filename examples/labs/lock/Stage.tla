---- MODULE Stage ----
\* The clients of the lock, their faults, and the properties of every stage.
EXTENDS Lock, FiniteSets
CONSTANT Stage
VARIABLE phase

vars == <<service, phase>>

Move(c, from, to) == phase[c] = from /\ phase' = [phase EXCEPT ![c] = to]

Asks(c) == Move(c, "idle", "waiting") /\ Request(c)

IsGranted(c) == Move(c, "waiting", "holding") /\ Grant(c)

Releases(c) ==
  /\ Move(c, "holding", IF Stage = 1 THEN "done" ELSE "idle")
  /\ Release(c)

Crashes(c) ==
  /\ Stage >= 3
  /\ Move(c, "holding", "crashed")
  /\ UNCHANGED service

Expires(c) == Move(c, "crashed", "idle") /\ Expire(c)

StallsAndExpires(c) == Stage >= 4 /\ Move(c, "holding", "stalled") /\ Expire(c)

ReleasesLate(c) == Move(c, "stalled", "idle") /\ Release(c)

Next ==
  \E c \in Client :
    \/ Asks(c) \/ IsGranted(c) \/ Releases(c)
    \/ Crashes(c) \/ Expires(c)
    \/ StallsAndExpires(c) \/ ReleasesLate(c)

Spec ==
  /\ Init /\ phase = [c \in Client |-> "idle"]
  /\ [][Next]_vars
  /\ \A c \in Client :
       WF_vars(IsGranted(c)) /\ WF_vars(Releases(c)) /\ WF_vars(Expires(c))

MutualExclusionInv == Cardinality({c \in Client : phase[c] = "holding"}) <= 1

OnlyGrantWaitsInv ==
  \A c \in Client :
    /\ phase[c] = "idle" => ENABLED Request(c)
    /\ phase[c] \in {"holding", "stalled"} => ENABLED Release(c)
    /\ phase[c] = "crashed" => ENABLED Expire(c)

ShortQueueInv == Len(queue) <= Cardinality(Client)

NoStarvationProp ==
  \A c \in Client : phase[c] = "waiting" ~> phase[c] = "holding"
====
