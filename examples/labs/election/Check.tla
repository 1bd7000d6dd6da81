---- MODULE Check ----
\* Checks Election by the rules. Names begin with Lab_, so it may use any other.
EXTENDS Election
Lab_ == INSTANCE Rules

Lab_StartProp == messages = {} /\ Lab_!Start
Lab_AddressedInv == Lab_!AreAddressed(Lab_!Nodes)
Lab_MessagesStayProp == [][messages \subseteq messages']_messages
Lab_OneNodeProp == [][Lab_!IsLocalStep(Lab_!Changed)]_(Lab_!Given)
Lab_OneLeaderInv == Lab_!OneLeaderInv
Lab_TermsProp == Lab_!TermsProp
Lab_MajorityGoal == Lab_!MajorityGoal
Lab_SuccessorGoal == Lab_!SuccessorGoal
Lab_Scope == Lab_!Scope
Lab_MayStandInv ==
  \A s_ \in Lab_!Nodes :
    ENABLED (Next /\ role'[s_] = "candidate" /\ term'[s_] = term[s_] + 1)
====
