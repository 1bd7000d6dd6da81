/** The picture of the group: each node's membership list. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Observer } from '../../impl/failure-detector/heartbeat-detector.ts';
import type { Detector } from '../../impl/failure-detector/membership.ts';
import type { Claim, Status } from '../../impl/failure-detector/message.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

const tones = { alive: 'solid', suspect: 'pending', dead: 'bad', left: 'faint' } as const;

const statusCell = (status: Status, incarnation: number): Cell => ({
  text: `${status} ${incarnation}`,
  tone: tones[status],
});

function viewOf(state: Detector | Observer, node: string): Cell {
  if ('members' in state) {
    const member = state.members.get(node);
    return member === undefined ? { text: '–' } : statusCell(member.status, member.incarnation);
  }
  const peer = state.peers.get(node);
  if (peer === undefined) return { text: '–' };
  return statusCell(peer.isSuspected ? 'suspect' : 'alive', peer.incarnation);
}

function picture(world: World): readonly Widget[] {
  const nodes = nodesWith<Detector | Observer>(world, 'setting');
  const columns = nodes.map(({ name }) => name);
  const rows = nodes.map((node) =>
    rowOf(
      node,
      'lists',
      columns.map((name) => viewOf(node.state, name)),
    ),
  );
  const doubts = rows.map(({ label, cells }) => ({
    label,
    cells: cells
      .map((cell, index) => ({ ...cell, text: `${columns[index]} ${cell.text}` }))
      .filter(({ tone }) => tone === tones.suspect || tone === tones.dead),
  }));
  return [
    { kind: 'nodes', title: 'A node shows those that it lists as suspect or dead.', rows: doubts },
    { kind: 'table', title: 'Status and incarnation of each node', columns, rows },
  ];
}

function outputText(output: readonly Claim[] | null): string | undefined {
  if (!Array.isArray(output)) return undefined;
  const others = output.filter(({ status }) => status !== 'alive');
  return others.map(({ node, status }) => `${node} ${status}`).join(', ') || 'all alive';
}

export const lesson: Lesson = { picture, outputText };
