------------------------ MODULE MCAuthenticatedLink ------------------------
(***************************************************************************)
(* Symmetry, and the tags that MCAuthenticatedLinkBroken*.cfg substitute.  *)
(***************************************************************************)
EXTENDS AuthenticatedLink, TLC

Symmetric == Permutations(Node) \cup Permutations(Text)

TagWithoutNumber(m) == [source |-> m.source, dest |-> m.dest, text |-> m.text]

TagWithoutNodes(m) ==
    [epoch |-> m.epoch, number |-> m.number, text |-> m.text]

============================================================================
