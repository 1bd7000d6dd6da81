/** Properties of the mechanisms below the specifications: the backlog, the index, and the refreshing of maps. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Backlog } from '../../impl/range-partitioning/backlog.ts';
import type { Client } from '../../impl/range-partitioning/client.ts';
import type { MapService } from '../../impl/range-partitioning/map-service.ts';
import {
  keyOf,
  type Message,
  type NamedEntry,
  type NamedVersion,
} from '../../impl/range-partitioning/message.ts';
import { type Range, rangeOf, type ShardMap } from '../../impl/range-partitioning/shard-map.ts';
import { type Server, versionOf } from '../../impl/range-partitioning/shards.ts';
import { ignoresStale } from '../lib/stale-messages.ts';
import { isTimer, messageReaders, persistsFirst } from '../lib/step-io.ts';
import { isClient, isServer, serverOf, service } from './projection.ts';

export const { received, sent } = messageReaders<Message>();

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
    const [needed, pending] = [neededAfter(step, epoch), pendingIn(backlog)];
    const acknowledged = new Map(copied?.epoch === epoch ? copied.versions : []);
    for (const [name, version] of needed)
      if (Math.max(pending.get(name) ?? 0, acknowledged.get(name) ?? 0) < version)
        return `version ${version} of "${name}" is neither in the backlog nor acknowledged`;
    const extra = [...pending.keys()].find((name) => !needed.has(name));
    if (extra !== undefined) return `"${extra}" is in the backlog without need`;
  }
  return true;
}

/** A pass ends when the backlog has another one. */
function detectsStalls(step: NodeStep<Server>): boolean {
  return [...step.after.backlogs].every(([epoch, { pass, isStalled }]) => {
    const old = step.before.backlogs.get(epoch);
    if (old === undefined) return !isStalled;
    return (
      isStalled === (old.isStalled || (pass !== old.pass && 2 * pass.length > old.pass.length))
    );
  });
}

const ofMove: readonly StepProperty[] = [
  stepProperty<Server>(
    'Ready is sent only for a fenced range of which the next owner has every key',
    (step) => sent(step, 'Ready').length > 0,
    isHandedOver,
  ),
  stepProperty<Server>(
    'an entry is in the backlog from its write until the next owner acknowledges that version',
    ({ node, after }) => isServer(node) && after.backlogs.size > 0,
    keepsBacklogs,
  ),
  stepProperty<Server>(
    'a copy has stalled once a pass has more than half the entries of the one before',
    ({ node, after }) => isServer(node) && after.backlogs.size > 0,
    detectsStalls,
  ),
  stepProperty<Server>(
    'the fence timer fences a range exactly if its backlog fits into a batch or has stalled',
    (step) => isTimer(step, 'fence'),
    ({ event, before, after }) => {
      const epoch = Number(event.type === 'timer' && event.timer.split(' ')[1]);
      const backlog = before.backlogs.get(epoch);
      if (backlog === undefined) return 'the timer has outlived its move';
      const isDue = backlog.isStalled || pendingIn(backlog).size <= before.setting.batch;
      return after.fenced.has(epoch) === isDue;
    },
  ),
  stepProperty<Server>(
    'an acknowledgement causes a Copy exactly if it shortens the backlog and leaves some of it',
    (step) => received(step, 'Copied') !== undefined,
    (step) => {
      const epoch = received(step, 'Copied')?.epoch ?? 0;
      const [old, next] = [step.before.backlogs.get(epoch), step.after.backlogs.get(epoch)];
      const goesOn = next !== undefined && !sameData(old, next) && pendingIn(next).size > 0;
      return sent(step, 'Copy').length === Number(goesOn);
    },
  ),
  stepProperty<Server>(
    'an acknowledgement of the batch at the cursor removes the versions that it covers, whatever was written elsewhere',
    (step) => isServer(step.node) && step.before.backlogs.has(received(step, 'Copied')?.epoch ?? 0),
    (step) => {
      const { epoch = 0, versions } = received(step, 'Copied') ?? {};
      const stored = new Map(versions);
      const isCovered = ([name, version]: NamedVersion): boolean =>
        (stored.get(name) ?? 0) >= version;
      const { pass, cursor } = step.before.backlogs.get(epoch) as Backlog;
      const batch = pass.slice(cursor, cursor + step.before.setting.batch);
      const left = step.after.backlogs.get(epoch) as Backlog;
      const isDone = (entry: NamedVersion): boolean => pendingIn(left).get(entry[0]) !== entry[1];
      return !batch.every(isCovered) || (batch.every(isDone) && ![...left.written].some(isCovered));
    },
  ),
  stepProperty<Server>(
    'a Copy has a full batch, or the whole backlog',
    (step) => sent(step, 'Copy').length > 0,
    (step) =>
      sent(step, 'Copy').every(({ epoch, entries }) => {
        const { size } = pendingIn(step.after.backlogs.get(epoch) as Backlog);
        return entries.length === Math.min(size, step.after.setting.batch);
      }),
  ),
  stepProperty<Server>(
    'the next owner keeps the newer of each copied entry and its own, and acknowledges the copied versions',
    (step) => sent(step, 'Copied').length > 0,
    (step) => {
      const { entries = [] } = received(step, 'Copy') ?? {};
      const versions = entries.map(([name, { version }]) => [name, version] as const);
      const isNewest = ([name, version]: NamedVersion): boolean =>
        versionOf(step.after, name) === Math.max(version, versionOf(step.before, name));
      return versions.every(isNewest) && sameData(sent(step, 'Copied')[0]?.versions, versions);
    },
  ),
];

const ofRouting: readonly StepProperty[] = [
  stepProperty<Server>(
    'a server makes its entries, its map and its fences durable before it sends anything',
    ({ node, before, after }) =>
      isServer(node) && (before.entries !== after.entries || before.fenced !== after.fenced),
    persistsFirst,
  ),
  stepProperty<Server>(
    'a server refuses exactly the requests for epochs that it does not serve, and refreshes its map if the epoch is newer',
    (step) => (received(step, 'Request') ?? received(step, 'Scan')) !== undefined,
    (step) => {
      const request = received(step, 'Request') ?? received(step, 'Scan');
      if (request === undefined) return false;
      const { self, map, fenced, entries } = step.before;
      const range = rangeWith(map, request.type === 'Scan' ? request.from : request.operation.key);
      const isServed =
        range.owner === self && range.epoch === request.epoch && !fenced.has(range.epoch);
      const isRefused = sent(step, 'Refused')[0]?.number === request.number;
      const isLate = request.number < versionOf(step.before, `client ${request.source}`);
      if ((isLate || isRefused) && step.after.entries !== entries) return 'the request took effect';
      if (isServed) return isLate || !isRefused;
      return isRefused && sent(step, 'Look').length === Number(request.epoch > map.version);
    },
  ),
  stepProperty<Server>(
    'a page has at most one batch, and ends early only if it is full or its range ends',
    (step) => sent(step, 'Page').length > 0,
    (step) => {
      const { setting, map } = step.after;
      const rowsMax = Math.min(setting.batch, received(step, 'Scan')?.limit ?? 0);
      return sent(step, 'Page').every(
        ({ rows, next }) =>
          rows.length === rowsMax ||
          (rows.length < rowsMax && (next === null || rangeWith(map, next).from === next)),
      );
    },
  ),
  stepProperty<MapService>(
    'the map service answers a Look exactly if it has a newer map',
    (step) => received(step, 'Look') !== undefined,
    (step) => {
      const { source, version = 0 } = received(step, 'Look') ?? {};
      const { map } = step.after;
      const answers = sent(step, 'Map').map((answer) => [answer.dest, answer.map]);
      return sameData(answers, version < map.version ? [[source, map]] : []);
    },
  ),
  stepProperty<MapService>(
    'a new map is durable first, and is sent to the servers of every range that changed',
    ({ node, before, after }) => node === service && before.map !== after.map,
    (step) => {
      const [old, next] = [step.before.map, step.after.map];
      const notIn = (map: ShardMap) => (range: Range) =>
        !sameData(rangeOf(map, range.epoch), range);
      const changed = [...old.ranges.filter(notIn(next)), ...next.ranges.filter(notIn(old))];
      const isInformed = (server: string): boolean =>
        sent(step, 'Map').some(({ dest, map }) => dest === server && map === next);
      const holders = changed.flatMap(({ owner, to }) => [owner, to ?? owner]);
      return persistsFirst(step) && holders.every(isInformed);
    },
  ),
  stepProperty<Client>(
    'a client refreshes its map when it is refused, and sends its open request at once for a new map or cursor',
    ({ node, event }) => isClient(node) && event.type === 'deliver',
    (step) => {
      const { before, after } = step;
      const offered = received(step, 'Map')?.map.version ?? 0;
      if (after.map.version !== Math.max(offered, before.map.version))
        return 'it does not have the newest map';
      const isRefused = received(step, 'Refused')?.number === before.number;
      const isNew =
        after.open !== undefined && (after.map !== before.map || after.open !== before.open);
      return (
        sent(step, 'Look').length === Number(isRefused) &&
        sent(step, 'Request', 'Scan').length === Number(isNew) &&
        sent(step, 'Look').every(({ version }) => version === after.map.version)
      );
    },
  ),
];

export const propertiesInSoak: readonly StepProperty[] = [...ofMove, ...ofRouting];

function isStale(message: Message, state: Client | Server | MapService): boolean {
  if (message.type === 'Map') return message.map.version <= state.map.version;
  if (message.type === 'Answer' || message.type === 'Page' || message.type === 'Refused')
    return message.number !== (state as Client).number;
  const isOfMove = message.type === 'Copy' || message.type === 'Copied' || message.type === 'Ready';
  return isOfMove && !rangeOf(state.map, message.epoch)?.to;
}

export const stepProperties: readonly StepProperty[] = [
  ...propertiesInSoak,
  ignoresStale(
    'old maps, replies to earlier requests and messages of other moves are ignored',
    isStale,
  ),
];
