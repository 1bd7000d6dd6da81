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
    /\ copies = {}
    /\ asked = {1}

\* RefinesOneCopy from that state on.
RefinesWrittenCopy == [][OneCopy!Next]_(OneCopy!vars)

\* The old owner goes on answering while the map changes.
CommitOpen ==
    /\ map[Last].to # Nobody
    /\ known[map[Last].to] = Last
    /\ data[map[Last].to] = data[Owner]
    /\ map' = Decide(map[Last].to, Nobody)
    /\ UNCHANGED <<known, fenced, data, copies, asked>>

\* There is a copy, and no catch-up.
CommitFirstCopy ==
    /\ map[Last].to # Nobody
    /\ Epoch(Last) \in fenced
    /\ known[map[Last].to] = Last
    /\ data[map[Last].to] > 0
    /\ map' = Decide(map[Last].to, Nobody)
    /\ UNCHANGED <<known, fenced, data, copies, asked>>

\* Data from an earlier move counts as copied.  The new owner deletes it when it
\* hears late that the earlier move was given up.
CommitOldCopy ==
    /\ map[Last].to # Nobody
    /\ Epoch(Last) \in fenced
    /\ data[map[Last].to] = data[Owner]
    /\ map' = Decide(map[Last].to, Nobody)
    /\ UNCHANGED <<known, fenced, data, copies, asked>>

\* The fence is kept in memory.
RestartOpen(s) ==
    /\ Owns(s)
    /\ fenced' = fenced \ {EpochAt(s)}
    /\ UNCHANGED <<map, known, data, copies, asked>>

\* A server believes any map, however late it comes.
HearAny(s, n) ==
    /\ n # known[s]
    /\ known' = [known EXCEPT ![s] = n]
    /\ data' = IF s \in {map[n].owner, map[n].to} THEN data
               ELSE [data EXCEPT ![s] = 0]
    /\ UNCHANGED <<map, fenced, copies, asked>>

\* The last copy to arrive counts, and not the newest.
TakeAnyCopy(s, copy) ==
    /\ map[known[s]].to = s
    /\ EpochAt(s) = copy.epoch
    /\ data' = [data EXCEPT ![s] = copy.data]
    /\ UNCHANGED <<map, known, fenced, copies, asked>>

\* The server does not check whether the range is still its own.
WriteAnywhere(epoch) ==
    LET s == map[epoch].owner IN
    /\ epoch \in asked
    /\ data[s] < MaxWrites
    /\ data' = [data EXCEPT ![s] = @ + 1]
    /\ UNCHANGED <<map, known, fenced, copies, asked>>

============================================================================
