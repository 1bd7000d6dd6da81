-------------------------- MODULE MCLockingHistory --------------------------
(***************************************************************************)
(* Bounds for the models of what transactions read, and the bugs that      *)
(* MCLockingHistoryBroken*.cfg put in place of a definition.               *)
(***************************************************************************)
EXTENDS LockingHistory, TLC

Everything == {{k} : k \in Key} \cup {Key}
Symmetry == Permutations(Tx) \cup Permutations(Key)

----------------------------------------------------------------------------
\* Read locks are released after the read.
Nothing(keys) == {}

\* A read locks the keys that it finds, and no gaps.
Found(keys) == {k \in keys : WriterIn(log, k) # None}

\* A read asks for no lock.
HoldersForWriters(r) ==
  IF r.mode = "read" THEN {}
  ELSE {u \in Tx \ {r.tx} : r.keys \cap exclusive[u] # {}}

\* A lock to write is released after the write, and not at the end.
Readers(r) ==
  {u \in Tx \ {r.tx} : r.mode = "write" /\ r.keys \cap shared[u] # {}}

\* Locks are handed over before the writes are there to be read.
ReadBefore(keys) == Seen(log, keys)

=============================================================================
