/** The picture of the textbook version. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Coordinator, Request, Shard, Transaction } from '../../impl/newsql/textbook.ts';
import { nodesWith, rowOf } from '../lib/picture.ts';

function cellsOf({ versions, lock }: Shard): readonly Cell[] {
  const committed = versions.flatMap(({ writer, timestamp }): Cell | [] =>
    writer === null ? [] : { text: `${writer} @${timestamp}`, group: writer, tone: 'solid' },
  );
  if (lock === null) return committed;
  return [...committed, { text: lock.owner, group: lock.owner, tone: 'pending' }];
}

function picture(world: World): readonly Widget[] {
  const shards = nodesWith<Shard>(world, 'lock').map((node) =>
    rowOf(node, 'shard', cellsOf(node.state)),
  );
  const begun = nodesWith<Coordinator>(world, 'phase').filter(({ state }) => state.phase !== 'new');
  const transactions = begun.map((node) => {
    const { phase, timestamp } = node.state;
    return rowOf(node, phase, timestamp > 0 ? [{ text: `@${timestamp}`, group: node.name }] : []);
  });
  const stamps = begun.map(({ name: label, state: { timestamp: from } }) => {
    const span = { from, to: from + 1, text: '', group: label, tone: 'solid' } as const;
    return from === 0 ? { label, spans: [] } : { label, note: `@${from}`, spans: [span] };
  });
  const now = world.clock?.now ?? 0;
  const elapsed = { label: 'time', note: `${now}`, spans: [{ from: 0, to: now + 0.5, text: '' }] };
  return [
    {
      kind: 'nodes',
      title: 'A shard shows who has written it. @ is a timestamp. Dashed: prepared.',
      rows: [...shards, ...transactions],
    },
    {
      kind: 'window',
      title: 'Timestamps (line: the true time)',
      rows: [elapsed, ...stamps],
      mark: now + 0.5,
    },
  ];
}

export const lesson: Lesson = {
  picture,
  messageText: ({ type, timestamp }: Request) => (timestamp > 0 ? `${type} @${timestamp}` : type),
  operationText: ({ type, shards }: Transaction) => `${type} ${shards.join(', ')}`,
  outputText: (found: Readonly<Record<string, string | null>>, { type }: Transaction) =>
    type === 'write'
      ? 'ok'
      : Object.entries(found)
          .map(([shard, writer]) => `${shard}=${writer ?? 'old'}`)
          .sort()
          .join(' '),
};
