/** Known bugs of chain replication, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';
import { craqMutants } from './craq-mutants.ts';

const service = 'impl/chain-replication/service.ts';
const membership = 'impl/chain-replication/membership.ts';
const master = 'impl/chain-replication/master.ts';
const server = 'impl/chain-replication/server.ts';
const program = 'impl/chain-replication/server-program.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'the head answers an update before the tail has it',
    source:
      'van Renesse and Schneider 2004, section 2: the reply comes from the tail; asynchronous replication does this',
    harm: 'An acknowledged update is lost when the head fails.',
    code: [
      patch(
        service,
        'commit',
        `if (role !== 'Tail') return undefined;`,
        `if (role !== 'Tail' && !(role === 'Member' && predecessorOf(server) === undefined)) return undefined;`,
      ),
      patch(
        program,
        'isDue',
        `return role === 'Tail' && committed < hist.size;`,
        `return (role === 'Tail' || (role === 'Member' && predecessorOf(server) === undefined)) &&
           committed < hist.size;`,
      ),
    ],
    shownBy: 'the head crashes with an update that it has not passed on, and has not acknowledged',
    spec: brokenSpec('MCChainReplicationBrokenCommitAtHead.cfg', 'AckedDurableInv'),
  },
  {
    name: 'a server that is not the tail answers queries',
    source:
      'van Renesse and Schneider 2004, section 2: the query is processed by the tail; Terrace and Freedman 2009 say what more it takes',
    harm: 'One client reads a new value, and a later read returns the old one.',
    code: [
      patch(
        service,
        'answerQuery',
        `if (server.role !== 'Tail') return undefined;
  if (server.committed !== server.hist.size) return undefined;`,
        'if (!isComplete(server)) return undefined;',
      ),
    ],
    shownBy: 'an older configuration arrives late',
    spec: brokenSpec('MCChainReplicationBrokenAnswerAnywhere.cfg', 'ReadsAtomicProp'),
  },
  {
    name: 'a new tail answers queries before it has processed its backlog',
    source:
      'van Renesse and Schneider 2004, section 3, failure of the tail: what it had processed must stay processed',
    harm: 'A read misses an update that the old tail has acknowledged.',
    code: [
      patch(
        service,
        'answerQuery',
        'if (server.committed !== server.hist.size) return undefined;',
        '',
      ),
    ],
    shownBy: 'the tail crashes, and the new one first processes its backlog',
    spec: brokenSpec('MCChainReplicationBrokenAnswerAtOnce.cfg', 'ReadsAtomicProp'),
  },
  {
    name: 'after the failure of a middle server nothing is sent again',
    source: 'van Renesse and Schneider 2004, section 3, figure 3, without its last message',
    harm: 'Updates that the failed server held never reach the tail, so the copies differ.',
    code: [
      patch(
        membership,
        'receiveAttach',
        'forwarded: received,',
        'forwarded: complete ? server.hist.size : received,',
      ),
    ],
    shownBy: 'the head crashes, and the chain continues without it',
    spec: brokenSpec('MCChainReplicationBrokenNoResend.cfg', 'InFlightInv'),
  },
  {
    name: 'a server forgets an update as soon as it has sent it',
    source:
      'van Renesse and Schneider 2004, section 3: Sent_i holds what the tail may not have processed',
    harm: 'After a failure in the middle of the chain, no server can resend the missing updates.',
    code: [
      patch(
        service,
        'forward',
        'state: { ...server, forwarded: position },',
        'state: { ...server, forwarded: position, ...withCommitted(server, position) },',
      ),
    ],
    shownBy: 'an answer is lost while two others write',
    spec: brokenSpec('MCChainReplicationBrokenForwardAndDrop.cfg', 'CommittedInv'),
  },
  {
    name: 'a new tail takes over before it has all of the history',
    source:
      'van Renesse and Schneider 2004, section 3, extending a chain: the history is forwarded first',
    harm: 'Acknowledged updates are missing from the new tail, and reads return old values.',
    code: [
      patch(membership, 'handOver', 'if (forwarded !== hist.size) return undefined;', ''),
      patch(
        membership,
        'handOver',
        'view.epoch, committed })',
        'view.epoch, committed: forwarded })',
      ),
      patch(program, 'isDue', 'forwarded === hist.size', 'forwarded >= 0'),
    ],
    shownBy: 1,
    spec: brokenSpec('MCChainReplicationBrokenHandOverTooSoon.cfg', 'AckedDurableInv'),
  },
  {
    name: 'the old tail continues answering after the new one has taken over',
    source:
      'van Renesse and Schneider 2004, section 3, extending a chain: the old tail is notified that it is no longer the tail',
    harm: 'A client reads an old value from the old tail after the new tail has acknowledged an update.',
    code: [patch(membership, 'handOver', `{ ...server, role: 'Member' }`, 'server')],
    shownBy: 'a server is retired, though messages get lost',
    spec: brokenSpec('MCChainReplicationBrokenHandOverAndStay.cfg', 'EpochFencedInv'),
  },
  {
    name: 'a removed tail continues answering',
    source: 'Kleppmann, How to do distributed locking, 2016',
    harm: 'A client that still knows the old chain reads a value that has been overwritten.',
    code: [
      patch(
        membership,
        'receiveRetire',
        `emptyServer({ self, master, incarnation, role: 'Retired' })`,
        'server',
      ),
    ],
    shownBy: 'a Retired message of an earlier incarnation arrives late',
    spec: brokenSpec('MCChainReplicationBrokenRetireAndStay.cfg', 'EpochFencedInv'),
  },
  {
    name: 'a server accepts messages of an older epoch',
    source:
      'van Renesse and Schneider 2004 assume reliable failure detection; Oki and Liskov 1988 check view numbers',
    harm: 'A delayed message makes the copies differ, so a failover can lose or change updates.',
    code: [
      patch(
        server,
        'isCurrent',
        'isActive(server) && message.epoch === server.view.epoch',
        'isActive(server)',
      ),
    ],
    shownBy: 'an update of an older chain arrives late',
    spec: brokenSpec('MCChainReplicationBrokenNoEpoch.cfg', 'InFlightInv'),
  },
  {
    name: 'an update that is sent again is processed again',
    source:
      'van Renesse and Schneider 2004, section 2: clients cannot tell a lost request from a lost reply',
    harm: 'One update takes effect twice, and can undo a later one.',
    code: [
      patch(
        service,
        'isNew',
        'return isNewRequest(server.latest, client, number);',
        'return client !== undefined && number > 0;',
      ),
    ],
    shownBy: 1,
    spec: brokenSpec('MCChainReplicationBrokenNoDeduplication.cfg', 'ProcessedOnceInv'),
  },
  {
    name: 'a restarted server keeps its old place in the chain',
    source:
      'amnesia; Michael, Ports and others 2017, Recovering Shared Objects Without Stable Storage',
    harm: 'A server that has lost its data serves clients, and acknowledged updates vanish.',
    code: [
      patch(
        membership,
        'mayAdopt',
        '&& config.incarnation[self] === incarnation',
        '&& incarnation > 0',
      ),
    ],
    shownBy: 'a server restarts, and the chain names its earlier incarnation',
    spec: brokenSpec('MCChainReplicationBrokenNoIncarnation.cfg', 'UpdatePropagationInv'),
  },
  {
    name: 'the master announces the shorter chain before the server that leaves has stopped',
    source: 'Kleppmann, How to do distributed locking, 2016, applied to the control plane',
    harm: 'Two tails answer at once, and the old one returns stale values.',
    code: [
      patch(
        master,
        'retire',
        'const state = { ...master, leaving: server };\n  return { state, effects: askToRetire(state) };',
        `const state = { ...issue(master, { chain: without(config.chain, server) }), leaving: server };
  return { state, effects: [...askToRetire(state), ...announce(state)] };`,
      ),
    ],
    shownBy: 'a Retired message of an earlier incarnation arrives late',
    spec: brokenSpec('MCChainReplicationBrokenRetireAtOnce.cfg', 'EpochFencedInv'),
  },
  {
    name: 'a client that has crashed counts its requests from 1 again',
    source: 'Liskov and Cowling 2012: a client that recovers continues with larger numbers',
    harm: 'A new update is mistaken for a duplicate and is never executed.',
    code: [patch('impl/lib/client/request-numbers.ts', 'lastNumber', 'records.length * size', '0')],
    shownBy: 'a client crashes, and starts afresh',
    spec: brokenSpec('MCChainReplicationBrokenReusedNumbers.cfg', 'UniqueRequestNumbersProp'),
  },
  ...craqMutants,
  {
    name: 'the last server that has caught up is retired, and the store is lost',
    source: 'a rolling restart that does not wait for the replacement',
    harm: 'All data of the store is lost, although no server has crashed.',
    code: [
      patch(
        master,
        'retire',
        'without(config.chain, server).every((one) => master.joining.includes(one))',
        'config.chain.length <= 1',
      ),
    ],
    shownBy: 'soak',
    spec: brokenSpec('MCChainReplicationBrokenRetireLast.cfg', 'SurvivorWithoutCrashInv'),
  },
  {
    name: 'the tail ignores a query while it has an uncommitted update',
    source: 'van Renesse and Schneider 2004, section 2: the tail processes every query',
    harm: 'Under steady writes, reads get no answer.',
    code: [patch(program, 'query', ' ?? afterBacklog(server, answer)', '')],
    shownBy: 'soak',
  },
  {
    name: 'a joining server drops the queries that clients send to it',
    source: 'van Renesse and Schneider 2004, section 3, extending a chain',
    harm: 'Reads stall for the whole state transfer.',
    code: [
      patch(
        service,
        'relayQuery',
        "server.role !== 'Joining' || dest === undefined",
        'dest === undefined || dest !== undefined',
      ),
    ],
  },
  {
    name: 'a new configuration is sent to clients only once',
    source: 'van Renesse and Schneider 2004, section 3',
    harm: 'A client that misses the announcement waits for a timeout in every later request.',
    code: [
      patch(master, 'timeout', 'master.config.epoch > 1 ? configureClients(master) : []', '[]'),
    ],
  },
  {
    name: 'only the tail repeats a lost reply',
    source: 'van Renesse and Schneider 2004, section 3: clients send updates to the head',
    harm: 'One lost reply makes a client use up all its attempts, although its update is committed.',
    code: [
      patch(service, 'repeatReply', 'session?.number', "server.role !== 'Tail' || session?.number"),
    ],
    shownBy: 'an answer is lost, and the head repeats it',
  },
];
