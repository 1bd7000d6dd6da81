/**
 * The guarantee of each bundled protocol in one line, for the manual and the study site. A line may
 * claim only what the protocol's model checks: its invariants, properties, object or condition.
 */
export const guarantees: ReadonlyMap<string, string> = new Map(
  Object.entries({
    tcp: 'The receiver reads the bytes that the sender wrote, in order and exactly once.',
    'congestion-control':
      'A sender stays within its congestion window, and flows that back off together converge to equal windows.',
    'datagram-transport':
      'Each stream is read in order, a gap in one never blocks another, and data goes only to validated addresses.',
    tls: 'The client authenticates the server, and session keys stay secret even if long-term keys leak later.',
    'dns-resolution':
      'An answer was published by its zone, and is stale by at most its TTL (or a query timeout, if longer) and the lag of a secondary, or a fixed bound in an outage.',
    http: 'A request changes a resource at most once, and conditional requests prevent lost updates.',
    'schema-evolution':
      'Queries stay correct while servers run adjacent schema versions, and an unfinished change can be rolled back.',
    'idempotency-keys':
      'A retried request takes effect at most once, and gets the same response until its key expires.',
    'link-abstractions':
      'Over a fair-loss network, each message is delivered exactly once unless its sender crashes, and none can be forged.',
    'failure-detector':
      'Every crashed node is eventually detected. Once the network is timely, no live node stays suspected.',
    'clock-sync':
      'The interval that a clock returns contains the true time, despite drift, asymmetric delay and a minority of wrong servers.',
    'logical-clocks':
      'Timestamps respect happened-before, and a lock built on them is granted in timestamp order.',
    raft: 'All servers apply the same commands in the same order, and the key-value store is linearizable.',
    'raft-reconfig':
      'Servers join and leave a running Raft cluster, no committed entry is lost, and the store and its membership are linearizable.',
    'leader-lease':
      'Once storage has seen a fencing token, no earlier leader can write, regardless of clocks and pauses.',
    paxos: 'At most one value is chosen, and the compare-and-set registers are linearizable.',
    'multi-paxos':
      'At most one command is chosen for each slot of the log, and the store is linearizable.',
    'read-consistency':
      'Every read sees a prefix of the Raft log, as fresh as its consistency level requires.',
    'chain-replication':
      'With an accurate failure detector, strong reads and writes are linearizable, and every up-to-date server has all acknowledged writes.',
    broadcast:
      'If any node delivers a message, all correct nodes deliver it, once and in causal order.',
    crdts: 'Replicas that have seen the same updates show the same values.',
    'dynamo-store':
      'Strong quorum operations are linearizable, concurrent weak writes survive as siblings, and replicas converge.',
    'calm-cart':
      'Without coordination, a sealed checkout returns the result of all updates, in every order of delivery.',
    'cops-causal':
      'A write is visible only with its causal past, get-transactions read a consistent cut, and data centres converge.',
    'write-ahead-log':
      'Transactions are atomic, and acknowledged commits survive crashes and torn writes.',
    'snapshot-isolation':
      'Transactions read one snapshot and lose no updates. In the SSI and OCC modes they are serializable.',
    newsql:
      'Transactions across replicated shards are strictly serializable, as long as the clocks keep their error bound.',
    'two-phase-locking': 'Transactions are strictly serializable.',
    'paxos-commit':
      'Atomic commit that does not block while a leader and a majority of acceptors are up.',
    'two-phase-commit': 'No participant commits while another one aborts.',
    'outbox-inbox':
      'Each committed change is applied downstream exactly once, in order per aggregate.',
    saga: 'Either all steps complete, or every completed step is compensated.',
    'http-cache':
      'A cache serves nothing staler than the origin allows, and no private response to another user.',
    cdn: 'After a purge has succeeded, no edge serves an older page, and overlay routes never loop.',
    'range-partitioning':
      'Every key is linearizable, and scans return each key once, while ranges split, merge and move.',
    'blob-store':
      'Blobs are linearizable. An acknowledged blob survives seals, bit rot and a garbage collector that races with its commit.',
    'consistent-hashing':
      'Only the keys of a joining or leaving node move, and the store stays linearizable meanwhile.',
    'dns-load-balancing':
      'A name never goes back to an older plan or to an empty record set, however long an enactor is delayed.',
    'l4-load-balancer':
      'A tracked connection keeps its backend when either the routes or the other backends change, and a SYN flood evicts no established connection.',
    'load-balancer':
      'A request that is unsafe to retry runs at most once, and no request reaches a removed backend.',
    'primary-backup':
      'With synchronous or semi-synchronous replication, acknowledged writes survive a failover.',
    'config-distribution':
      'A proxy serves a whole, valid, published version, never goes back, and keeps serving while the control plane is down.',
    'reconciliation-loop':
      'Pods converge to the desired state, and no controller duplicates a pod or deletes a desired one, however stale its cache is.',
    'live-migration':
      'Each key stays linearizable during the migration, which is reversible until its last step.',
    'local-cache':
      'A cached value is stale for less than its TTL, and a process reads its own writes.',
    'lease-cache': 'A read that starts after a write has returned never sees an older value.',
    'api-gateway':
      'A revoked opaque token is refused at once and a signed one within a bound, and a partial or mixed response says so.',
    'message-broker':
      'Every confirmed message is processed at least once or dead-lettered, in order per message group or partition.',
    'fault-isolation':
      'A poison tenant takes down only its own shuffle shards, present or former, a failed cell only its own tenants, and a migrating tenant stays linearizable.',
    'retry-budget':
      'Retries and hedges add only a bounded share of load, and on a timely network no server works on a request past its deadline.',
    'circuit-breaker':
      'An open circuit rejects calls, a half-open one limits its probes, and healthy shards are unaffected.',
    'overload-control':
      'Queue length and queueing time are bounded, and the lowest priority is shed first.',
    'rate-limiter':
      'In any interval, all limiters together admit at most the rate plus a fixed burst, a share for each restart, and a fallback quota while the store is unreachable.',
    'merge-queue':
      'Every commit of main has passed the tests, and an approved change lands at most once, in order.',
    'progressive-rollout':
      'A version that fails while one wave bakes reaches no later wave, and is rolled back if its hosts answer.',
    'trace-sampling':
      'A trace is kept or dropped as a whole, in bounded memory. One that lost spans to a fault or a full table is marked incomplete.',
    'slo-alerting':
      'Every acknowledged sample is counted exactly once, and alerts fire within a set share of the error budget.',
  }),
);
