---------------------------- MODULE RecordTypes ----------------------------
(***************************************************************************)
(* The records of one name at its primary server, and the response to a    *)
(* query for each type (RFC 1034, section 4.3.2; RFC 2308, section 2).     *)
(*                                                                         *)
(* Not modelled: the data of records.                                      *)
(***************************************************************************)
Type == {"A", "AAAA", "TXT"}

VARIABLES
    present,    \* the types of the name's records
    response    \* the last response: <<query type, result>>

vars == <<present, response>>

TypeOK ==
    /\ present \subseteq Type \cup {"CNAME"}
    /\ response \in Type \X (Type \cup {"CNAME", "NODATA", "NXDOMAIN"})

Init == present = {} /\ response = <<"A", "NXDOMAIN">>

Publish(type) ==
    /\ present' = IF type = "CNAME" THEN {type}
                  ELSE (present \ {"CNAME"}) \cup {type}
    /\ UNCHANGED response

Delete(types) == present' = present \ types /\ UNCHANGED response

Negative == IF present = {} THEN "NXDOMAIN" ELSE "NODATA"

Answer(type) ==
    /\ response' = <<type, IF "CNAME" \in present THEN "CNAME"
                           ELSE IF type \in present THEN type ELSE Negative>>
    /\ UNCHANGED present

Next ==
    \/ \E type \in Type \cup {"CNAME"} : Publish(type)
    \/ \E type \in Type : Delete({type}) \/ Answer(type)
    \/ Delete(Type \cup {"CNAME"})

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
\* A name with a CNAME has no other data (RFC 2181, section 10.1).
CnameAloneInv == "CNAME" \in present => present = {"CNAME"}

\* Clients apply NXDOMAIN to all types, so the name must have no record.
NxdomainProp ==
    [][response' # response /\ response'[2] = "NXDOMAIN" => present = {}]_vars

============================================================================
