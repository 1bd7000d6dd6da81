-------------------------- MODULE MCRequestFraming --------------------------
(***************************************************************************)
(* For the models in MCRequestFraming*.cfg: Mallory sends any request, and *)
(* Alice an ordinary one.                                                  *)
(***************************************************************************)
EXTENDS RequestFraming

OrdinaryOrAny(u) ==
    IF u = "mallory" THEN {<<h>> \o body : h \in Header(u), body \in Body(u)}
    ELSE {<<[Embedded(u) EXCEPT !.path = "/public"]>>}

============================================================================
