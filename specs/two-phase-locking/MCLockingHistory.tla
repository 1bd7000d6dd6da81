-------------------------- MODULE MCLockingHistory --------------------------
(***************************************************************************)
(* Bounds for the models of what transactions read, and the bugs that      *)
(* MCLockingHistoryBroken*.cfg put in place of a definition.               *)
(***************************************************************************)
EXTENDS LockingHistory, TLC

AllRanges == {{k} : k \in Key} \cup {Key}
Symmetry == Permutations(Tx) \cup Permutations(Key)

----------------------------------------------------------------------------
\* Read locks are released after the read.
ShortReadLocks(keys) == {}

\* A read locks the keys that it finds, and no gaps.
ExistingKeys(keys) == {k \in keys : WriterIn(log, k) # None}

\* A read asks for no lock.
HoldersForWriters(r) ==
  IF r.mode = "read" THEN {}
  ELSE {u \in Tx \ {r.tx} : r.keys \cap exclusive[u] # {}}

\* An exclusive lock is released after the write, and not at the end.
Readers(r) ==
  {u \in Tx \ {r.tx} : r.mode = "write" /\ r.keys \cap shared[u] # {}}

\* Locks are granted before the writes of their last holder are installed.
ReadBeforeInstall(keys) == Seen(log, keys)

=============================================================================
