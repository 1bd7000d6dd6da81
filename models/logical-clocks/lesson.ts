/** The picture of the lock: the clocks of each process, and its queue of requests. */
import type { Lesson, Widget, World } from 'lockstep/model';
import type { LockNode } from '../../impl/logical-clocks/lock-program.ts';
import { type Drawn, nodesWith, rowOf, toneOf } from '../lib/picture.ts';

/** A row for each lock that has requests, in the order in which they are granted. */
function queueRows(node: Drawn<LockNode>) {
  const { known, wanted } = node.state;
  const rows = [...known.queue].map(([lock, requests]) => {
    const holdsLock = requests.has(node.name) && wanted !== lock;
    const cells = [...requests]
      .sort(([one, early], [other, late]) => early - late || (one < other ? -1 : 1))
      .map(([process, time]) => ({
        text: `${process} @${time}`,
        group: process,
        tone: toneOf(holdsLock && process === node.name),
      }));
    return rowOf(node, holdsLock ? `holds ${lock}` : lock, cells);
  });
  return rows.length > 0 ? rows : [rowOf(node, '', [])];
}

function picture(world: World): readonly Widget[] {
  const nodes = nodesWith<LockNode>(world, 'early');
  const clocks = nodes.map((node) => {
    const { time, vector, hybrid } = node.state.known.stamp;
    const texts = [`${time}`, `[${vector.join()}]`, `${hybrid.time}+${hybrid.count}`];
    return rowOf(
      node,
      '',
      texts.map((text) => ({ text })),
    );
  });
  return [
    { kind: 'table', title: 'Clocks', columns: ['Lamport', 'vector', 'hybrid'], rows: clocks },
    { kind: 'queue', title: 'Requests, by Lamport time', rows: nodes.flatMap(queueRows) },
  ];
}

export const lesson: Lesson = { picture };
