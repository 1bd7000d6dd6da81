---------------------------- MODULE AtomicConfig ----------------------------
(***************************************************************************)
(* What users of the data plane may rely on, however configurations        *)
(* travel: each proxy serves one whole published version that it can run   *)
(* with, and only ever moves to a later one.  Proxies need not agree.      *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Proxy,
    Config,       \* what can be published
    Usable(_),    \* whether a proxy can run with a configuration
    Empty         \* the configuration before the first version

VARIABLES
    published,    \* the configuration of each version
    serving       \* the version and configuration of each proxy

vars == <<published, serving>>

Init ==
    /\ published = <<>>
    /\ serving = [p \in Proxy |-> [version |-> 0, config |-> Empty]]

Publish(c) == published' = Append(published, c) /\ UNCHANGED serving

Switch(p, v) ==
    /\ v > serving[p].version
    /\ Usable(published[v])
    /\ serving' = [serving EXCEPT ![p] =
                      [version |-> v, config |-> published[v]]]
    /\ UNCHANGED published

Next ==
    \/ \E c \in Config : Publish(c)
    \/ \E p \in Proxy, v \in DOMAIN published : Switch(p, v)

Spec == Init /\ [][Next]_vars

=============================================================================
