/**
 * The picture of the shards: the versions at each server, and the leaders' clock intervals beside
 * the timestamps.
 */
import { type Cell, type Lesson, timeOf, type Widget, type World } from 'lockstep/model';
import { read } from '../../impl/clock-sync/clock.ts';
import { clockSettings } from '../../impl/clock-sync/options.ts';
import type { Message } from '../../impl/newsql/message.ts';
import type { Operation } from '../../impl/newsql/plan.ts';
import type { ShardState } from '../../impl/newsql/shard-state.ts';
import type { Hosted } from '../../impl/raft/embedded-server.ts';
import { nodesWith, operationText, rowOf, valueText, withOutput } from '../lib/picture.ts';
import { layoutOf, leadersIn } from './layout.ts';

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

function timesOf(world: World): Widget {
  const leaders = leadersIn(world);
  const settings = clockSettings(layoutOf(world).options.clock);
  const clocks = leaders.map(({ node, leader }) => {
    const time = read(settings, leader.clock, timeOf(world, node).monotonic);
    const spans = time && [
      {
        from: time.earliest,
        to: time.latest + 1,
        text: `${time.earliest} to ${time.latest}`,
        group: 1,
      },
    ];
    return { label: node, note: 'clock', spans: spans ?? [] };
  });
  const stamp = (label: string, times: readonly number[]) => {
    const from = Math.max(0, ...times);
    const span = { from, to: from + 1, text: '', group: label, tone: 'solid' } as const;
    return from === 0 ? { label, spans: [] } : { label, note: `@${from}`, spans: [span] };
  };
  const sent = (type: Message['type']) =>
    (world.network.everSent as readonly Message[]).flatMap((one) =>
      one.type === type && 'timestamp' in one ? (one.timestamp ?? []) : [],
    );
  const chosen = leaders.flatMap(({ leader }) =>
    [...leader.coordinations.values()].map(({ timestamp }) => timestamp),
  );
  const rows = [
    ...clocks,
    stamp('commit', [...chosen, ...sent('Outcome')]),
    stamp('read', sent('SnapshotReply')),
  ];
  return {
    kind: 'window',
    title: 'Clocks and timestamps (line: the true time)',
    rows,
    mark: (world.clock?.now ?? 0) + 0.5,
  };
}

function picture(world: World): readonly Widget[] {
  const rows = nodesWith<Hosted<unknown>>(world, 'raft').map((node) => {
    const { role, machine } = node.state.raft.server;
    return rowOf(
      node,
      role === 'Leader' ? `leads shard ${node.name[0]}` : '',
      cellsOf(machine.store),
    );
  });
  return [
    { kind: 'nodes', title: '@ is a commit timestamp. Dashed: prepared.', rows },
    timesOf(world),
  ];
}

export const lesson: Lesson = {
  picture,
  messageText: (message: Message) =>
    'timestamp' in message && message.timestamp
      ? `${message.type.replace('Snapshot', '')} @${message.timestamp}`
      : undefined,
  operationText: ({ accesses }: Operation) =>
    accesses
      .map((one) => ('value' in one ? writeText(one.key, one.value) : operationText(one)))
      .join(', '),
  contradicts(later, earlier) {
    const { accesses, output } = withOutput<Operation, readonly object[]>(later);
    const [scan] = accesses;
    const misses = (key: string): boolean =>
      scan?.type === 'scan' && scan.from <= key && key < scan.to && !(key in (output[0] ?? {}));
    return (earlier.operation as Operation).accesses.some(
      (one) => 'value' in one && misses(one.key),
    );
  },
  outputText(results: readonly (object | null)[], { accesses }: Operation) {
    const seen = accesses.flatMap((access, index) => {
      if (access.type === 'read') return writeText(access.key, results[index]);
      const rows = Object.entries(results[index] ?? {}).map((row) => writeText(...row));
      return access.type === 'scan' ? rows.join(' ') || 'nothing' : [];
    });
    return seen.join(', ') || 'ok';
  },
};
