/** The picture of membership changes: the logs, and the members that each server counts. */
import type { Lesson, Widget, World } from 'lockstep/model';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { type Drawn, listCell, nodesWith, rowOf } from '../lib/picture.ts';
import { logsOf } from '../raft/lesson.ts';

function membersOf(servers: readonly Drawn<Node>[]): Widget {
  const rows = servers.map((node) => {
    const { voters, learners, outgoing } = node.state.server.configuration;
    const note = outgoing.length > 0 ? `joint with ${outgoing.join(' ')}` : '';
    return rowOf(node, note, [{ ...listCell(voters), group: voters.join() }, listCell(learners)]);
  });
  const columns = ['voters', 'learners'];
  return { kind: 'table', title: 'The membership that each server uses', columns, rows };
}

function picture(world: World): readonly Widget[] {
  const servers = nodesWith<Node>(world, 'server');
  return [logsOf(servers), membersOf(servers)];
}

export const lesson: Lesson = { picture };
