/** The picture of Raft: the role and the log of each server. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Entry } from '../../impl/raft/command.ts';
import type { Message } from '../../impl/raft/message.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import { type Drawn, nodesWith, operationText, rowOf, toneOf } from '../lib/picture.ts';

const roles = {
  Follower: 'follower',
  PreCandidate: 'pre-candidate',
  Candidate: 'candidate',
  Leader: 'leader',
};

function entryText({ command, configuration }: Entry): string {
  if (command === 'NoOp') return configuration === undefined ? 'no-op' : 'members';
  const { type, server } = command.operation;
  return server === undefined ? operationText(command.operation) : `${type} ${server}`;
}

/** A cell for each entry, and one for the snapshot that has replaced the entries before them. */
export function logsOf(servers: readonly Drawn<Node>[]): Widget {
  const rows = servers.map((node) => {
    const { role, currentTerm, snapshot, log, commitIndex } = node.state.server;
    const compacted: Cell = { text: 'snapshot', group: snapshot.term, tone: 'solid' };
    const entries = log.map((entry, offset) => ({
      text: `t${entry.term} ${entryText(entry)}`,
      group: entry.term,
      tone: toneOf(snapshot.index + offset < commitIndex),
    }));
    const cells = snapshot.index > 0 ? [compacted, ...entries] : entries;
    const first = Math.max(snapshot.index, 1);
    return { ...rowOf(node, `${roles[role]}, term ${currentTerm}`, cells), first };
  });
  return { kind: 'log', title: 'Logs (t1: term 1, solid: committed)', rows };
}

function picture(world: World): readonly Widget[] {
  const servers = nodesWith<Node>(world, 'server');
  const rows = servers.map((node) => {
    const { role, currentTerm, log, snapshot, commitIndex } = node.state.server;
    const commands = log.flatMap((entry, offset) =>
      entry.command === 'NoOp'
        ? []
        : {
            text: entryText(entry),
            group: entry.term,
            tone: toneOf(snapshot.index + offset < commitIndex),
          },
    );
    return rowOf(node, `${roles[role]}, term ${currentTerm}`, commands.slice(-2));
  });
  return [{ kind: 'nodes', title: 'Solid: committed.', rows }, logsOf(servers)];
}

function messageText(message: Message): string {
  if ('voteGranted' in message) return message.voteGranted ? 'yes' : 'no';
  if ('success' in message) return message.success ? 'ok' : 'mismatch';
  if ('entries' in message) return message.entries.map(entryText).join(', ') || 'heartbeat';
  return message.type.replace(/^Client|Request$/, '');
}

export const lesson: Lesson = {
  picture,
  messageText,
  operationText,
};
