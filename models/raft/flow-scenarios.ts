/** Scenarios of Raft: how much a leader sends to a server that does not answer. */
import {
  type FinishedRun,
  type NodeId,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Message } from '../../impl/raft/message.ts';
import { ready, two } from './checks.ts';
import { deliver, put, servers } from './moves.ts';
import { replayedRaft } from './scopes.ts';
import { away } from './snapshot-scenarios.ts';

function sentTo(peer: NodeId, { steps }: FinishedRun): readonly Message[] {
  return steps
    .flatMap(({ effects }) => effects)
    .flatMap((effect) => (effect.kind === 'send' ? [effect.message as Message] : []))
    .filter(({ dest }) => dest === peer);
}

export const flowScenarios: readonly Scenario[] = [
  scenario('a slow server is sent a few entries, and no more until it answers')
    .from('etcd-io/raft: Inflights')
    .play(
      ready,
      ['1a', '1b', '1c', '1d'].flatMap((value) => [put('c1', value), two('c1')]),
    )
    .check((run) => {
      const entries = sentTo('s3', run).flatMap((message) =>
        message.type === 'AppendEntriesRequest' ? message.entries : [],
      );
      // Before these, the follower got the first entry of the term, and acknowledged it.
      const count = entries.length - 1;
      return count === replayedRaft.inFlightMax ? undefined : `${count} entries are in flight`;
    }),
  scenario('heartbeats do not resend a snapshot that is in flight')
    .from('etcd-io/raft: StateSnapshot')
    .play(away, timer('s1', 'heartbeat'), deliver('AppendEntriesRequest', 's1', 's3'))
    .play(deliver('AppendEntriesResponse', 's3', 's1'))
    .play(
      [1, 2, 3].map(() => timer('s1', 'heartbeat')),
      work(...servers),
    )
    .check((run) => {
      const pieces = sentTo('s3', run).flatMap((message) =>
        'bytes' in message && message.bytes !== '' ? [message.offset] : [],
      );
      if (pieces.length < 2) return 'the snapshot is not sent in pieces';
      return new Set(pieces).size === pieces.length ? undefined : `sent from ${pieces.join(', ')}`;
    }),
];
