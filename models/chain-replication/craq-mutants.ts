/** The ways in which reads at every server are got wrong, in the code and in the spec. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const craq = 'impl/chain-replication/craq.ts';
const service = 'impl/chain-replication/service.ts';

const paper = 'Terrace and Freedman 2009, section 2.3';

const fewEnough = 'if (dirty(server, operation.key).length > operation.bound) return undefined;';

export const craqMutants: readonly Mutant[] = [
  {
    name: 'CRAQ returns a dirty version',
    source: `${paper}: the latest version is returned if it is clean`,
    code: [
      patch(craq, 'readClean', fewEnough, ''),
      patch(
        craq,
        'readClean',
        'reply(server, request, server.store)',
        'reply(server, request, storeAt(server, operation.key, server.hist.length))',
      ),
    ],
    shownBy: 'a dirty version is read, since the tail has it',
    spec: brokenSpec('MCCraqBrokenDirty.cfg', 'ReadsCommittedInv'),
  },
  {
    name: 'CRAQ returns the newest clean version without asking for what is dirty',
    source: `${paper}: the tail is asked for the last committed version number`,
    code: [patch(craq, 'readClean', fewEnough, '')],
    shownBy: 'the tail names a version that is gone by now',
    spec: brokenSpec('MCCraqBrokenWithoutAsking.cfg', 'StrongReadsAtomicProp'),
  },
  {
    name: 'a new tail answers reads before the state is transferred',
    source: `${paper} and van Renesse and Schneider 2004, section 3, extending a chain`,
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
    name: 'a new tail tells of versions before it has worked off its backlog',
    source: 'van Renesse and Schneider 2004, section 3, failure of the tail, as CRAQ inherits it',
    code: [
      patch(
        craq,
        'receiveVersionQuery',
        'if (dirty(server, key).length > 0) return undefined;',
        '',
      ),
    ],
    shownBy: 'the tail crashes, and the new one processes what it has before it names a version',
    spec: brokenSpec('MCCraqBrokenVersionAtOnce.cfg', 'StrongReadsAtomicProp'),
  },
  {
    name: 'an acknowledgement makes all versions clean',
    source: `${paper}: it is of one version, and others may be on their way to the tail`,
    code: [
      patch(
        service,
        'receiveAck',
        'withCommitted(server, message.number)',
        'withCommitted(server, server.hist.length)',
      ),
    ],
    shownBy: 'an answer is lost while two others write',
    spec: brokenSpec('MCCraqBrokenAckOfAll.cfg', 'CommittedInv'),
  },
];
