--------------------------- MODULE MCSplitMerge ----------------------------
(***************************************************************************)
(* The overrides of the configurations MCSplitMerge*.cfg.                  *)
(***************************************************************************)
EXTENDS SplitMerge

NeverGiveUp(key) == FALSE
NeverWrite(s, key) == FALSE

\* Adjacent ranges merge although they are on different servers.
MergeableAlways(left, right) == TRUE

\* The map service fences the new epoch itself, without asking the owner.
CommitUnheard(key) ==
    LET range == At(Last, key) IN
    /\ range.from = key
    /\ range.to # Nobody
    /\ IsCopied(range)
    /\ Replace({range}, {NewRange(key, range.until, range.to, Last + 1)})
    /\ fenced' = fenced \cup {Id(range)}

============================================================================
