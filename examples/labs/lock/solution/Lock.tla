---- MODULE Lock ----
\* The lock service. Each action is its part in a client's step.
EXTENDS Naturals, Sequences
CONSTANTS Client, None

VARIABLES
  owner,  \* the client that has the lock, or None
  queue   \* a sequence of clients, for stage 2

service == <<owner, queue>>  \* If you add a variable, list it here.

Init == owner = None /\ queue = <<>>

\* Client c asks for the lock, and begins to wait.
Request(c) ==
  /\ queue' = Append(queue, c)
  /\ UNCHANGED owner

\* The waiting client c gets the lock.
Grant(c) ==
  /\ owner = None
  /\ Head(queue) = c
  /\ owner' = c
  /\ queue' = Tail(queue)

\* Client c gives the lock back.
Release(c) ==
  /\ owner' = IF owner = c THEN None ELSE owner
  /\ UNCHANGED queue

\* From stage 3: the holder c has been silent for too long.
Expire(c) ==
  /\ owner' = None
  /\ UNCHANGED queue
====
