----------------------------- MODULE TlsRecord -----------------------------
(***************************************************************************)
(* The record layer of TLS 1.3 (RFC 8446, section 5), after the handshake. *)
(*                                                                         *)
(* A record is encrypted with an AEAD under a key and a sequence number,   *)
(* which is counted and not sent. The attacker cannot make or modify a     *)
(* record. She can deliver any record to any side, and end a transport at  *)
(* any time.                                                               *)
(*                                                                         *)
(* A KeyUpdate is the last record under its key, and close_notify is the   *)
(* last of all. A record that fails to decrypt, a fatal alert, a timeout   *)
(* and a crash all end the connection, as Cut does.                        *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Update,       \* the content of a KeyUpdate
    Ticket,       \* the content of a NewSessionTicket
    End,          \* the content of a close_notify
    Erased,       \* the key of a direction that is closed
    MaxSession,   \* bounds the sessions
    MaxRecord     \* bounds the records of a session

VARIABLES
    sealed,       \* sealed[p]: all records that side p has sent
    writes,       \* writes[p]: the key and sequence number of its next record
    reads,        \* reads[p]: those of the record that it expects
    given,        \* given[p]: what its application has been given
    cut           \* the sides whose connection has ended

vars == <<sealed, writes, reads, given, cut>>

Side == (1..MaxSession) \X {"client", "server"}
Peer(p) == <<p[1], IF p[2] = "client" THEN "server" ELSE "client">>

Range(s) == {s[i] : i \in DOMAIN s}
Records == UNION {Range(sealed[p]) : p \in Side}

IsControl(content) == content = Update \/ content = Ticket

\* The application's stream. Its pieces are numbered.
Texts(p) == SelectSeq([i \in DOMAIN sealed[p] |-> sealed[p][i].content],
                      LAMBDA content : ~IsControl(content))

TrafficState == [key : 0..MaxRecord, number : 0..MaxRecord] \cup {Erased}

TypeOK ==
    /\ \A p \in Side : \A record \in Range(sealed[p]) :
        /\ record.side = p
        /\ record.content \in 1..MaxRecord \cup {Update, Ticket, End}
    /\ writes \in [Side -> TrafficState]
    /\ reads \in [Side -> TrafficState]
    /\ given \in [Side -> Seq(1..MaxRecord \cup {End})]
    /\ cut \subseteq Side

Init ==
    /\ sealed = [p \in Side |-> <<>>]
    /\ writes = [p \in Side |-> [key |-> 0, number |-> 0]]
    /\ reads = [p \in Side |-> [key |-> 0, number |-> 0]]
    /\ given = [p \in Side |-> <<>>]
    /\ cut = {}

----------------------------------------------------------------------------
HasEnd(stream) == Len(stream) > 0 /\ stream[Len(stream)] = End

\* The sequence number restarts only with a new key.
Following(state, content) ==
    IF content = Update THEN [key |-> state.key + 1, number |-> 0]
                        ELSE [state EXCEPT !.number = @ + 1]

After(state, content) ==
    IF content = End THEN Erased ELSE Following(state, content)

Seal(p, content) ==
    /\ Len(sealed[p]) + Len(sealed[Peer(p)]) < MaxRecord
    /\ writes[p] # Erased
    /\ sealed' = [sealed EXCEPT ![p] = Append(@,
           [side |-> p, key |-> writes[p].key, number |-> writes[p].number,
            content |-> content])]
    /\ writes' = [writes EXCEPT ![p] = After(@, content)]
    /\ UNCHANGED <<reads, given, cut>>

Write(p) == Seal(p, Len(Texts(p)) + 1)
ChangeKey(p) == Seal(p, Update)
Close(p) == Seal(p, End)
IssueTicket(p) == p[2] = "server" /\ sealed[p] = <<>> /\ Seal(p, Ticket)

\* Each direction of each session has its own keys.
Opens(p, record) ==
    /\ record.side = Peer(p)
    /\ [key |-> record.key, number |-> record.number] = reads[p]

Receive(p, record) ==
    /\ reads[p] # Erased
    /\ Opens(p, record)
    /\ reads' = [reads EXCEPT ![p] = After(@, record.content)]
    /\ given' = IF IsControl(record.content) THEN given
                ELSE [given EXCEPT ![p] = Append(@, record.content)]
    /\ UNCHANGED <<sealed, writes, cut>>

Abort(p) ==
    /\ p \notin cut
    /\ cut' = cut \cup {p}
    /\ writes' = [writes EXCEPT ![p] = Erased]
    /\ reads' = [reads EXCEPT ![p] = Erased]
    /\ UNCHANGED sealed

\* The connection ends. Only close_notify tells the application that it has
\* received everything.
Cut(p) == Abort(p) /\ UNCHANGED given

Next ==
    \E p \in Side :
        \/ Write(p) \/ ChangeKey(p) \/ Close(p) \/ IssueTicket(p) \/ Cut(p)
        \/ \E record \in Records : Receive(p, record)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
(***************************************************************************)
(* Properties.                                                             *)
(***************************************************************************)
\* No nonce is used twice with one key, which would break the AEAD.
NonceUniqueInv ==
    \A p \in Side : \A i, j \in DOMAIN sealed[p] :
        /\ sealed[p][i].key = sealed[p][j].key
        /\ sealed[p][i].number = sealed[p][j].number
        => i = j

IsPrefix(one, other) ==
    Len(one) <= Len(other) /\ one = SubSeq(other, 1, Len(one))

\* An application is given a prefix of what its peer has written.
RecordsInOrderPrefixInv ==
    \A p \in Side : IsPrefix(given[p], Texts(Peer(p)))

\* An application that sees the end of the stream has all of it.
NoTruncationUnnoticedInv ==
    \A p \in Side : HasEnd(given[p]) => given[p] = Texts(Peer(p))

\* To applications, each direction of a session is a byte stream.
FromClient == INSTANCE ByteStream WITH
    written <- Texts(<<1, "client">>), read <- given[<<1, "server">>]
FromServer == INSTANCE ByteStream WITH
    written <- Texts(<<1, "server">>), read <- given[<<1, "client">>]

RefinesByteStream == FromClient!Spec /\ FromServer!Spec

FairSpec ==
    Spec /\ \A p \in Side : WF_vars(\E record \in Records : Receive(p, record))

\* All data arrives, unless the connection is cut.
DeliveredProp ==
    \A p \in Side :
        HasEnd(Texts(Peer(p))) ~> (HasEnd(given[p]) \/ p \in cut)

============================================================================
