/** Known bugs of CRAQ, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const craq = 'impl/chain-replication/craq.ts';
const service = 'impl/chain-replication/service.ts';

const fewEnough = 'if (dirty(server, operation.key).length > operation.bound) return undefined;';

export const craqMutants: readonly Mutant[] = [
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
    shownBy: 'a dirty version is read, since the tail has it',
    spec: brokenSpec('MCCraqBrokenDirty.cfg', 'ReadsCommittedInv'),
  },
  {
    name: 'CRAQ returns the newest clean version of a dirty key without a version query',
    source:
      'Terrace and Freedman 2009, section 2.3: the tail is asked for the last committed version number',
    harm: 'A read misses an update that has been acknowledged.',
    code: [patch(craq, 'readClean', fewEnough, '')],
    shownBy: 'the tail names a version that has been overwritten since',
    spec: brokenSpec('MCCraqBrokenNoVersionQuery.cfg', 'StrongReadsAtomicProp'),
  },
  {
    name: 'a new tail answers reads before the state is transferred',
    source:
      'Terrace and Freedman 2009, section 2.3 and van Renesse and Schneider 2004, section 3, extending a chain',
    harm: 'A read returns an old or empty value although updates were acknowledged.',
    code: [
      patch(
        craq,
        'readClean',
        'if (!isComplete(server)) return undefined;',
        `if (!isComplete(server) && server.role !== 'Joining') return undefined;`,
      ),
    ],
    shownBy: 'a server that joins answers nothing before it has taken over',
    spec: brokenSpec('MCCraqBrokenWhileJoining.cfg', 'StrongReadsAtomicProp'),
  },
  {
    name: 'a new tail reports versions before it has processed its backlog',
    source: 'van Renesse and Schneider 2004, section 3, failure of the tail, as CRAQ inherits it',
    harm: 'A read returns a version older than one that the old tail has acknowledged.',
    code: [
      patch(
        craq,
        'receiveVersionQuery',
        'if (dirty(server, key).length > 0) return undefined;',
        '',
      ),
    ],
    shownBy: 'the tail crashes, and the new one processes its backlog before it names a version',
    spec: brokenSpec('MCCraqBrokenVersionAtOnce.cfg', 'StrongReadsAtomicProp'),
  },
  {
    name: 'an acknowledgement makes all versions clean',
    source:
      'Terrace and Freedman 2009, section 2.3: it is of one version, and others may be in flight to the tail',
    harm: 'A client reads a version that the tail does not have, and that a failure can still lose.',
    code: [
      patch(
        service,
        'receiveAck',
        'withCommitted(server, message.number)',
        'withCommitted(server, server.hist.size)',
      ),
    ],
    shownBy: 'an answer is lost while two others write',
    spec: brokenSpec('MCCraqBrokenAckOfAll.cfg', 'CommittedInv'),
  },
];
