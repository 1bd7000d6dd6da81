/** The picture of the replicas: their Raft logs, and the revision that each client has seen. */
import type { Lesson, Widget, World } from 'lockstep/model';
import type { Hosted } from '../../impl/raft/embedded-server.ts';
import type { Client } from '../../impl/read-consistency/client.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';
import { logsOf } from '../raft/lesson.ts';

function picture(world: World): readonly Widget[] {
  const replicas = nodesWith<Hosted<unknown>>(world, 'raft').map((node) => ({
    ...node,
    state: node.state.raft,
  }));
  const rows = nodesWith<Client>(world, 'seen').map((node) =>
    rowOf(node, '', [{ text: `${node.state.seen}` }]),
  );
  return [
    logsOf(replicas),
    { kind: 'table', title: 'Session tokens', columns: ['revision seen'], rows },
  ];
}

export const lesson: Lesson = { picture };
