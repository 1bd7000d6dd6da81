/** The requirements below the specifications: hand-over, backlog, index, sizes and deadlines. */
import {
  durableBeforeSent,
  type NodeChecks,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Backlog } from '../../impl/range-partitioning/backlog.ts';
import type { MapService } from '../../impl/range-partitioning/map-service.ts';
import {
  clientName,
  keyOf,
  type Message,
  type NamedEntry,
  type NamedVersion,
} from '../../impl/range-partitioning/message.ts';
import { type Range, rangeOf, type ShardMap } from '../../impl/range-partitioning/shard-map.ts';
import { type Server, versionOf } from '../../impl/range-partitioning/shards.ts';
import { messageReaders } from '../lib/step-io.ts';
import { isClient, isServer, serverOf, service } from './projection.ts';

const { received, sent } = messageReaders<Message>();

/** The definition of `rangeAt`, without its binary search. */
const rangeWith = ({ ranges }: ShardMap, key: string): Range =>
  ranges.findLast(({ from }) => from <= key) as Range;

const entriesOf = ({ entries }: Server): readonly NamedEntry[] =>
  [...entries.values()].flatMap((piece) => [...piece]);

/** The entries that must move with the range: its keys, and the client table. */
function entriesFor(server: Server, epoch: number): readonly NamedVersion[] {
  return entriesOf(server).flatMap(([name, { version }]) => {
    const key = keyOf(name);
    return key === undefined || rangeWith(server.map, key).epoch === epoch ? [[name, version]] : [];
  });
}

const pendingIn = ({ pass, cursor, written }: Backlog): ReadonlyMap<string, number> =>
  new Map([...pass.slice(cursor), ...written]);

function isTidy(server: Server): boolean | string {
  const { self, map, index, fenced, backlogs } = server;
  const live: string[] = [];
  for (const [name, { value }] of entriesOf(server)) {
    const key = keyOf(name);
    if (key === undefined) continue;
    const { owner, to } = rangeWith(map, key);
    if (owner !== self && to !== self) return `"${key}" is an orphan`;
    if (value !== null) live.push(key);
  }
  if (live.length !== index.size || !live.every((key) => index.has(key)))
    return `the index has ${[...index.keys()]}, but the live keys are ${live}`;
  const leaving = map.ranges.filter(({ owner, to }) => owner === self && to !== null);
  const epochs = leaving.map(({ epoch }) => epoch);
  return sameData([...backlogs.keys()], epochs) && [...fenced].every((one) => epochs.includes(one));
}

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<MapService>(
    'the ranges cover all keys in order, each with an epoch of its own',
    (_, node) => node === service,
    ({ map: { ranges, version } }) =>
      new Set(ranges.map(({ epoch }) => epoch)).size === ranges.length &&
      ranges.every(({ from, epoch }, at) => {
        const isInOrder = at === 0 ? from === '' : from > (ranges[at - 1]?.from ?? '');
        return isInOrder && epoch <= version;
      }),
  ),
  nodeInvariant<Server>(
    'a server has no orphans, indexes exactly its live keys, and has backlogs and fences only for ranges that leave',
    (_, node) => isServer(node),
    isTidy,
  ),
];

function isHandedOver(step: NodeStep<Server>): boolean | string {
  const { map, fenced } = step.after;
  const range = rangeOf(map, sent(step, 'Ready')[0]?.epoch ?? 0);
  if (!range?.to || !fenced.has(range.epoch)) return 'the range is not fenced';
  const next = serverOf(step.world, range.to);
  // The next owner may have learned that the move is over, and have passed the range on.
  if (next.map.version > map.version && rangeOf(next.map, range.epoch) === undefined) return true;
  const lacking = entriesFor(step.after, range.epoch).find(
    ([name, version]) => keyOf(name) !== undefined && versionOf(next, name) < version,
  );
  return lacking === undefined || `${range.to} lacks "${lacking[0]}"`;
}

const newlyFenced = ({ before, after }: NodeStep<Server>): readonly number[] =>
  [...after.fenced].filter((epoch) => !before.fenced.has(epoch));

function knowsOfMove({ after: { map }, world }: NodeStep<Server>, epoch: number): boolean {
  const next = serverOf(world, rangeOf(map, epoch)?.to as string);
  return next.map.version > map.version || rangeOf(next.map, epoch)?.to === next.self;
}

/** What the next owner needed before the step, and what the step has written to the range. */
function neededAfter(step: NodeStep<Server>, epoch: number): ReadonlyMap<string, number> {
  const { before, after } = step;
  const old = before.backlogs.get(epoch);
  if (old === undefined) return new Map(entriesFor(after, epoch));
  const written = (
    received(step, 'Request')?.epoch === epoch ? entriesFor(after, epoch) : []
  ).filter(([name, version]) => version > versionOf(before, name));
  return new Map([...pendingIn(old), ...written]);
}

function keepsBacklogs(step: NodeStep<Server>): boolean | string {
  const copied = received(step, 'Copied');
  for (const [epoch, backlog] of step.after.backlogs) {
    const needed = neededAfter(step, epoch);
    const pending = pendingIn(backlog);
    const acknowledged = new Map(copied?.epoch === epoch ? copied.versions : []);
    for (const [name, version] of needed)
      if (Math.max(pending.get(name) ?? 0, acknowledged.get(name) ?? 0) < version)
        return `version ${version} of "${name}" is neither in the backlog nor acknowledged`;
    const extra = [...pending.keys()].find((name) => !needed.has(name));
    if (extra !== undefined) return `"${extra}" is in the backlog without need`;
  }
  return true;
}

export function movingEpochs({ map }: MapService): readonly number[] {
  return map.ranges.filter(({ to }) => to !== null).map(({ epoch }) => epoch);
}

export const stepProperties: readonly StepProperty[] = [
  durableBeforeSent(({ node }) => !isClient(node)),
  stepProperty<Server>(
    'Ready is sent only for a fenced range of which the next owner has every key',
    (step) => sent(step, 'Ready').length > 0,
    isHandedOver,
  ),
  stepProperty<Server>(
    'a range is not fenced for a server that has not heard of the move',
    (step) => isServer(step.node) && newlyFenced(step).length > 0,
    (step) => newlyFenced(step).every((epoch) => knowsOfMove(step, epoch)),
  ),
  stepProperty<Server>(
    'an entry is in the backlog from its write until the next owner acknowledges that version',
    ({ node, after }) => isServer(node) && after.backlogs.size > 0,
    keepsBacklogs,
  ),
  stepProperty<Server>(
    'a copy or a page has at most `batch` entries',
    (step) => sent(step, 'Copy', 'Page').length > 0,
    (step) =>
      sent(step, 'Copy', 'Page').every(
        (one) => (one.type === 'Copy' ? one.entries : one.rows).length <= step.after.setting.batch,
      ),
  ),
  stepProperty<Server>(
    'an acknowledgement that does not shorten the backlog causes no copy',
    (step) => received(step, 'Copied') !== undefined && sent(step, 'Copy').length > 0,
    ({ before, after }) => !sameData(before.backlogs, after.backlogs),
  ),
  stepProperty<Server>(
    'a copy never replaces a newer entry',
    (step) => received(step, 'Copy') !== undefined,
    ({ before, after }) =>
      entriesOf(before).every(([name, { version }]) => versionOf(after, name) >= version),
  ),
  stepProperty<Server>(
    'a write takes effect at most once, and an answered one is in the client table',
    (step) => (received(step, 'Request')?.operation.type ?? 'get') !== 'get',
    (step) => {
      const { source = '', number = 0 } = received(step, 'Request') ?? {};
      const isRecorded = (server: Server): boolean =>
        versionOf(server, clientName(source)) >= number;
      if (isRecorded(step.before)) return sameData(step.before.entries, step.after.entries);
      return sent(step, 'Answer').length === 0 || isRecorded(step.after);
    },
  ),
  stepProperty<{ readonly map: ShardMap }>(
    'no node returns to an older map',
    (step) => received(step, 'Map') !== undefined,
    ({ before, after }) => after.map.version >= before.map.version,
  ),
];

export interface Timeouts {
  readonly giveUpAfter: number;
  readonly lookAfter: number;
}

export const checks = ({ giveUpAfter, lookAfter }: Timeouts): NodeChecks => ({
  stepProperties: [timerBounds({ 'give-up': [giveUpAfter, giveUpAfter], look: lookAfter })],
});

export const endsByDeadline = within<MapService>(
  'a move is committed or aborted within `giveUpAfter`',
  {
    appliesTo: (_, node) => node === service,
    pending: movingEpochs,
    ticks: ({ setting }) => setting.giveUpAfter,
  },
);
