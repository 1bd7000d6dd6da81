/** Known bugs of chain replication, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const craq = 'impl/chain-replication/craq.ts';
const fewEnough = 'if (dirty(server, operation.key).length > operation.bound) return undefined;';
const service = 'impl/chain-replication/service.ts';
const membership = 'impl/chain-replication/membership.ts';
const master = 'impl/chain-replication/master.ts';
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
    demonstration:
      'the head crashes with an update that it has not passed on, and has not acknowledged',
    spec: brokenSpec('MCChainReplicationBrokenCommitAtHead.cfg', 'AckedDurableInv'),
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
    demonstration: 'the tail crashes, and the new one first processes its backlog',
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
    spec: brokenSpec('MCChainReplicationBrokenNoResend.cfg', 'InFlightInv'),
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
    spec: brokenSpec('MCChainReplicationBrokenRetireAndStay.cfg', 'EpochFencedInv'),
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
    spec: brokenSpec('MCChainReplicationBrokenNoIncarnation.cfg', 'UpdatePropagationInv'),
  },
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
    spec: brokenSpec('MCChainReplicationBrokenRetireLast.cfg', 'SurvivorWithoutCrashInv'),
  },
  {
    name: 'CRAQ returns a dirty version',
    source: 'Terrace and Freedman 2009, section 2.3: the latest version is returned if it is clean',
    harm: 'A client reads a value that is not committed, and a later read returns the older one.',
    code: [
      patch(craq, 'readClean', fewEnough, ''),
      patch(
        craq,
        'readClean',
        'reply(server, request, server.store)',
        'reply(server, request, storeAt(server, operation.key, server.hist.size))',
      ),
    ],
    spec: brokenSpec('MCCraqBrokenDirty.cfg', 'ReadsCommittedInv'),
  },
];
