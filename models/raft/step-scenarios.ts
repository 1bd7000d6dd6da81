/** Scenarios of single steps in states that histories rarely reach. They call the implementation directly. */
import { type Scenario, scenario } from 'lockstep/model';
import { chunkAt } from '../../impl/raft/chunks.ts';
import type { Entry } from '../../impl/raft/command.ts';
import { firstMachine } from '../../impl/raft/machine.ts';
import type { Message } from '../../impl/raft/message.ts';
import { advance } from '../../impl/raft/node.ts';
import type { Checkpoint } from '../../impl/raft/node-state.ts';
import { nodeOptions } from '../../impl/raft/raft.ts';
import { react } from '../../impl/raft/reaction.ts';
import { electionTimeoutTicks, type Server } from '../../impl/raft/server.ts';
import { withTimers } from '../../impl/raft/server-program.ts';
import { receiveChunkResponse } from '../../impl/raft/snapshots.ts';
import { handleTransfer } from '../../impl/raft/transfer.ts';
import { actionsOf, cluster, configured, leaderOf, nodeOf, serverOf } from './direct-server.ts';

const options = () => nodeOptions({ ...cluster, sessionsMax: 2 });
const noOp: Entry = { term: 1, command: 'NoOp' };
const fromPeer = { source: 's2', dest: 's1', term: 1 };

/** The timers that start with this server's role. */
const timersOf = (server: Server) => (): string =>
  withTimers(options(), undefined, { node: nodeOf(server), released: [], effects: [] })
    .flatMap((effect) => (effect.kind === 'setTimer' ? [`${effect.timer} ${effect.ticks}`] : []))
    .sort()
    .join(', ');

const electionTimeouts = (currentTerm: number) => (): string => {
  const servers = ['s1', 's2', 's3'];
  return `${servers.map((self) => electionTimeoutTicks(serverOf(self, { servers, currentTerm })))}`;
};

const caughtUp = { nextIndex: { s2: 2, s3: 2 }, matchIndex: { s2: 1, s3: 1 } };
const openRead = {
  request: { client: 'c1', number: 1, operation: null },
  index: 1,
  round: 1,
  acks: ['s1'],
};

const transferBy = (change: Partial<Server>) => (): string =>
  actionsOf(
    handleTransfer(leaderOf({ ...caughtUp, ...change }), { type: 'transfer', target: 's2' }),
  );

const duringTransfer = (message: Message) => (): string =>
  actionsOf(react(options(), leaderOf({ ...caughtUp, transferee: 's2' }), message).slice(1));

const acknowledgement: Message = {
  ...fromPeer,
  type: 'AppendEntriesResponse',
  success: true,
  prevLogIndex: 0,
  matchIndex: 1,
  hintIndex: 0,
  hintTerm: 0,
  round: 0,
};

/** The leader has sent the chunk at offset 5. The response answers the chunk at `answered`, and asks for `offset`. */
const chunkResponse = (answered: number, offset: number) => (): string => {
  const leader = leaderOf({
    recentActive: [],
    sending: { s2: { index: 0, offset: 5 } },
    progress: { s2: 'Waiting' },
  });
  const response = { ...fromPeer, lastIncludedIndex: 0, answered, offset };
  const { state } =
    receiveChunkResponse(leader, { ...response, type: 'SnapshotChunkResponse' }) ?? {};
  return `${state?.progress.s2} at ${state?.sending.s2?.offset}, heard from ${state?.recentActive}`;
};

/** A follower with four entries gets a snapshot of the first two. */
const installing = (isBusy: boolean) => (): string => {
  const server = serverOf('s1', { log: [configured, noOp, noOp, noOp] });
  const own: Checkpoint = {
    control: { start: 1, durable: server },
    why: 'snapshot',
    writing: null,
  };
  const { chunk } = chunkAt(firstMachine, 0, options());
  const piece = { ...fromPeer, ...chunk, lastIncludedIndex: 2, lastIncludedTerm: 1, offset: 0 };
  const taken = advance(
    options(),
    { ...nodeOf(server), checkpoint: isBusy ? own : null },
    { type: 'message', message: { ...piece, type: 'InstallSnapshotRequest' } },
  );
  const durable = taken?.node.checkpoint?.control.durable;
  return durable
    ? `snapshot at ${durable.snapshot.index}, ${durable.log.length} entries`
    : 'ignored';
};

function waitingClients(): string {
  const asked = (server: Server, client: string): Server => {
    const request = { client, number: 1, operation: null };
    const envelope = { type: 'ClientRequest', source: client, dest: 's1' } as const;
    return react(options(), server, { ...envelope, request, opened: 0 })[0]?.state ?? server;
  };
  return `${[...['c1', 'c2', 'c3'].reduce(asked, serverOf('s1')).waitingClients.keys()]}`;
}

export const stepScenarios: readonly Scenario[] = [
  scenario('each role has its timers, and a learner without a leader has none')
    .from('impl/raft/server-program.ts')
    .expect(timersOf(leaderOf()), 'heartbeat 2, quorum 20')
    .expect(timersOf(serverOf('s1')), 'election 25')
    .expect(timersOf(serverOf('s3', { leader: 's1' })), 'election 35')
    .expect(timersOf(serverOf('s3')), ''),
  scenario('election timeouts differ between servers, and rotate with the term')
    .from('Ongaro and Ousterhout 2014, section 5.2')
    .expect(electionTimeouts(0), '20,26,33')
    .expect(electionTimeouts(1), '26,33,20'),
  scenario('a leader sends TimeoutNow only after it has answered every command and read')
    .from('Ongaro 2014, section 3.10')
    .expect(transferBy({}), 'other, TransferLeadership')
    .expect(transferBy({ commitIndex: 0, applied: 0 }), 'other')
    .expect(transferBy({ reads: [openRead] }), 'other'),
  scenario('TimeoutNow is repeated only when its target answers AppendEntries')
    .from('impl/raft/transfer.ts')
    .expect(duringTransfer(acknowledgement), 'TransferLeadership')
    .expect(duringTransfer({ ...acknowledgement, source: 's3' }), 'nothing')
    .expect(
      duringTransfer({ ...fromPeer, type: 'InstallSnapshotResponse', matchIndex: 1 }),
      'nothing',
    ),
  scenario('a learner ignores TimeoutNow')
    .from('Ongaro 2014, section 4.2.1')
    .expect(
      () =>
        actionsOf(
          react(options(), serverOf('s3'), { ...fromPeer, dest: 's3', type: 'TimeoutNowRequest' }),
        ),
      'nothing',
    ),
  scenario('a leader sends the chunk that a follower asks for, but not for a duplicated response')
    .from('impl/raft/snapshots.ts')
    .expect(chunkResponse(5, 9), 'Probing at 9, heard from s2')
    .expect(chunkResponse(5, 5), 'Probing at 5, heard from s2')
    .expect(chunkResponse(3, 0), 'Probing at 0, heard from s2')
    .expect(chunkResponse(0, 5), 'Waiting at 5, heard from s2'),
  scenario('a snapshot is installed with the entries after it, but not during a checkpoint')
    .from('Ongaro and Ousterhout 2014, figure 13')
    .expect(installing(false), 'snapshot at 2, 2 entries')
    .expect(installing(true), 'ignored'),
  scenario('no more clients wait for a redirect than there may be sessions')
    .from('impl/raft/redirection.ts')
    .expect(waitingClients, 'c1,c2'),
];
