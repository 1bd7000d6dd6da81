/** The picture of Multi-Paxos: the slots of each server, with chosen commands and votes. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Server } from '../../impl/multi-paxos/server.ts';
import type { Command } from '../../impl/multi-paxos/store.ts';
import { nodesWith, operationText, rowOf } from '../lib/picture.ts';

const commandText = (command: Command): string =>
  command === null ? 'no-op' : operationText(command.operation);

function slotCell({ log, votes, applied }: Server, slot: number): Cell {
  const chosen = log.get(slot);
  if (slot <= applied)
    return { text: chosen === undefined ? 'snapshot' : commandText(chosen), tone: 'solid' };
  const vote = votes.get(slot);
  if (vote === undefined) return { text: 'gap', tone: 'faint' };
  const text = `b${vote.ballot} ${commandText(vote.command)}`;
  return { text, group: vote.ballot, tone: 'pending' };
}

function picture(world: World): readonly Widget[] {
  const rows = nodesWith<Server>(world, 'promised').map((node) => {
    const { role, promised, applied, log, votes } = node.state;
    const first = Math.max(applied - log.size, 1);
    const length = Math.max(applied, ...votes.keys()) - first + 1;
    const cells = Array.from({ length }, (_, offset) => slotCell(node.state, first + offset));
    return { ...rowOf(node, `${role.type}, ballot ${promised}`, cells), first };
  });
  return [{ kind: 'log', title: 'Slots (b1: a vote in ballot 1, solid: chosen)', rows }];
}

export const lesson: Lesson = { picture };
