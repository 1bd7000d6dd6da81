--------------------------- MODULE MessageBroker ---------------------------
(***************************************************************************)
(* A queue between producers and consumers, as in Amazon SQS.  Each        *)
(* delivery has a new receipt, and hides the message from other consumers  *)
(* for the visibility timeout.  The consumer does the work and             *)
(* acknowledges with its receipt, which deletes the message.  If the       *)
(* timeout expires first, the message is delivered again, and the old      *)
(* receipt becomes invalid.  After MaxReceive attempts the message goes to *)
(* the dead-letter queue, from which an operator can redrive it.  The      *)
(* messages of one message group are delivered one at a time, in order.    *)
(*                                                                         *)
(* Consumers have no names here, only receipts.  A slow consumer takes its *)
(* step late.  One that crashed, or never got the message, takes none.     *)
(*                                                                         *)
(* Not modelled: time (a timeout can expire at any moment, so extending it *)
(* changes nothing); tenants (FairBroker.tla); topics (ConsumerGroup.tla); *)
(* and crashes of the broker, whose steps are durable.                     *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
    Request,      \* of producers; a retry is the same request
    Group,
    MaxReceive,   \* attempts before a message becomes a dead letter
    MaxReceipt    \* a bound: no redrive of a message with so many receipts

VARIABLES
    messages,     \* all messages that were ever stored, in their order
    processed     \* finished work: <<message, receipt>>

vars == <<messages, processed>>

Message ==
    [request  : Request,
     group    : Group,
     place    : {"waiting", "taken", "dead", "done", "discarded"},
     receives : Nat,    \* attempts since it was sent or redriven
     receipt  : Nat]    \* the newest receipt; 0: none

Number == DOMAIN messages

TypeOK ==
    /\ messages \in Seq(Message)
    /\ \A work \in processed :
        work[1] \in Number /\ work[2] \in 1..messages[work[1]].receipt

Init ==
    /\ messages = <<>>
    /\ processed = {}

----------------------------------------------------------------------------
(***************************************************************************)
(* Producers and consumers.                                                *)
(***************************************************************************)
\* A producer repeats its request until it is confirmed.
Send(request, group) ==
    /\ \A m \in Number : messages[m].request # request
    /\ messages' = Append(messages,
        [request  |-> request,
         group    |-> group,
         place    |-> "waiting",
         receives |-> 0,
         receipt  |-> 0])
    /\ UNCHANGED processed

\* Another message of the group comes first, or is being worked on.
IsBlocked(m) ==
    \E other \in Number \ {m} :
        /\ messages[other].group = messages[m].group
        /\ \/ messages[other].place = "taken"
           \/ messages[other].place = "waiting" /\ other < m

Receive(m) ==
    /\ messages[m].place = "waiting"
    /\ ~IsBlocked(m)
    /\ messages' = [messages EXCEPT
        ![m].place = "taken",
        ![m].receives = @ + 1,
        ![m].receipt = @ + 1]
    /\ UNCHANGED processed

\* A consumer does the work.  It may be late: by then another consumer can have
\* the message.
Handle(m, receipt) ==
    /\ receipt \in 1..messages[m].receipt
    /\ processed' = processed \cup {<<m, receipt>>}
    /\ UNCHANGED messages

\* Only the newest receipt counts.  It still does after the timeout, until the
\* message is received again.
Acknowledge(m, receipt) ==
    /\ messages[m].place \notin {"done", "discarded"}
    /\ receipt = messages[m].receipt
    /\ <<m, receipt>> \in processed
    /\ messages' = [messages EXCEPT ![m].place = "done"]
    /\ UNCHANGED processed

----------------------------------------------------------------------------
(***************************************************************************)
(* Messages that were received and not acknowledged.                       *)
(***************************************************************************)
\* Back to the queue, or to the dead letters after the last attempt.
AfterFailure(m) ==
    IF messages[m].receives < MaxReceive THEN "waiting" ELSE "dead"

\* A negative acknowledgement (nack).  The work may be done nevertheless: the
\* nack is delayed, and the consumer restarts and processes a duplicate.
GiveBack(m, receipt) ==
    /\ messages[m].place = "taken"
    /\ receipt = messages[m].receipt
    /\ messages' = [messages EXCEPT ![m].place = AfterFailure(m)]
    /\ UNCHANGED processed

\* The visibility timeout expires: the consumer is slow, or has crashed.
Expire(m) ==
    /\ messages[m].place = "taken"
    /\ messages' = [messages EXCEPT ![m].place = AfterFailure(m)]
    /\ UNCHANGED processed

\* An operator deletes a dead letter.  For AtLeastOnce it stays dead.
Discard(m) ==
    /\ messages[m].place = "dead"
    /\ messages' = [messages EXCEPT ![m].place = "discarded"]
    /\ UNCHANGED processed

\* An operator redrives a dead letter.  It keeps its place in its group.
Redrive(m) ==
    /\ messages[m].place = "dead"
    /\ messages[m].receipt < MaxReceipt
    /\ messages' = [messages EXCEPT ![m].place = "waiting", ![m].receives = 0]
    /\ UNCHANGED processed

----------------------------------------------------------------------------
Next ==
    \/ \E request \in Request, group \in Group : Send(request, group)
    \/ \E m \in Number :
        \/ Receive(m)
        \/ \E receipt \in 1..messages[m].receipt :
            \/ Handle(m, receipt)
            \/ Acknowledge(m, receipt)
            \/ GiveBack(m, receipt)
        \/ Expire(m)
        \/ Redrive(m) \/ Discard(m)

Spec == Init /\ [][Next]_vars

\* Consumers poll, and timeouts expire.  No consumer has to finish its work.
Fairness ==
    /\ WF_vars(\E m \in Number : Receive(m))
    /\ WF_vars(\E m \in Number : Expire(m))

FairSpec == Spec /\ Fairness

----------------------------------------------------------------------------
\* A request is one message, and a message is in one place.
OneStateInv ==
    \A m, other \in Number :
        messages[m].request = messages[other].request => m = other

\* No message is acknowledged before its work is done.
NoLossInv ==
    \A m \in Number :
        messages[m].place = "done" => \E work \in processed : work[1] = m

\* The consumer that acknowledges is the last one that received the message.
NoAckUnderOtherInv ==
    \A m \in Number :
        messages[m].place = "done" => <<m, messages[m].receipt>> \in processed

\* Work on a message begins only when each earlier message of its group is done
\* or has had all its attempts.
OrderPerGroupInv ==
    \A work \in processed : \A other \in 1..(work[1] - 1) :
        messages[other].group = messages[work[1]].group =>
            \/ messages[other].place = "done"
            \/ messages[other].receipt >= MaxReceive

\* A message that no consumer can process (poison) has MaxReceive attempts.
PoisonBoundedInv ==
    \A m \in Number : messages[m].receives <= MaxReceive

\* A redriven dead letter is the old message, not a copy.
RedriveKeepsIdentityProp ==
    [][\A m \in Number :
        messages[m].place = "dead" /\ messages'[m].place # "dead"
            => Len(messages') = Len(messages)]_vars

\* Every message ends as done or as a dead letter, even if no consumer ever
\* finishes any work.
SettlesProp ==
    \A request \in Request :
        (\E m \in Number : messages[m].request = request)
            ~> (\E m \in Number :
                    /\ messages[m].request = request
                    /\ messages[m].place \in {"done", "dead", "discarded"})

In(place) ==
    {messages[m].request : m \in {n \in Number : messages[n].place = place}}

AtLeastOnce == INSTANCE AtLeastOnce WITH
    open <- In("waiting") \cup In("taken"),
    dead <- In("dead") \cup In("discarded"),
    done <- In("done"),
    processed <- {messages[work[1]].request : work \in processed}

RefinesAtLeastOnce == AtLeastOnce!Spec

----------------------------------------------------------------------------
\* Expected to fail: a message can be processed twice, ...
DebugOnce ==
    \A work, other \in processed : work[1] = other[1] => work = other

\* ... and a dead letter may have been processed.
DebugDeadUndone ==
    \A work \in processed : messages[work[1]].place # "dead"

============================================================================
