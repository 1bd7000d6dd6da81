-------------------------- MODULE MCDnsResponses ---------------------------
(***************************************************************************)
(* The values of MCDnsResponsesReplay.cfg, and the faulty definitions that *)
(* MCDnsResponsesBroken*.cfg substitute.                                   *)
(***************************************************************************)
EXTENDS DnsResponses

AnyText == STRING

WithoutAddress == {"id", "port"}
WithoutPort == {"id", "address"}

ResultFromCache(answer) == Kept(answer)

============================================================================
