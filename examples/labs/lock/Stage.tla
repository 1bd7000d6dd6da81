---- MODULE Stage ----
\* The clients of the lock, their faults, and the properties of every stage.
\* Names begin with Lab_ or end with _, so that Lock may use any other.
EXTENDS Lock
CONSTANT Lab_Stage
VARIABLE Lab_phase

Lab_vars == <<service, Lab_phase>>

Lab_Move(c_, from_, to_) ==
  /\ Lab_phase[c_] = from_
  /\ Lab_phase' = [Lab_phase EXCEPT ![c_] = to_]

Lab_Asks(c_) == Lab_Move(c_, "idle", "waiting") /\ Request(c_)

Lab_IsGranted(c_) == Lab_Move(c_, "waiting", "holding") /\ Grant(c_)

Lab_Releases(c_) ==
  /\ Lab_Move(c_, "holding", IF Lab_Stage = 1 THEN "done" ELSE "idle")
  /\ Release(c_)

Lab_Crashes(c_) ==
  /\ Lab_Stage \in {3, 4}
  /\ Lab_Move(c_, "holding", "crashed")
  /\ UNCHANGED service

Lab_Expires(c_) == Lab_Move(c_, "crashed", "idle") /\ Expire(c_)

Lab_StallsAndExpires(c_) ==
  Lab_Stage = 4 /\ Lab_Move(c_, "holding", "stalled") /\ Expire(c_)

Lab_ReleasesLate(c_) == Lab_Move(c_, "stalled", "idle") /\ Release(c_)

Lab_Next ==
  \E c_ \in Client :
    \/ Lab_Asks(c_) \/ Lab_IsGranted(c_) \/ Lab_Releases(c_)
    \/ Lab_Crashes(c_) \/ Lab_Expires(c_)
    \/ Lab_StallsAndExpires(c_) \/ Lab_ReleasesLate(c_)

Lab_Spec ==
  /\ Init /\ Lab_phase = [c_ \in Client |-> "idle"]
  /\ [][Lab_Next]_Lab_vars
  /\ \A c_ \in Client :
       /\ WF_Lab_vars(Lab_IsGranted(c_))
       /\ WF_Lab_vars(Lab_Releases(c_))
       /\ WF_Lab_vars(Lab_Expires(c_))

Lab_MutualExclusionInv ==
  \A a_, b_ \in Client :
    Lab_phase[a_] = "holding" /\ Lab_phase[b_] = "holding" => a_ = b_

Lab_OnlyGrantWaitsInv ==
  \A c_ \in Client :
    /\ Lab_phase[c_] = "idle" => ENABLED Request(c_)
    /\ Lab_phase[c_] \in {"holding", "stalled"} => ENABLED Release(c_)
    /\ Lab_phase[c_] = "crashed" => ENABLED Expire(c_)

Lab_NoStarvationProp ==
  \A c_ \in Client : Lab_phase[c_] = "waiting" ~> Lab_phase[c_] = "holding"
====
