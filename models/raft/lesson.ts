/** The picture of Raft: the log of each server. */
import type { Cell, Lesson, Widget } from 'lockstep/model';
import type { Entry } from '../../impl/raft/command.ts';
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

export const lesson: Lesson = { picture: (world) => [logsOf(nodesWith<Node>(world, 'server'))] };
