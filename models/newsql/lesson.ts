/** The picture of the shards: the versions and the prepared writes at each server. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { ShardState } from '../../impl/newsql/shard-state.ts';
import type { Hosted } from '../../impl/raft/embedded-server.ts';
import { nodesWith, rowOf, valueText } from '../lib/picture.ts';

const writeText = (key: string, value: unknown): string =>
  `${key}=${valueText(Array.isArray(value) ? value.join('') : value)}`;

function cellsOf({ versions, prepared }: ShardState): readonly Cell[] {
  // The key of a chain has a prefix of one character.
  const committed = [...versions.chains].flatMap(([key, chain]) =>
    chain.map(
      ({ ts, value }): Cell => ({
        text: `${writeText(key.slice(1), value)} @${ts}`,
        group: key.slice(1),
        tone: 'solid',
      }),
    ),
  );
  const undecided = [...prepared.values()].flatMap(({ writes }) =>
    writes.map(
      ([key, value]): Cell => ({ text: writeText(key, value), group: key, tone: 'pending' }),
    ),
  );
  return [...committed, ...undecided];
}

function picture(world: World): readonly Widget[] {
  const rows = nodesWith<Hosted<unknown>>(world, 'raft').map((node) => {
    const { role, machine } = node.state.raft.server;
    return rowOf(node, role === 'Leader' ? 'leader' : '', cellsOf(machine.store));
  });
  return [{ kind: 'queue', title: 'Versions (@: commit time), then prepared writes', rows }];
}

export const lesson: Lesson = { picture };
