--------------------------- MODULE MCCnameChain ----------------------------
(***************************************************************************)
(* The bug of MCCnameChainBrokenFrozen.cfg.                                *)
(***************************************************************************)
EXTENDS CnameChain

\* The remaining TTL is computed once, when the record is followed.
OlderWithSameTtl(record) ==
    IF record.age = record.ttl THEN record ELSE [record EXCEPT !.age = @ + 1]

============================================================================
