/**
 * Requirements on every key, where the specification looks at one, and on the two phases of a
 * client, which it leaves out.
 */
import {
  durableBeforeSent,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Client } from '../../impl/consistent-hashing/client.ts';
import type { Entry, Message, NamedEntry, Version } from '../../impl/consistent-hashing/message.ts';
import type { RingService } from '../../impl/consistent-hashing/ring-service.ts';
import type { Server } from '../../impl/consistent-hashing/store.ts';
import { pieceOf } from '../../impl/lib/collections/large-map.ts';
import { ignoresStale } from '../lib/stale-messages.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { ownersOf } from './placement.ts';
import { isClient, isServer, service } from './projection.ts';
import { sourcesOf } from './streaming-mapping.ts';

const { received, sent } = messageReaders<Message>();

/** The order of versions, stated without `isNewer`, which it checks. */
function isAfter([count, client, number]: Version, other: Version): boolean {
  if (count !== other[0]) return count > other[0];
  return client === other[1] ? number > other[2] : client > other[1];
}

const absent: Entry = { version: [0, '', 0], value: null };

export function entriesOf({ entries }: Server): readonly NamedEntry[] {
  return [...entries.values()].flatMap((piece) => [...piece]);
}

export function owns({ setting, view, self }: Server, key: string): boolean {
  const owners = ownersOf(setting, view, key);
  return owners.old.includes(self) || owners.new.includes(self);
}

/**
 * The entries that a message of the server's view brings. Of a stream, only the batch at the cursor
 * counts.
 */
function offered(step: NodeStep<Server>): readonly NamedEntry[] {
  const { view, copied } = step.before;
  const write = received(step, 'Write');
  const copy = received(step, 'Copy');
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
  return copy.entries.length === wanted.length && beforeLastPiece < setting.batch;
}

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

/** Whether a majority of the old owners and one of the new owners have at least this version. */
function hasQuorum(
  { setting, view, open }: Client,
  has: ReadonlyMap<string, Version>,
  { version }: Entry,
): boolean {
  const { old, new: next } = ownersOf(setting, view, open?.operation.key ?? '');
  const counts = (node: string): boolean =>
    has.has(node) && !isAfter(version, has.get(node) as Version);
  return [old, next].every((owners) => 2 * owners.filter(counts).length > setting.copies);
}

/** The answers that the client has after the step, if it delivers one. */
function answersAfter(step: NodeStep<Client>): ReadonlyMap<string, Version> {
  const answer = received(step, 'Has');
  const has = new Map(step.before.open?.has);
  return answer === undefined ? has : has.set(answer.source, answer.version);
}

function readsFromQuorum(step: NodeStep<Client>): boolean {
  const has = answersAfter(step);
  const { open } = step.after;
  const { version } = open?.wanted ?? absent;
  const isCovered = (seen: Version): boolean =>
    open?.operation.type === 'put' ? isAfter(version, seen) : !isAfter(seen, version);
  return hasQuorum(step.before, has, absent) && [...has.values()].every(isCovered);
}

function endsWithQuorum(step: NodeStep<Client>): boolean {
  const has = answersAfter(step);
  const newest = [...has.values()].reduce((one, other) => (isAfter(one, other) ? one : other));
  return hasQuorum(step.before, has, step.before.open?.wanted ?? { ...absent, version: newest });
}

function isStale(message: Message, state: Client | Server | RingService): boolean {
  const { version } = state.view;
  if (message.type === 'View') return isClient(message.dest) && message.view.version <= version;
  if (message.type === 'Has')
    return message.view < version || message.number !== (state as Client).number;
  return (message.type === 'Copy' || message.type === 'Ready') && message.view < version;
}

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Server>(
    'a server keeps the newest version that it was sent of each of its keys, deletions included',
    ({ node }) => isServer(node),
    keepsNewest,
  ),
  stepProperty<Server>(
    'a batch is bounded, and has the entries of its pieces that the receiver gains',
    (step) => sent(step, 'Copy').length > 0,
    isRightBatch,
  ),
  // A Write of a newer view is two steps in one: the server stores the view and starts its streams,
  // and then it writes.
  durableBeforeSent<Server>(
    (step) => received(step, 'Write') === undefined || step.before.view === step.after.view,
  ),
  stepProperty<RingService>(
    'the service commits only when every node that may gain keys has streamed them',
    (step) => received(step, 'Ready') !== undefined && step.before.view !== step.after.view,
    (step) => {
      const { awaited, view } = step.before;
      const { source } = received(step, 'Ready') ?? {};
      return awaited.every((node) => node === source || sourcesOf(node, view).size === 0);
    },
  ),
  stepProperty<Client>(
    'a client writes only after it has read from a joint quorum, and nothing older than it has read',
    ({ before, after }) => before.open?.wanted === undefined && after.open?.wanted !== undefined,
    readsFromQuorum,
  ),
  stepProperty<Client>(
    'an operation succeeds only when a joint quorum has its version',
    (step) => outcomeIn(step)?.type === 'ok',
    endsWithQuorum,
  ),
  stepProperty<Client>(
    'in a new view, a client discards its answers and keeps the version that it is writing',
    ({ before, after }) => before.open !== undefined && before.view !== after.view,
    ({ before, after }) =>
      after.open?.has.size === 0 && sameData(after.open.wanted, before.open?.wanted),
  ),
  stepProperty<Client>(
    'the version of a put is unique, even if the client has given up an earlier put',
    (step) => step.after.open?.operation.type === 'put' && sent(step, 'Write').length > 0,
    ({ node, after }) => sameData(after.open?.wanted?.version.slice(1), [node, after.number]),
  ),
];

export const staleMessages = ignoresStale(
  'replies to earlier requests, and messages of older views, are ignored',
  isStale,
);
