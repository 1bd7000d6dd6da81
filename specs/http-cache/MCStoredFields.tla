-------------------------- MODULE MCStoredFields ---------------------------
(***************************************************************************)
(* The values of MCStoredFields*.cfg, and the faulty definitions that the  *)
(* broken configurations substitute.                                       *)
(***************************************************************************)
EXTENDS StoredFields

AnyText == STRING

WellKnown == {"connection", "keep-alive", "te", "transfer-encoding", "upgrade",
              "proxy-connection", "proxy-authenticate",
              "proxy-authentication-info", "proxy-authorization"}

WithoutWellKnown(response) == Without(response.header, HopByHop)

============================================================================
