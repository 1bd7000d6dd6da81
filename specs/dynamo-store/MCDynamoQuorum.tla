--------------------------- MODULE MCDynamoQuorum ---------------------------
(***************************************************************************)
(* For the models in MCDynamoQuorum*.cfg: symmetry, and the bugs that the  *)
(* MCDynamoQuorumBroken*.cfg put in place of a definition.                 *)
(***************************************************************************)
EXTENDS DynamoClients, TLC

Symmetric == Permutations(Replica) \cup Permutations(Read)

\* Fewer states: an operation gets only as many answers as it needs, and one
\* from each replica.  Which replicas answer is still open.
AnswerOnce ==
    \A new \in answers' \ answers :
        LET taken == {a \in answers : a.operation = new.operation}
        IN  /\ view[new.operation] = None
            /\ Cardinality(taken) < ReadQuorum
            /\ \A a \in taken : a.replica # new.replica

\* Fewer states: reads do not overlap.
SequentialReads == Cardinality((begun' \cap Read) \ ended') <= 1

----------------------------------------------------------------------------
\* A strong read returns at once, and repairs later.
EndReadAtOnce(r) ==
    /\ r \in Read \ ended
    /\ view[r] # None
    /\ ended' = ended \cup {r}
    /\ UNCHANGED <<begun, answers, view, store, sent, hint>>

\* A hint counts for strong writes too.
EndWriteWithHint(w) ==
    /\ w \in Write \ ended
    /\ Cardinality(HoldersWithHints({w})) >= WriteQuorum
    /\ ended' = ended \cup {w}
    /\ UNCHANGED <<begun, answers, view, store, sent, hint>>

KeepAnyHint(n, known) ==
    /\ known \in sent
    /\ hint' = [hint EXCEPT ![n] = Join({@, known})]
    /\ UNCHANGED <<begun, ended, answers, view, store, sent>>

\* A replica answers from memory, and a crash loses that.
CrashLosingStore ==
    /\ \E n \in Replica : store' = [store EXCEPT ![n] = EmptyEntry]
    /\ UNCHANGED <<begun, ended, answers, view, sent, hint>>

\* A strong write does not read first, and replaces nothing.
BeginBlindWrite(o) ==
    /\ o \in (Strong \cup Read) \ begun
    /\ begun' = begun \cup {o}
    /\ view' = IF o \in Write THEN [view EXCEPT ![o] = {}] ELSE view
    /\ UNCHANGED <<ended, answers, store, sent, hint>>

CreateAnywhere(n, w) ==
    /\ view[w] # None
    /\ \A m \in Replica : w \notin store[m].seen
    /\ store' = [store EXCEPT ![n] =
        [seen     |-> @.seen \cup view[w] \cup {w},
         siblings |-> (@.siblings \ view[w]) \cup ({w} \ Delete)]]
    /\ UNCHANGED <<begun, ended, answers, view, sent, hint>>

\* Of several siblings one is kept: the last by some clock.
JoinLastWriterWins(all) ==
    LET seen == UNION {known.seen : known \in all}
        left == UNION {known.siblings : known \in all}
    IN  [seen |-> seen,
         siblings |-> IF left = {} THEN {} ELSE {CHOOSE w \in left : TRUE}]

\* A hint is forgotten as soon as it is sent.
DropHintAtOnce(n) ==
    /\ hint[n] # EmptyEntry
    /\ hint' = [hint EXCEPT ![n] = EmptyEntry]
    /\ UNCHANGED <<begun, ended, answers, view, store, sent>>

\* A replica sends nothing to the others.
NeverTell(n) == FALSE /\ UNCHANGED vars
============================================================================
