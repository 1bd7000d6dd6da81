---- MODULE Check ----
\* Checks Register by the rules. Names begin with Lab_, so it may use any other.
EXTENDS Register
Lab_ == INSTANCE Rules

Lab_StartProp == messages = {} /\ Lab_!Start
Lab_AddressedInv == Lab_!AreAddressed(Lab_!Nodes)
Lab_MessagesStayProp == [][messages \subseteq messages']_messages
Lab_OneNodeProp == [][Lab_!IsLocalStep(Lab_!Changed)]_(Lab_!Given)
Lab_CallsInv == Lab_!CallsInv
Lab_LinearizableProp == Lab_!LinearizableProp
Lab_OneWriterGoal == Lab_!OneWriterGoal
Lab_TwoWritersGoal == Lab_!TwoWritersGoal
Lab_Scope == Lab_!Scope
====
