----------------------------- MODULE MergeQueue -----------------------------
(***************************************************************************)
(* A merge queue with batches, speculation and bisection, as in bors, Zuul *)
(* and SubmitQueue (Ananthanarayanan et al., EuroSys 2019).                *)
(*                                                                         *)
(* A change is a revision of a pull request.  A batch is a sequence of     *)
(* changes, and lands as one commit.  A history is a sequence of commits,  *)
(* and stands for the tree that they produce.                              *)
(*                                                                         *)
(* Messages are not modelled.  A result counts only while its build is     *)
(* current, and a push succeeds only while main has not moved, so a late   *)
(* or repeated message is a stuttering step.  So is the crash of a runner, *)
(* which has no state, or of the repository, whose state is all durable.   *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS
    Pull,           \* the pull requests, numbered from 1
    Patch,          \* what a revision may contain
    DirectPatch,    \* what a direct push may contain
    Green(_),       \* whether a history merges cleanly and passes the tests
    BatchMax,       \* the most changes in a batch
    Depth,          \* how many batches are built at once
    PassesMin,      \* a build is rerun until it has passed so often,
    FailuresMin,    \* or has failed so often
    FalsePasses,    \* flaky tests: how often a red tree may pass in a build,
    FalseFailures,  \* and how often a green tree may fail
    MaxSerial, MaxDirect, MaxCrash      \* bounds

ASSUME BatchMax >= 1 /\ Depth >= 1 /\ PassesMin >= 1 /\ FailuresMin >= 1

VARIABLES
    main,           \* the repository's main branch, a history
    known,          \* how many of its commits the queue has seen
    pulls,          \* the current and the approved revision of each pull
    serial,         \* the number of commands; it numbers revisions and tickets
    queue,          \* the batches, oldest first
    landing,        \* whether the first batch may have been pushed
    builds,         \* the results for the first batches; lost in a crash
    up,             \* whether the queue service runs
    crashes         \* how often it has crashed

vars == <<main, known, pulls, serial, queue, landing, builds, up, crashes>>

Range(s) == {s[i] : i \in DOMAIN s}
Min(a, b) == IF a < b THEN a ELSE b
ChangesIn(history) == UNION {Range(commit) : commit \in Range(history)}
PullsIn(batch) == {c.pull : c \in Range(batch)} \ {0}
Closed == [revision |-> 0, patch |-> "none", approved |-> 0]

TypeOK ==
    /\ known \in 0..Len(main) /\ landing \in BOOLEAN /\ up \in BOOLEAN
    /\ \A p \in Pull : pulls[p].approved <= pulls[p].revision
    /\ \A batch \in Range(queue) : Len(batch) \in 1..BatchMax
    /\ \A c \in ChangesIn(queue) : c.pull \in Pull /\ c.patch \in Patch
    /\ Len(builds) = IF up THEN Min(Depth, Len(queue)) ELSE 0
    /\ landing => queue # <<>>

Init ==
    /\ main = <<>> /\ known = 0
    /\ pulls = [p \in Pull |-> Closed] /\ serial = 0
    /\ queue = <<>> /\ landing = FALSE /\ builds = <<>>
    /\ up = TRUE /\ crashes = 0

(***************************************************************************)
(* Speculation                                                             *)
(***************************************************************************)
\* Batch i is built as if all batches before it had landed.
Candidate(base, q, i) == base \o SubSeq(q, 1, i)

SameTree(h, g) == h = g

\* The builds for the batches q on n commits of main.  One whose tree has
\* changed starts again.
Speculated(n, q) ==
    [i \in 1..Min(Depth, Len(q)) |->
        LET h == Candidate(SubSeq(main, 1, n), q, i)
            old == {b \in Range(builds) : SameTree(b.history, h)}
        IN IF old = {} THEN [history |-> h, passes |-> 0, failures |-> 0]
           ELSE [(CHOOSE b \in old : TRUE) EXCEPT !.history = h]]

Requeue(q) == queue' = q /\ builds' = Speculated(known, q)

Without(ps) ==
    LET Stays(c) == c.pull \notin ps
        IsBatch(batch) == batch # <<>>
    IN SelectSeq([i \in DOMAIN queue |-> SelectSeq(queue[i], Stays)], IsBatch)

(***************************************************************************)
(* Developers                                                              *)
(***************************************************************************)
IsOpen(p) == pulls[p].revision # 0
IsApproved(p) == IsOpen(p) /\ pulls[p].approved = pulls[p].revision
IsQueued(p) == \E c \in ChangesIn(queue) : c.pull = p
IsLocked(p) == landing /\ p \in PullsIn(Head(queue))

\* A model may restrict the commands to a script.
Offered(name, p) == serial < MaxSerial

Command(name, p) ==
    /\ up /\ Offered(name, p) /\ ~IsLocked(p)
    /\ serial' = serial + 1
    /\ UNCHANGED <<main, known, landing, up, crashes>>

Submit(p, patch) ==
    /\ Command(patch, p)
    /\ pulls' = [pulls EXCEPT ![p].revision = serial + 1, ![p].patch = patch]
    /\ Requeue(Without({p}))

Approve(p) ==
    /\ IsOpen(p) /\ ~IsApproved(p) /\ Command("approve", p)
    /\ pulls' = [pulls EXCEPT ![p].approved = pulls[p].revision]
    /\ UNCHANGED <<queue, builds>>

Revoke(p) ==
    /\ IsApproved(p) /\ Command("revoke", p)
    /\ pulls' = [pulls EXCEPT ![p].approved = 0]
    /\ Requeue(Without({p}))

\* A change joins the last batch if that is not being built yet.
Enqueue(p) ==
    /\ IsApproved(p) /\ ~IsQueued(p) /\ Command("enqueue", p)
    /\ LET c == [pull |-> p, revision |-> pulls[p].revision,
                 ticket |-> serial + 1, patch |-> pulls[p].patch]
           n == Len(queue)
       IN Requeue(IF n > Depth /\ Len(queue[n]) < BatchMax
                  THEN [queue EXCEPT ![n] = Append(@, c)]
                  ELSE Append(queue, <<c>>))
    /\ UNCHANGED pulls

Cancel(p) ==
    /\ IsQueued(p) /\ Command("cancel", p)
    /\ Requeue(Without({p}))
    /\ UNCHANGED pulls

Close(p) ==
    /\ IsOpen(p) /\ Command("close", p)
    /\ pulls' = [pulls EXCEPT ![p] = Closed]
    /\ Requeue(Without({p}))

(***************************************************************************)
(* The queue                                                               *)
(***************************************************************************)
Passed(b) == b.passes >= PassesMin
Failed(b) == b.failures >= FailuresMin
NextRun(i) == builds[i].passes + builds[i].failures + 1

\* The result of one run arrives.  A flaky test makes it wrong.  A tree
\* whose tests hang is not green, and its timeout is the result.
Report(i, run, passed) ==
    /\ i \in DOMAIN builds /\ run = NextRun(i)
    /\ ~Passed(builds[i]) /\ ~Failed(builds[i])
    /\ IF passed = Green(builds[i].history) THEN TRUE
       ELSE IF passed THEN builds[i].passes < FalsePasses
       ELSE builds[i].failures < FalseFailures
    /\ builds' = IF passed THEN [builds EXCEPT ![i].passes = @ + 1]
                 ELSE [builds EXCEPT ![i].failures = @ + 1]
    /\ UNCHANGED <<main, known, pulls, serial, queue, landing, up, crashes>>

Undecided == builds # <<>> /\ ~landing

Land ==
    /\ Undecided /\ Passed(builds[1])
    /\ landing' = TRUE
    /\ UNCHANGED <<main, known, pulls, serial, queue, builds, up, crashes>>

\* Any cut is safe.  Halves find the culprit in the fewest builds.
Bisect ==
    /\ Undecided /\ Failed(builds[1]) /\ Len(Head(queue)) > 1
    /\ LET b == Head(queue)
       IN \E cut \in 1..(Len(b) - 1) :
            Requeue(<<SubSeq(b, 1, cut), SubSeq(b, cut + 1, Len(b))>>
                      \o Tail(queue))
    /\ UNCHANGED <<main, known, pulls, serial, landing, up, crashes>>

Eject ==
    /\ Undecided /\ Failed(builds[1]) /\ Len(Head(queue)) = 1
    /\ Requeue(Tail(queue))
    /\ UNCHANGED <<main, known, pulls, serial, landing, up, crashes>>

Merged(commit) == PullsIn(commit)

\* The queue sees the next commit of main, and dequeues what is in it.  If
\* the commit is a direct push, this rebases all batches.
FetchCommit ==
    /\ up /\ known < Len(main)
    /\ known' = known + 1 /\ landing' = FALSE
    /\ LET ps == Merged(main[known + 1])
       IN /\ pulls' = [p \in Pull |-> IF p \in ps THEN Closed ELSE pulls[p]]
          /\ queue' = Without(ps)
          /\ builds' = Speculated(known + 1, Without(ps))
    /\ UNCHANGED <<main, serial, up, crashes>>

(***************************************************************************)
(* The repository, and faults                                              *)
(***************************************************************************)
IsFastForward == known = Len(main)
CommitsOf(batch) == <<batch>>

Push ==
    /\ landing /\ IsFastForward
    /\ main' = main \o CommitsOf(Head(queue))
    /\ UNCHANGED <<known, pulls, serial, queue, landing, builds, up, crashes>>

DirectPush(patch) ==
    /\ Cardinality({i \in DOMAIN main : PullsIn(main[i]) = {}}) < MaxDirect
    /\ main' = Append(main, <<[pull |-> 0, revision |-> 0, ticket |-> 0,
                               patch |-> patch]>>)
    /\ Green(main')
    /\ UNCHANGED <<known, pulls, serial, queue, landing, builds, up, crashes>>

Crash ==
    /\ up /\ crashes < MaxCrash
    /\ up' = FALSE /\ crashes' = crashes + 1 /\ builds' = <<>>
    /\ UNCHANGED <<main, known, pulls, serial, queue, landing>>

Restart ==
    /\ ~up
    /\ up' = TRUE /\ builds' = Speculated(known, queue)
    /\ UNCHANGED <<main, known, pulls, serial, queue, landing, crashes>>

Reports ==
    \E i \in DOMAIN builds, passed \in BOOLEAN : Report(i, NextRun(i), passed)

Next ==
    \/ \E p \in Pull :
          \/ \E patch \in Patch : Submit(p, patch)
          \/ Approve(p) \/ Revoke(p) \/ Enqueue(p) \/ Cancel(p) \/ Close(p)
    \/ Reports \/ Land \/ Bisect \/ Eject \/ Push \/ FetchCommit
    \/ \E patch \in DirectPatch : DirectPush(patch)
    \/ Crash \/ Restart

Spec == Init /\ [][Next]_vars

Fairness ==
    /\ WF_vars(Reports) /\ WF_vars(Land \/ Bisect \/ Eject) /\ WF_vars(Push)
    /\ WF_vars(landing /\ FetchCommit) /\ WF_vars(Restart)

FairSpec == Spec /\ Fairness

(***************************************************************************)
(* Properties                                                              *)
(***************************************************************************)
\* Every commit of main passes the tests.
MainAlwaysGreenInv == \A n \in DOMAIN main : Green(SubSeq(main, 1, n))

\* A batch is pushed only if it has passed on exactly the main that it extends.
SpeculationLandsOnItsBaseProp ==
    [][landing' /\ ~landing =>
          /\ builds[1].passes >= PassesMin
          /\ builds[1].history = Append(SubSeq(main, 1, known), Head(queue))
      ]_vars

\* At the moment when a change lands, its revision is the approved one.
LandOnlyApprovedProp ==
    [][\A n \in DOMAIN main' \ DOMAIN main : \A c \in Range(main'[n]) :
          c.pull # 0 => pulls[c.pull].approved = c.revision]_vars

\* Changes land in the order in which they were enqueued, and none twice.
InOrderOnceInv ==
    \A m \in DOMAIN main : \A n \in m..Len(main) :
        \A i \in DOMAIN main[m], j \in DOMAIN main[n] :
            (m < n \/ i < j) /\ main[n][j].pull # 0
                => main[m][i].ticket < main[n][j].ticket

\* A change leaves the queue only by landing, by a command, or because it
\* fails alone on main.  A flaky test must fail FailuresMin times for that.
NoLostChangeProp ==
    [][serial' = serial =>
          \A c \in ChangesIn(queue) \ ChangesIn(queue') :
              \/ c \in ChangesIn(main)
              \/ ~Green(Append(SubSeq(main, 1, known), <<c>>))
              \/ FalseFailures >= FailuresMin /\ Head(queue) = <<c>>]_vars

\* Every change eventually leaves the queue.
QueueDrainsProp == \A p \in Pull : IsQueued(p) ~> ~IsQueued(p)

GreenMain == INSTANCE GreenMain
RefinesGreenMain == GreenMain!Spec

=============================================================================
