/**
 * The pages on the ideas that many lessons assume. Each borrows one live figure from a protocol's
 * lesson.
 */

export interface Idea {
  /** Its page, without the extension. */
  readonly name: string;
  readonly title: string;
  /** What the page answers, for the front page. */
  readonly question: string;
  /** The first match in a lesson links to the page. */
  readonly term: RegExp;
  /** `name` is the figure's scenario or bug, and `note` the paragraph below it. */
  readonly figure: { readonly protocol: string; readonly name: string; readonly note: string };
  /** Markdown, with links as from the folder `specs`. The figure follows its first paragraph. */
  readonly text: string;
}

const faults: Idea = {
  name: 'faults',
  title: 'Faults',
  question: 'What does a missing reply mean?',
  term: /\b(?:network partitions?|(?:message|packet) loss|crash(?:es)?)\b/i,
  figure: {
    protocol: 'link-abstractions',
    name: 'a message and an acknowledgement are lost',
    note: 'Alice times out twice. The first time Bob does not have her message, and the second time he does. She sees no difference, so she sends it again both times, and Bob must recognise the copy.',
  },
  text: `
A node learns about other nodes only from messages. When no reply comes, it cannot tell whether the request was lost, the peer has crashed, or the reply is lost or late.

## The fault model

A protocol's guarantee holds for a stated set of faults, its **fault model**. These are the usual ones.

| fault | what happens | the usual defence |
|---|---|---|
| loss | A message never arrives. | [Acknowledge it, and retransmit](link-abstractions). |
| duplication | A message arrives twice. | Make its handler idempotent. |
| reordering | An old message arrives after a newer one. | [Number the messages](tcp). |
| partition | Some nodes cannot reach others, and all keep running. | Let only a quorum decide. |
| crash | A node loses its memory, and may restart from its disk. | [Write to disk before replying](write-ahead-log). |
| pause | A node stalls, and continues as if no time had passed. | [Reject its late writes](leader-lease). |

A node that lies has a **Byzantine fault**. The replication protocols on this site assume that no node does.

## A timeout is a guess

A call has three outcomes: success, failure and **unknown**. After a timeout the operation may have happened, and may still happen later.
A short timeout suspects healthy nodes, and a long one delays recovery. A [failure detector](failure-detector) makes that trade explicit.

## What no protocol can do

In the **two generals** problem, two nodes must both act or both hold back, over a link that may lose any message. No number of acknowledgements makes that certain, because the sender of the last one never knows whether it arrived.

The **FLP** result (Fischer, Lynch and Paterson) says that no deterministic consensus protocol always terminates, if messages may take any time and one node may crash. [Paxos](paxos) and [Raft](raft) are always safe, and decide once the network is timely.

## Safety and liveness

A **safety** property says that something bad never happens, such as two leaders in one term. It must hold during the faults.
A **liveness** property says that something good eventually happens, such as an answer to every call. It usually holds only once the faults stop for long enough.
So a good protocol uses timeouts to make progress, and stays safe when they guess wrong.
`,
};

const linearizability: Idea = {
  name: 'linearizability',
  title: 'Linearizability',
  question: 'When do many copies behave like one?',
  term: /\blineariza(?:ble|bility)\b/i,
  figure: {
    protocol: 'dynamo-store',
    name: 'a strong read returns at once, and repairs later',
    note: "This history is not linearizable. Bob has seen Alice's write, so it took effect before his read returned. Carol begins after that, and yet finds nothing. With the correct code Bob's read lasts longer and overlaps Carol's, so hers may come first.",
  },
  text: `
A store is **linearizable** if every operation appears to take effect at one instant between its call and its return. Clients then cannot tell its replicas from a single copy.

## How to check a history

Draw each operation as a bar on a time axis, from its call to its return. Try to mark one point in each bar, so that every read returns the value of the last write marked before it.
The history is linearizable if such points exist.

- A read that begins after a write has returned sees that write, or a later one.
- A read that overlaps a write may return the old value or the new one.
- Once a read has returned the new value, no read that begins later returns the old one, even if the write is still running.
- A write that timed out has a bar without an end. It may take effect at any later time, or never.

## What it costs

A replica cannot answer from its own state, because it may have missed a write. Even a leader may have been replaced without knowing it.
It must first hear from a quorum, as in [Raft](raft), or hold a lease, which assumes a bound on clock drift. A replica that is cut off must stop answering: that is the CAP theorem.

## Other guarantees

| guarantee | what it says | example |
|---|---|---|
| strict serializability | As linearizability, for transactions on several keys. | [NewSQL](newsql) |
| serializability | Transactions appear to run in some order, which need not be that of real time. | A serializable database whose reads may use an old snapshot |
| causal consistency | No client sees a write without those on which it depends. | [COPS](cops-causal) |
| eventual consistency | Replicas agree some time after the writes stop. | [CRDTs](crdts) |
`,
};

const quorums: Idea = {
  name: 'quorums',
  title: 'Quorums',
  question: 'Why are two of three replicas enough?',
  term: /\b(?:quorums?|majority)\b/i,
  figure: {
    protocol: 'dynamo-store',
    name: 'a get meets a confirmed put at one replica',
    note: 'One replica has missed the write, and Bob happens to ask it. But he waits for two answers, and any two replicas include one that has the write.',
  },
  text: `
A **quorum** is a set of replicas that is enough for an operation. If every read quorum overlaps every write quorum, a read meets the last completed write, and neither has to wait for all replicas.

## The arithmetic

With N replicas, a write waits for W of them, and a read for R. If **R + W > N**, the two sets share a replica. A version number tells the reader which answer is the newest.

| N | W | R | overlap | replicas that may be down |
|--:|--:|--:|---|---|
| 3 | 2 | 2 | yes | one |
| 3 | 3 | 1 | yes | two for reads, none for writes |
| 3 | 1 | 1 | no | two, but a read can miss a write |
| 4 | 3 | 3 | yes | one |
| 5 | 3 | 3 | yes | two |

Any two **majorities** overlap, so at most one side of a network partition has one. If each node votes once in a term, at most one candidate wins it.
[Raft](raft) and [Paxos](paxos) are built on that. To survive f failures they need 2f + 1 nodes, so a fourth node adds no tolerance to three.

## Where overlap is not enough

- A write that has reached only one replica can be seen by one read and missed by the next. A linearizable read first [writes its value back](dynamo-store) to a quorum.
- The shared replica must remember. It writes to disk before it replies.
- Majorities of two different sets of nodes need not overlap, so [changing the members](raft-reconfig) needs its own protocol.
`,
};

const cap: Idea = {
  name: 'cap',
  title: 'The CAP theorem',
  question: 'What is lost when the network splits?',
  term: /\b(?:CAP(?: theorem)?|PACELC)\b/,
  figure: {
    protocol: 'dynamo-store',
    name: 'a sloppy quorum acknowledges a write, and Bob does not see it until the hint is handed off',
    note: 'This store has chosen availability, and works as designed. It confirms a write that cannot reach a quorum of its replicas, and the price is that Bob misses it for a while. A consistent store would have made Alice wait.',
  },
  text: `
A replica that is cut off from the others has two choices. It can answer, and risk being out of date, or it can refuse until the network heals. The **CAP theorem** says that no protocol avoids this choice.

## The three letters

- **Consistency:** the store is linearizable.
- **Availability:** every request to a running node eventually gets a result, and not an error.
- **Partition tolerance:** this holds even if the network loses all messages between two groups of nodes.

The proof is short. Split the network, write on one side, and then read on the other. If the store is available, both operations finish.
No message has crossed, so the read cannot return the write, and the store is not consistent.

## The choice

"Pick two of three" misleads, because a designer cannot rule out network partitions. The choice is what an operation does during one.

| choice | during a partition | examples |
|---|---|---|
| consistency | Only a side with a quorum answers. | [Raft](raft), [Paxos](paxos) |
| availability | Every side answers, and they merge their writes later. | [CRDTs](crdts), [COPS](cops-causal) |

One store can offer both, and let [each read choose](read-consistency).

## Without a partition

Consistency also has a price on a healthy network, because an operation waits for other replicas. **PACELC** names both trades: in a partition (P), availability (A) or consistency (C); else (E), latency (L) or consistency (C).
`,
};

const clocks: Idea = {
  name: 'clocks',
  title: 'Clocks',
  question: 'Which of two events came first?',
  term: /\bclock (?:skew|drift)\b|\b(?:wall |monotonic |logical |vector )?clocks\b/i,
  figure: {
    protocol: 'logical-clocks',
    name: 'Alice and Bob ask at the same time, and her name comes first',
    note: 'Neither request could have caused the other, so neither came first. The vector clocks show that without any time of day. Only a message orders events of two machines.',
  },
  text: `
Each machine has its own clock, and no two agree exactly. If timestamps from two machines decide the order of events, a later event can come out as the earlier one.

## Physical clocks

Clocks run at slightly different rates, which is **drift**. The difference between their readings is **skew**. A drift of 50 parts per million adds about four seconds of skew in a day.
[Synchronisation](clock-sync) bounds the skew, but cannot remove it, because a node does not know how a round trip divides into its two directions.

A **wall clock** gives the date, and can jump backwards when it is corrected. A **monotonic clock** never goes back, but its readings mean nothing on another machine. Use it for timeouts and [leases](leader-lease).

## Logical clocks

Often only causality matters. Event a **happened before** event b if a chain of local steps and messages leads from a to b. If no chain leads either way, they are **concurrent**.
[Logical clocks](logical-clocks) count events instead of seconds, and travel with the messages.

| clock | if a has a smaller timestamp than b |
|---|---|
| wall clock | Nothing follows, unless the gap exceeds the skew. |
| Lamport clock | b did not happen before a. They may be concurrent. |
| vector clock | a happened before b. Concurrent events have vectors that cannot be compared. |
| [interval](newsql) that contains the true time | a was earlier in real time, if the intervals do not overlap. |
`,
};

const idempotence: Idea = {
  name: 'idempotence',
  title: 'Idempotence',
  question: 'When is it safe to try again?',
  term: /\bidempoten(?:t|ce)\b/i,
  figure: {
    protocol: 'idempotency-keys',
    name: 'the response is lost, and the retry gets the stored receipt',
    note: 'Alice is charged, but never hears of it. Her retry goes to another server, with the same key. The database finds the key, and returns the first receipt instead of charging again.',
  },
  text: `
An operation is **idempotent** if doing it twice has the same effect as doing it once. A client that gets no answer can then simply try again.

## Exactly once

After a timeout, a client does not know whether its request was executed. If it gives up, the request runs **at most once**. If it retries until it has an answer, the request runs **at least once**.
What is called **exactly once** is the second, with a receiver on which the copies have no further effect.

| operation | idempotent |
|---|---|
| add Bob to a set | yes |
| set the balance to 90 | yes, but a late copy can undo a later write |
| subtract 10 from the balance | no |
| subtract 10, unless payment 4711 is recorded, and record it | yes |

## Making an operation idempotent

1. The client gives the operation a unique [idempotency key](idempotency-keys), and uses it in every retry.
2. The server stores the key and the result in the same transaction as the effect. Otherwise a crash between the two repeats or loses the effect.
3. For a known key, the server returns the stored result.
4. The server keeps the key for as long as it would accept a retry.

The sequence numbers of [TCP](tcp), the client sessions of [Raft](raft) and a consumer's [inbox](outbox-inbox) are the same idea.
A safe retry still adds load, so retries also need [a budget](retry-budget).
`,
};

export const ideas: readonly Idea[] = [faults, linearizability, quorums, cap, clocks, idempotence];
