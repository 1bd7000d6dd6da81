/** Properties of the servers and of the ring service. They cover every key, while the specification looks at one. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Entry, Message, NamedEntry, Version } from '../../impl/consistent-hashing/message.ts';
import type { RingService } from '../../impl/consistent-hashing/ring-service.ts';
import type { Server } from '../../impl/consistent-hashing/store.ts';
import { pieceOf, pieces, valueAt } from '../../impl/lib/collections/large-map.ts';
import { isTimer, messageReaders, persistsFirst } from '../lib/step-io.ts';
import { ownersOf } from './placement.ts';
import { isServer, service } from './projection.ts';
import { sourcesOf } from './streaming-mapping.ts';

export const { received, sent } = messageReaders<Message>();

/** The order of versions, stated without `isNewer`, which it checks. */
export function isAfter([count, client, number]: Version, other: Version): boolean {
  if (count !== other[0]) return count > other[0];
  return client === other[1] ? number > other[2] : client > other[1];
}

export const absent: Entry = { version: [0, '', 0], value: null };

export function entriesOf({ entries }: Server): readonly NamedEntry[] {
  return [...entries.values()].flatMap((piece) => [...piece]);
}

/** The old nodes whose stream the server has not finished. */
export function unfinished({ self, view, copied }: Server): readonly string[] {
  return [...sourcesOf(self, view)].filter((node) => (copied.get(node) ?? 0) < pieces);
}

export const needsData = (server: Server): boolean =>
  2 * unfinished(server).length >= server.setting.copies;

export function owns({ setting, view, self }: Server, key: string): boolean {
  const owners = ownersOf(setting, view, key);
  return owners.old.includes(self) || owners.new.includes(self);
}

/** The entries that a message of the server's view brings. Of a stream, only the batch at the cursor counts. */
function offered(step: NodeStep<Server>): readonly NamedEntry[] {
  const { view, copied } = step.before;
  const [write, copy] = [received(step, 'Write'), received(step, 'Copy')];
  if (write !== undefined)
    return write.view.version < view.version ? [] : [[write.key, write.entry]];
  const isNext = copy?.view === view.version && copy.piece === (copied.get(copy.source) ?? 0);
  return isNext ? copy.entries : [];
}

function keepsNewest(step: NodeStep<Server>): string | true {
  const { before, after } = step;
  if (before.entries === after.entries && offered(step).length === 0) return true;
  const wanted = new Map(
    entriesOf(before).filter(([key]) => before.view === after.view || owns(after, key)),
  );
  for (const [key, entry] of offered(step))
    if (isAfter(entry.version, (wanted.get(key) ?? absent).version)) wanted.set(key, entry);
  const actual = new Map(entriesOf(after));
  const key = [...wanted.keys(), ...actual.keys()].find(
    (k) => !sameData(wanted.get(k), actual.get(k)),
  );
  if (key === undefined) return true;
  return `"${key}" is ${JSON.stringify(actual.get(key))}, not ${JSON.stringify(wanted.get(key))}`;
}

function isRightBatch(step: NodeStep<Server>): string | boolean {
  const [copy] = sent(step, 'Copy');
  if (copy === undefined || copy.piece !== received(step, 'Fetch')?.piece) return false;
  const { setting, view, self } = step.after;
  const wanted = entriesOf(step.after).filter(([key]) => {
    if (pieceOf(key) < copy.piece || pieceOf(key) >= copy.next) return false;
    const { old, new: next } = ownersOf(setting, view, key);
    return old.includes(self) && next.includes(copy.dest) && !old.includes(copy.dest);
  });
  const lacking = wanted.find(([key, entry]) => !sameData(new Map(copy.entries).get(key), entry));
  if (lacking !== undefined) return `the batch lacks "${lacking[0]}"`;
  const beforeLastPiece = wanted.filter(([key]) => pieceOf(key) < copy.next - 1).length;
  const isFull = copy.next === pieces || wanted.length >= setting.batch;
  return copy.entries.length === wanted.length && beforeLastPiece < setting.batch && isFull;
}

const ofServer: readonly StepProperty[] = [
  stepProperty<Server>(
    'a server keeps the newest version that it was sent of each of its keys, deletions included',
    ({ node }) => isServer(node),
    keepsNewest,
  ),
  stepProperty<Server>(
    'a server makes each change durable before it sends anything',
    ({ node, before, after }) => isServer(node) && before !== after,
    persistsFirst,
  ),
  stepProperty<Server>(
    'a batch is full, and has exactly the entries of its pieces that the receiver gains',
    (step) => sent(step, 'Copy').length > 0,
    isRightBatch,
  ),
  stepProperty<Server>(
    'a server answers a request in the view of the request, or else sends its newer view',
    (step) =>
      (received(step, 'Read') ?? received(step, 'Write') ?? received(step, 'Fetch')) !== undefined,
    (step) => {
      const request = received(step, 'Read') ?? received(step, 'Write') ?? received(step, 'Fetch');
      const [reply, ...more] = sent(step, 'Has', 'Copy', 'View');
      const { view, entries } = step.after;
      if (request === undefined || reply?.dest !== request.source || more.length > 0) return false;
      if (reply.type === 'View')
        return view.version > request.view.version && sameData(reply.view, view);
      if (reply.view !== view.version || view.version !== request.view.version) return false;
      if (request.type === 'Fetch' || reply.type === 'Copy') return true;
      const { version, value } = valueAt(entries, request.key) ?? absent;
      const hasValue = request.type === 'Write' || reply.value === value;
      return reply.number === request.number && sameData(reply.version, version) && hasValue;
    },
  ),
  stepProperty<Server>(
    'only an accepted batch causes the next Fetch of its stream, and the last one causes Ready',
    (step) => received(step, 'Copy') !== undefined,
    (step) => {
      const { before, after } = step;
      const { source = '', next } = received(step, 'Copy') ?? {};
      const replies = sent(step, 'Fetch', 'Ready').map((reply) =>
        reply.type === 'Fetch' ? `${reply.dest} ${reply.piece}` : 'Ready',
      );
      if (before.copied.get(source) === after.copied.get(source)) return replies.length === 0;
      if (!needsData(after)) return sameData(replies, ['Ready']);
      return sameData(replies, next === pieces ? [] : [`${source} ${next}`]);
    },
  ),
];

const ofService: readonly StepProperty[] = [
  stepProperty<RingService>(
    'the service commits exactly when every node that may gain keys is ready for this view',
    (step) => step.node === service && received(step, 'Ready') !== undefined,
    (step) => {
      const { before, after } = step;
      const { source, view } = received(step, 'Ready') ?? {};
      if (view !== before.view.version) return sameData(after, before);
      const awaited = before.awaited.filter((node) => node !== source);
      const { old, new: next } = before.view;
      const mayGain = (node: string): boolean =>
        next.includes(node) && (!old.includes(node) || !old.every((one) => next.includes(one)));
      if (sameData(old.toSorted(), next.toSorted()) || awaited.some(mayGain))
        return after.view === before.view && sameData(after.awaited, awaited);
      return sameData(after.view, { version: view + 1, old: next, new: next });
    },
  ),
  stepProperty<RingService>(
    'a new view is durable first, and every server is awaited for it',
    ({ node, before, after }) => node === service && before.view !== after.view,
    (step) => persistsFirst(step) && sameData(step.after.awaited, step.after.setting.servers),
  ),
  stepProperty<RingService>(
    'the service sends its view to the awaited servers, and to each client that asks',
    ({ node }) => node === service,
    (step) => {
      const { before, after } = step;
      const asker = received(step, 'Look')?.source;
      const awaited = before.view !== after.view || isTimer(step, 'tell') ? after.awaited : [];
      const wanted = (asker === undefined ? awaited : [asker]).map((dest) => [dest, after.view]);
      return sameData(
        sent(step, 'View').map(({ dest, view }) => [dest, view]),
        wanted,
      );
    },
  ),
];

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<RingService>(
    'both rings of a view have a different node for each copy',
    (_, node) => node === service,
    ({ view, setting }) =>
      [view.old, view.new].every(
        (ring) => new Set(ring).size === ring.length && ring.length >= setting.copies,
      ),
  ),
];

export const serverProperties: readonly StepProperty[] = [...ofServer, ...ofService];
