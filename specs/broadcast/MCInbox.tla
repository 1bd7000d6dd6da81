------------------------------ MODULE MCInbox ------------------------------
(***************************************************************************)
(* For the models in MCInbox*.cfg: the bugs that the MCInboxBroken*.cfg    *)
(* put in place of a definition.                                           *)
(***************************************************************************)
EXTENDS Inbox

\* A full inbox drops its oldest message, even for a subscriber.
DropWhenFull(p) == Len(inbox[p]) >= InboxMax

\* A crash loses the inbox.
CrashLosingInbox(p) ==
    /\ inbox' = [inbox EXCEPT ![p] = <<>>]
    /\ UNCHANGED <<log, subscribed, acked, reply>>

============================================================================
