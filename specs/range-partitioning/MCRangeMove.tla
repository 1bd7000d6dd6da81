---------------------------- MODULE MCRangeMove ----------------------------
(***************************************************************************)
(* The overrides of the configurations MCRangeMove*.cfg: smaller scopes,   *)
(* and bugs.                                                               *)
(***************************************************************************)
EXTENDS RangeMove

\* For models in which something does not happen.
Never == FALSE
NeverOf(s) == FALSE

\* The key has been written once.
InitWritten ==
    /\ map = <<[owner |-> First, to |-> Nobody]>>
    /\ known = [s \in Server |-> 1]
    /\ fenced = {}
    /\ data = [s \in Server |-> IF s = First THEN 1 ELSE 0]
    /\ copies = {} /\ copied = {} /\ ready = {}
    /\ asked = {1}

\* RefinesOneCopy from that state on.
RefinesWrittenCopy == [][OneCopy!Next]_(OneCopy!vars)

\* The old owner goes on answering while the map changes.
Always(s) == TRUE

\* There is a copy, and no catch-up.
IsCopiedOnce(s) == \E ack \in copied : ack.epoch = EpochAt(s) /\ ack.data > 0

\* Data from an earlier move counts as copied.  The new owner deletes it when it
\* hears late that the earlier move was given up.
IsCopiedInAnyMove(s) == \E ack \in copied : ack.data = data[s]

\* The fence is kept in memory.
RestartOpen(s) ==
    /\ Owns(s)
    /\ fenced' = fenced \ {EpochAt(s)}
    /\ UNCHANGED <<map, known, data, messages>>

\* A server believes any map, however late it comes.
HearAny(s, n) ==
    /\ n # known[s]
    /\ known' = [known EXCEPT ![s] = n]
    /\ data' = IF s \in {map[n].owner, map[n].to} THEN data
               ELSE [data EXCEPT ![s] = 0]
    /\ UNCHANGED <<map, fenced, messages>>

\* The last copy to arrive counts, and not the newest.
TakeAnyCopy(s, copy) ==
    /\ map[known[s]].to = s
    /\ EpochAt(s) = copy.epoch
    /\ data' = [data EXCEPT ![s] = copy.data]
    /\ UNCHANGED <<map, known, fenced, messages>>

\* The server does not check whether the range is still its own.
WriteAnywhere(epoch) ==
    LET s == map[epoch].owner IN
    /\ epoch \in asked
    /\ data[s] < MaxWrites
    /\ data' = [data EXCEPT ![s] = @ + 1]
    /\ UNCHANGED <<map, known, fenced, messages>>

============================================================================
