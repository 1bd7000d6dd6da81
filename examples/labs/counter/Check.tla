---- MODULE Check ----
\* Checks Counter by the rules. Names begin with Lab_, so it may use any other.
EXTENDS Counter
Lab_ == INSTANCE Rules

Lab_StartProp == messages = {} /\ Lab_!Start
Lab_AddressedInv == Lab_!AreAddressed(Lab_!Nodes)
Lab_MessagesStayProp == [][messages \subseteq messages']_messages
Lab_OneNodeProp == [][Lab_!IsLocalStep(Lab_!Changed)]_(Lab_!Given)
Lab_CallsInv == Lab_!CallsInv
Lab_ExactlyOnceProp == Lab_!ExactlyOnceProp
Lab_AnsweredGoal == Lab_!AnsweredGoal
Lab_CrashGoal == Lab_!CrashGoal
Lab_Scope == Lab_!Scope
====
