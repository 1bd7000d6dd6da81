---- MODULE Check ----
\* Checks Log by the rules. Names begin with Lab_, so it may use any other.
EXTENDS Log
Lab_ == INSTANCE Rules

Lab_StartProp == messages = {} /\ Lab_!Start
Lab_AddressedInv == Lab_!AreAddressed(Lab_!Nodes)
Lab_MessagesStayProp == [][messages \subseteq messages']_messages
Lab_OneNodeProp == [][Lab_!IsLocalStep(Lab_!Changed)]_(Lab_!Given)
Lab_OneLeaderInv == Lab_!OneLeaderInv
Lab_AgreementInv == Lab_!AgreementInv
Lab_DurableInv == Lab_!DurableInv
Lab_FollowerGoal == Lab_!FollowerGoal
Lab_SuccessorGoal == Lab_!SuccessorGoal
Lab_Scope == Lab_!Scope
====
