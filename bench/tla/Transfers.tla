------------------------------ MODULE Transfers ------------------------------
(* Bank transfers under ordered locks, translated from PlusCal: procedures    *)
(* that call procedures, a stack per process, and local variables.            *)
EXTENDS Integers, Sequences, FiniteSets
CONSTANTS Teller, Accounts, Opening, Nobody
Account == 1 .. Accounts

(* --algorithm Transfers
variables balance = [a \in Account |-> Opening],
          owner = [a \in Account |-> Nobody];

define
  Lower(a, b) == IF a < b THEN a ELSE b
  Higher(a, b) == IF a < b THEN b ELSE a
end define;

procedure acquire(wanted = 0)
begin
  Lock: await owner[wanted] = Nobody;
        owner[wanted] := self;
        return;
end procedure;

procedure transfer(from = 0, to = 0)
variables seen = 0;
begin
  First:    call acquire(Lower(from, to));
  Second:   call acquire(Higher(from, to));
  Read:     seen := balance[from];
  Check:    if seen > 0 then
  Withdraw:   balance[from] := seen - 1;
  Reread:     seen := balance[to];
  Deposit:    balance[to] := seen + 1;
            end if;
  Unlock:   owner[from] := Nobody || owner[to] := Nobody;
            return;
end procedure;

process teller \in Teller
begin
  Serve: while TRUE do
           with a \in Account, b \in Account \ {a} do
             call transfer(a, b);
           end with;
         end while;
end process;
end algorithm; *)
\* BEGIN TRANSLATION
VARIABLES balance, owner, pc, stack

(* define statement *)
Lower(a, b) == IF a < b THEN a ELSE b
Higher(a, b) == IF a < b THEN b ELSE a

VARIABLES wanted, from, to, seen

vars == << balance, owner, pc, stack, wanted, from, to, seen >>

ProcSet == (Teller)

Init == (* Global variables *)
        /\ balance = [a \in Account |-> Opening]
        /\ owner = [a \in Account |-> Nobody]
        (* Procedure acquire *)
        /\ wanted = [ self \in ProcSet |-> 0]
        (* Procedure transfer *)
        /\ from = [ self \in ProcSet |-> 0]
        /\ to = [ self \in ProcSet |-> 0]
        /\ seen = [ self \in ProcSet |-> 0]
        /\ stack = [self \in ProcSet |-> << >>]
        /\ pc = [self \in ProcSet |-> "Serve"]

Lock(self) == /\ pc[self] = "Lock"
              /\ owner[wanted[self]] = Nobody
              /\ owner' = [owner EXCEPT ![wanted[self]] = self]
              /\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
              /\ wanted' = [wanted EXCEPT ![self] = Head(stack[self]).wanted]
              /\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
              /\ UNCHANGED << balance, from, to, seen >>

acquire(self) == Lock(self)

First(self) == /\ pc[self] = "First"
               /\ /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "acquire",
                                                           pc        |->  "Second",
                                                           wanted    |->  wanted[self] ] >>
                                                       \o stack[self]]
                  /\ wanted' = [wanted EXCEPT ![self] = Lower(from[self], to[self])]
               /\ pc' = [pc EXCEPT ![self] = "Lock"]
               /\ UNCHANGED << balance, owner, from, to, seen >>

Second(self) == /\ pc[self] = "Second"
                /\ /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "acquire",
                                                            pc        |->  "Read",
                                                            wanted    |->  wanted[self] ] >>
                                                        \o stack[self]]
                   /\ wanted' = [wanted EXCEPT ![self] = Higher(from[self], to[self])]
                /\ pc' = [pc EXCEPT ![self] = "Lock"]
                /\ UNCHANGED << balance, owner, from, to, seen >>

Read(self) == /\ pc[self] = "Read"
              /\ seen' = [seen EXCEPT ![self] = balance[from[self]]]
              /\ pc' = [pc EXCEPT ![self] = "Check"]
              /\ UNCHANGED << balance, owner, stack, wanted, from, to >>

Check(self) == /\ pc[self] = "Check"
               /\ IF seen[self] > 0
                     THEN /\ pc' = [pc EXCEPT ![self] = "Withdraw"]
                     ELSE /\ pc' = [pc EXCEPT ![self] = "Unlock"]
               /\ UNCHANGED << balance, owner, stack, wanted, from, to, seen >>

Withdraw(self) == /\ pc[self] = "Withdraw"
                  /\ balance' = [balance EXCEPT ![from[self]] = seen[self] - 1]
                  /\ pc' = [pc EXCEPT ![self] = "Reread"]
                  /\ UNCHANGED << owner, stack, wanted, from, to, seen >>

Reread(self) == /\ pc[self] = "Reread"
                /\ seen' = [seen EXCEPT ![self] = balance[to[self]]]
                /\ pc' = [pc EXCEPT ![self] = "Deposit"]
                /\ UNCHANGED << balance, owner, stack, wanted, from, to >>

Deposit(self) == /\ pc[self] = "Deposit"
                 /\ balance' = [balance EXCEPT ![to[self]] = seen[self] + 1]
                 /\ pc' = [pc EXCEPT ![self] = "Unlock"]
                 /\ UNCHANGED << owner, stack, wanted, from, to, seen >>

Unlock(self) == /\ pc[self] = "Unlock"
                /\ owner' = [owner EXCEPT ![from[self]] = Nobody,
                                          ![to[self]] = Nobody]
                /\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
                /\ seen' = [seen EXCEPT ![self] = Head(stack[self]).seen]
                /\ from' = [from EXCEPT ![self] = Head(stack[self]).from]
                /\ to' = [to EXCEPT ![self] = Head(stack[self]).to]
                /\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
                /\ UNCHANGED << balance, wanted >>

transfer(self) == First(self) \/ Second(self) \/ Read(self) \/ Check(self)
                     \/ Withdraw(self) \/ Reread(self) \/ Deposit(self)
                     \/ Unlock(self)

Serve(self) == /\ pc[self] = "Serve"
               /\ \E a \in Account:
                    \E b \in Account \ {a}:
                      /\ /\ from' = [from EXCEPT ![self] = a]
                         /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "transfer",
                                                                  pc        |->  "Serve",
                                                                  seen      |->  seen[self],
                                                                  from      |->  from[self],
                                                                  to        |->  to[self] ] >>
                                                              \o stack[self]]
                         /\ to' = [to EXCEPT ![self] = b]
                      /\ seen' = [seen EXCEPT ![self] = 0]
                      /\ pc' = [pc EXCEPT ![self] = "First"]
               /\ UNCHANGED << balance, owner, wanted >>

teller(self) == Serve(self)

Next == (\E self \in ProcSet: acquire(self) \/ transfer(self))
           \/ (\E self \in Teller: teller(self))

Spec == Init /\ [][Next]_vars

\* END TRANSLATION

RECURSIVE Total(_)
Total(n) == IF n = 0 THEN 0 ELSE balance[n] + Total(n - 1)
InTransit == {t \in Teller : pc[t] \in {"Reread", "Deposit"}}

TypeOK == /\ balance \in [Account -> Nat]
          /\ owner \in [Account -> Teller \cup {Nobody}]
          /\ \A t \in Teller : Len(stack[t]) <= 2
Conserved == Total(Accounts) + Cardinality(InTransit) = Accounts * Opening
Protected == \A t \in Teller : pc[t] \in {"Withdraw", "Deposit"}
                                 => owner[from[t]] = t /\ owner[to[t]] = t
=============================================================================
