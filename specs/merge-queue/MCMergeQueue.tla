---------------------------- MODULE MCMergeQueue ----------------------------
(***************************************************************************)
(* An example project, scripts of commands, and the bugs that the Broken   *)
(* configurations plant.                                                   *)
(***************************************************************************)
EXTENDS MergeQueue

\* "rename" renames a function, and "caller" adds a call by the old name,
\* which "uncall" deletes.  "rewrite" edits the same file as "rename".
\* "broken" needs a name that "fix" defines.  "docs" is always harmless.
Patches == {"docs", "rename", "caller", "uncall", "rewrite", "broken", "fix"}

RECURSIVE Flat(_)
Flat(h) == IF h = <<>> THEN <<>> ELSE Head(h) \o Flat(Tail(h))

ExampleGreen(h) ==
    LET s == Flat(h)
        At(patch) == {i \in DOMAIN s : s[i].patch = patch}
    IN IF At("broken") # {} /\ At("fix") = {} THEN FALSE
       ELSE At("rename") # {} =>
               /\ At("rewrite") = {}
               /\ \A i \in At("caller") : \E j \in At("uncall") : j > i

-----------------------------------------------------------------------------
\* Pull request p gets patch s[p].  All are submitted and approved, and then
\* enqueued in order.  Any command in `last` may follow.
Scripted(s, last, name, p) ==
    LET n == Len(s)
    IN IF serial < n THEN p = serial + 1 /\ name = s[p]
       ELSE IF serial < 2 * n THEN p = serial - n + 1 /\ name = "approve"
       ELSE IF serial < 3 * n THEN p = serial - 2 * n + 1 /\ name = "enqueue"
       ELSE serial < MaxSerial /\ name \in last

Conflict(name, p) == Scripted(<<"rename", "caller">>, {"cancel"}, name, p)
Caller(name, p) == Scripted(<<"caller">>, {}, name, p)
Batch(name, p) == Scripted(<<"docs", "rename", "caller">>, {}, name, p)
Repaired(name, p) == Scripted(<<"docs", "broken", "fix">>, {}, name, p)
Deep(name, p) == Scripted(<<"docs", "rename", "caller", "docs">>, {}, name, p)

\* Random histories are short, so most begin with a backlog in full batches.
Backlogs == {<<>>, <<"docs", "rename", "caller", "uncall">>,
             <<"broken", "fix", "caller", "rewrite">>,
             <<"rename", "rewrite", "docs", "broken">>,
             <<"caller", "docs", "fix", "uncall">>}

BacklogInit ==
    \E s \in Backlogs :
        /\ main = <<>> /\ known = 0 /\ serial = Len(s)
        /\ pulls = [p \in Pull |->
              IF p > Len(s) THEN Closed
              ELSE [revision |-> p, patch |-> s[p], approved |-> p]]
        /\ LET all == [p \in DOMAIN s |-> [pull |-> p, revision |-> p,
                                           ticket |-> p, patch |-> s[p]]]
           IN queue = [i \in 1..((Len(s) + BatchMax - 1) \div BatchMax) |->
                 SubSeq(all, (i - 1) * BatchMax + 1, Min(i * BatchMax, Len(s)))]
        /\ builds = [i \in 1..Min(Depth, Len(queue)) |->
              [history |-> SubSeq(queue, 1, i), passes |-> 0, failures |-> 0]]
        /\ landing = FALSE /\ up = TRUE /\ crashes = 0

Has(history, patch) == \E c \in ChangesIn(history) : c.patch = patch

\* A change that breaks nothing lands, in spite of flaky tests.
GoodPullLandsProp ==
    \A p \in Pull :
        IsQueued(p) /\ pulls[p].patch = "docs"
            ~> \E c \in ChangesIn(main) : c.pull = p

\* The second change of a semantic conflict is ejected.
BadPullEjectedProp ==
    Has(queue, "caller") ~> ~Has(queue, "caller") /\ ~Has(main, "caller")

\* Reachable: a batch has passed before the one below it.
DebugSpeculation == ~(Len(builds) = 2 /\ Passed(builds[2]) /\ NextRun(1) = 1)

\* Reachable: the queue is down, and has not dequeued what it has pushed.
DebugCrashAfterPush == up \/ ChangesIn(queue) \cap ChangesIn(main) = {}

-----------------------------------------------------------------------------
\* A batch is tested on the main from which it was branched.
OnItsBranch(base, q, i) == <<q[i]>>

\* Results are kept for a batch, whatever is below it.
SameBatch(h, g) == h[Len(h)] = g[Len(g)]

\* A batch is rebased and pushed without a new build if main has moved.
NotYetPushed == Head(queue) \notin Range(main)

\* A batch lands as one commit for each change.
OneCommitEach(batch) == [i \in DOMAIN batch |-> <<batch[i]>>]

\* An approval of any revision counts.
EverApproved(p) == pulls[p].approved # 0

\* A build is rerun until it passes.
Never(b) == FALSE
PassedOnce(b) == b.passes >= 1
FewRuns == \A i \in DOMAIN builds : NextRun(i) <= 4

\* Only the service's memory says that a commit is its own.
ForgottenInCrash(commit) == IF crashes = 0 THEN PullsIn(commit) ELSE {}

=============================================================================
