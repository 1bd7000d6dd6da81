/** Scenarios of the coordinator alone: stalled primaries, failovers, and the registration of disks. */
import { type Scenario, scenario } from 'lockstep/model';
import type { LogEnd } from '../../impl/primary-backup/message.ts';
import { type Input, lastStep } from './scripted-node.ts';

const after = lastStep('coordinator', {});

const stalled = (source: string, epoch: number): Input => ({ type: 'Stalled', source, epoch });
const pong = (source: string, epoch: number): Input => ({ type: 'Pong', source, epoch });
const alive = (epoch: number, version: number): Input => ({
  type: 'Alive',
  source: 'n1',
  epoch,
  version,
});
const propose = (...inSync: readonly string[]): Input => ({
  type: 'Propose',
  source: 'n1',
  epoch: 1,
  version: 0,
  inSync,
});
const register = (recoveryId: string): Input => ({ type: 'Register', source: 'n2', recoveryId });
const requestId: Input = { type: 'RequestId', source: 'n2' };

function fenced(source: string, epoch: number, end: LogEnd = { last: 1, length: 1 }): Input {
  return { type: 'Fenced', source, epoch, ...end };
}

/** Epoch 2 begins, and n2 is promoted. */
const failover: readonly Input[] = ['watch', fenced('n3', 2), fenced('n2', 2)];
const onePong: readonly Input[] = [stalled('n1', 1), pong('n2', 1)];

const checkQuorum = 'the README: a primary that reaches only the coordinator';
const failovers = 'the README: a failover';
const inSyncSet = 'the README: the in-sync set';

export const coordinatorScenarios: readonly Scenario[] = [
  scenario('a stalled primary is replaced once a failover quorum of its backups answers the pings')
    .from(checkQuorum)
    .expect(after(stalled('n1', 1)), 'Ping n2, Ping n3')
    .expect(after(...onePong), 'nothing')
    .expect(
      after(...onePong, pong('n3', 1)),
      'Fence n2, Fence n3, persist suspected, set watch 35',
    ),
  scenario('only the answers of in-sync backups to the latest pings count')
    .from(checkQuorum)
    .expect(after(...onePong, stalled('n1', 1), pong('n3', 1)), 'nothing')
    .expect(after(...onePong, pong('n4', 1)), 'nothing')
    .expect(after(...onePong, propose('n1', 'n3', 'n4'), pong('n3', 1)), 'nothing'),
  scenario('reports and answers of an earlier epoch start no failover')
    .from('messages are delayed')
    .expect(after(...failover, stalled('n1', 1)), 'nothing')
    .expect(after(...failover, stalled('n2', 2), pong('n1', 2), pong('n3', 1)), 'nothing')
    .expect(after(...failover, alive(1, 0)), 'nothing'),
  scenario('a new primary gets a whole timeout, and in the last epoch its promotion is repeated')
    .from(failovers)
    .expect(after(...failover), 'Promote n2, persist promoted, set watch 35')
    .expect(
      lastStep('coordinator', { epochMax: 2 })(...failover, 'watch'),
      'Promote n2, set watch 35',
    ),
  scenario('a log of a later epoch wins over a longer one that was reported first')
    .from(failovers)
    .expect(
      lastStep('coordinator', {}, 'Promote')(
        ...failover,
        'watch',
        fenced('n3', 3, { last: 1, length: 5 }),
        fenced('n1', 3, { last: 2, length: 2 }),
      ),
      'Promote n1',
    ),
  scenario('a server outside the in-sync set neither counts in a failover nor postpones one')
    .from(inSyncSet)
    .expect(after('watch', fenced('n4', 2), fenced('n2', 2)), 'nothing')
    .expect(after(propose('n2', 'n3'), alive(1, 1)), 'nothing'),
  scenario('an assignment replaces a replica and keeps their number')
    .from('the README: adding and replacing replicas')
    .expect(
      after({ type: 'assign', replicas: ['n1', 'n2', 'n4'] }),
      'Membership n1, persist membership',
    ),
  scenario('only the first disk of a replica is admitted, also after a restart of the coordinator')
    .from('the README: a lost disk')
    .expect(after(register('first')), 'Admit n2, persist registered')
    .expect(after(register('first'), 'restart', register('first')), 'Admit n2')
    .expect(after(register('first'), 'restart', register('second')), 'SendState n1'),
  scenario('no disk ID is issued twice, also after a compaction and a restart')
    .from('the README: a lost disk')
    .expect(after(requestId), 'DiskId issued 1, persist issued')
    .expect(
      after(requestId, requestId, 'compact', 'restart', requestId),
      'DiskId issued 3, persist issued',
    ),
];
