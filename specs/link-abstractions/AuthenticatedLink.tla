------------------------- MODULE AuthenticatedLink -------------------------
(***************************************************************************)
(* An authenticated perfect link.  An attacker reads every message, and can*)
(* send any message in any name.  So each message carries a tag: a MAC     *)
(* under a key that its two nodes share.                                   *)
(* Cachin, Guerraoui and Rodrigues, 2011, section 2.4.                     *)
(*                                                                         *)
(* The tag is symbolic: it equals the fields that it covers.  The attacker *)
(* cannot compute one, but can copy one to another message.  That leaves   *)
(* loss, duplication and delay, as RefinesPerfectLink says.                *)
(*                                                                         *)
(* Not modelled: the tags of acknowledgements, and Byzantine nodes.        *)
(***************************************************************************)
EXTENDS PerfectLink

\* The tag covers all fields.
Tag(m) == m

\* Any message arrives, with the tag of a message that a node has sent.
DeliverTagged(m) ==
    /\ m.source # m.dest
    /\ \E original \in sent : Tag(original) = Tag(m)
    /\ Accept(m)

AttackedNext ==
    \/ \E p, q \in Node, t \in Text : Send(p, q, t)
    \/ \E m \in Message : DeliverTagged(m)
    \/ \E m \in kept : Forget(m)
    \/ \E p \in Node : Restart(p)

AttackedSpec == Init /\ [][AttackedNext]_vars

\* A delivered message was sent by the node that it names.
AuthenticityInv == NoCreationInv

\* The attacker can do no more than the network.
RefinesPerfectLink == Spec

============================================================================
