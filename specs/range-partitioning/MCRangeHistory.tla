--------------------------- MODULE MCRangeHistory ---------------------------
(***************************************************************************)
(* RangeMove, with a count of the writes that were acknowledged to         *)
(* clients. The property compares it with what a read would return, and    *)
(* does not ask the map who the owner is.                                  *)
(***************************************************************************)
EXTENDS MCRangeMove

VARIABLE writes   \* the number of acknowledged writes

RecordedNext ==
    \/ \E epoch \in 1..Last : Write(epoch) /\ writes' = writes + 1
    \/ /\ \/ Commit \/ GiveUp \/ Split \/ Merge
          \/ \E s \in Server :
                \/ StartMove(s) \/ SendCopy(s) \/ Fence(s) \/ SendReady(s)
                \/ Restart(s) \/ SendCopied(s, data[s])
                \/ \E n \in 1..Last : Hear(s, n)
                \/ \E copy \in copies : TakeCopy(s, copy)
          \/ \E epoch \in 1..Last : Ask(epoch)
       /\ UNCHANGED writes

RecordedSpec == Init /\ writes = 0 /\ [][RecordedNext]_<<vars, writes>>

\* Any server that answers a read returns the last acknowledged write.
FreshReadInv == \A s \in Server : Serves(s) => data[s] = writes

-----------------------------------------------------------------------------
\* The actions as they are before a configuration replaces them.
Original == INSTANCE RangeMove

\* A write during a move is acknowledged, and is not stored.
WriteUnlessMoving(epoch) ==
    IF Moves(map[epoch].owner)
    THEN Serves(map[epoch].owner) /\ UNCHANGED vars
    ELSE Original!Write(epoch)

=============================================================================
