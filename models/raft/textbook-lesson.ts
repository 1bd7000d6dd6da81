/** The picture of the textbook version: the role and the log of each server. */
import type { Lesson, Widget, World } from 'lockstep/model';
import type { Append, Entry, Message, Server } from '../../impl/raft/textbook.ts';
import { nodesWith, rowOf, toneOf } from '../lib/picture.ts';

const entryText = ({ term, command }: Entry): string => `t${term} ${command}`;

function picture(world: World): readonly Widget[] {
  const rows = nodesWith<Server>(world, 'log').map((node) => {
    const { role, currentTerm, log, commitIndex } = node.state;
    const cells = log.map((entry, offset) => ({
      text: entryText(entry),
      group: entry.term,
      tone: toneOf(offset < commitIndex),
    }));
    return rowOf(node, `${role.toLowerCase()}, term ${currentTerm}`, cells);
  });
  return [
    { kind: 'nodes', title: '"t1 a" is the command a, logged in term 1. Solid: committed.', rows },
  ];
}

function messageText(message: Message): string {
  if ('voteGranted' in message) return message.voteGranted ? 'yes' : 'no';
  if ('success' in message) return message.success ? 'ok' : 'mismatch';
  if ('entries' in message) return message.entries.map(entryText).join(', ') || 'heartbeat';
  return `vote in term ${message.term}?`;
}

export const lesson: Lesson = {
  picture,
  messageText,
  upperNodes: ['s1'],
  operationText: ({ command }: Append) => `append ${command}`,
};
