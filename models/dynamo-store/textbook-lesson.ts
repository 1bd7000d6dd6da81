/** The picture of the textbook version. */
import { type Cell, type Lesson, sameData, type Widget, type World } from 'lockstep/model';
import type { Call, Client, Message, Replica, Version } from '../../impl/dynamo-store/textbook.ts';
import { nodesWith, rowOf, withOutput } from '../lib/picture.ts';

function cellOf({ value, clock }: Version): Cell {
  const counts = Object.entries(clock).filter(([, puts]) => puts > 0);
  const vector = counts.map(([client, puts]) => `${client[0]?.toUpperCase()}${puts}`).join(' ');
  return { text: `${value} [${vector}]`, group: value, tone: 'solid' };
}

function picture(world: World): readonly Widget[] {
  const replicas = nodesWith<Replica>(world, 'versions').map((node) =>
    rowOf(node, '', node.state.versions.map(cellOf)),
  );
  const quorums = nodesWith<Client>(world, 'heard')
    .filter(({ state }) => state.request > 0)
    .map(({ name: label, state: { heard, cluster } }) => ({
      label,
      capacity: Math.max(cluster.R, cluster.W),
      cells: [...heard].map((text) => ({ text, group: text })),
    }));
  return [
    {
      kind: 'nodes',
      title: '[A2 B1] is a version vector: two writes of Alice, and one of Bob.',
      rows: replicas,
    },
    {
      kind: 'queue',
      title: "The replicas that have answered each client's latest request",
      rows: quorums,
    },
  ];
}

export const lesson: Lesson = {
  picture,
  contradicts: (later, earlier) =>
    (earlier.operation as Call).type === 'put' && sameData(withOutput(later).output, []),
  messageText: ({ type, versions }: Message) =>
    [type, ...versions.map(({ value }) => value)].join(' '),
  operationText: (operation: Call) => Object.values(operation).join(' '),
  outputText: (values: readonly string[] | null) =>
    values === null ? 'ok' : values.join(' | ') || 'nothing',
};
