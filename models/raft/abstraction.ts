/**
 * Maps a world to the state of specs/raft/Raft.tla. A running server maps to its state without the
 * steps that wait for the disk. A server that is down or still starting is crashed, and has only
 * its synced data. `messages` has all messages ever sent, except redirects, session notices and the
 * chunks before a snapshot's last.
 */

import {
  crashDisk,
  type Disk,
  filesOf,
  keyOf,
  type NodeId,
  type NodeWorld,
  type World,
} from 'lockstep/model';
import { type BlockTaken, lastNumber } from '../../impl/lib/client/request-numbers.ts';
import { controlFile } from '../../impl/lib/control-file.ts';
import type { Entry, Request } from '../../impl/raft/command.ts';
import type { InstallSnapshotRequest, Message } from '../../impl/raft/message.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import {
  type Durable,
  follower,
  type Held,
  type Read,
  type Server,
  type Snapshot,
} from '../../impl/raft/server.ts';
import type { Client } from '../../impl/raft/sessions/client.ts';
import type { Machine } from '../../impl/raft/sessions/machine.ts';
import {
  heldLength,
  machineOfChunks,
  nothingHeld,
  withChunk,
} from '../../impl/raft/snapshots/chunks.ts';
import { lastState, recover, statesOf } from '../../impl/raft/storage/storage.ts';
import { cached, cachedBySent, remembered } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { optionsOf, type Setting, settingOf } from './scopes.ts';

export function abstraction(world: World): Readonly<Record<string, unknown>> {
  const { servers, clients } = settingOf(world);
  const shares = servers.map((name) => shareOf(world, viewOf(world, name)));
  const ofClient = (pick: (client: Pick<Client, 'number' | 'open'>) => unknown) =>
    mapOf(clients, (name) => pick(clientOf(nodeOf(world, name))));
  const ofServer = (pick: (share: Share) => unknown) => {
    const images = new Map<NodeId, unknown>();
    for (let i = 0; i < servers.length; i++)
      images.set(servers[i] as NodeId, pick(shares[i] as Share));
    return images;
  };
  return {
    currentTerm: ofServer((share) => share.currentTerm),
    votedFor: ofServer((share) => share.votedFor),
    log: ofServer((share) => share.log),
    snapshot: ofServer((share) => share.snapshot),
    role: ofServer((share) => share.role),
    leader: ofServer((share) => share.leader),
    votes: ofServer((share) => share.votes),
    commitIndex: ofServer((share) => share.commitIndex),
    applied: ofServer((share) => share.applied),
    machine: ofServer((share) => share.machine),
    nextIndex: ofServer((share) => share.nextIndex),
    matchIndex: ofServer((share) => share.matchIndex),
    round: ofServer((share) => share.round),
    reads: ofServer((share) => share.reads),
    messages: messagesOf(world),
    number: ofClient(({ number }) => number),
    waiting: ofClient(({ open }) => open !== undefined),
  };
}

/** A client that is down continues after the numbers that it has reserved. */
function clientOf({ state, records }: NodeWorld): Pick<Client, 'number' | 'open'> {
  if (state !== undefined) return state as Client;
  return { number: lastNumber(records as readonly BlockTaken[]), open: undefined };
}

type Share = Readonly<Record<string, unknown>>;

/** One server's part of the specification's variables. */
function shareOf(world: World, { isUp, server }: View): Share {
  return remembered(isUp ? sharesUp : sharesDown, server, () => {
    const setting = settingOf(world);
    const { servers } = setting;
    const { votes, nextIndex, matchIndex, reads, snapshot } = server;
    // One step changes few of them.
    const copy = (name: string, original: object, convert: () => unknown) =>
      remembered(copiesIn(setting, name), original, convert);
    const ofPeer = (indexes: Server['nextIndex'], first: number) =>
      mapOf(servers, (peer) => indexes[peer] ?? first);
    return {
      currentTerm: server.currentTerm,
      votedFor: server.votedFor ?? 'Nil',
      log: entriesOf(server.log),
      snapshot: copy('snapshot', snapshot, () => snapshotOf(setting, snapshot)),
      role: isUp ? server.role : 'Crashed',
      leader: server.leader ?? 'Nil',
      votes: copy('votes', votes, () => new Set(votes)),
      commitIndex: server.commitIndex,
      applied: server.applied,
      machine: machineOf(setting, server.machine),
      nextIndex: copy('nextIndex', nextIndex, () => ofPeer(nextIndex, 1)),
      matchIndex: copy('matchIndex', matchIndex, () => ofPeer(matchIndex, 0)),
      round: server.round,
      reads: copy('reads', reads, () => new Set(reads.map(readOf))),
    };
  }) as Share;
}
const sharesUp = new WeakMap<object, unknown>();
const sharesDown = new WeakMap<object, unknown>();

export interface View {
  readonly isUp: boolean;
  readonly server: Server;
}

/** A server in its first start counts as up, in its initial state. */
export function viewOf(world: World, name: NodeId): View {
  const { up, state, disk } = nodeOf(world, name);
  const node = state as Node | undefined;
  if (up && node !== undefined && (node.mode === 'running' || node.isNew)) {
    return { isUp: true, server: node.stable };
  }
  return { isUp: false, server: crashedWith(world, name, durableOn(world, disk)) };
}

/** Keyed by setting too, because all clusters share one object for the initial durable state. */
const crashed = cached((_: Setting) => cached((_: Durable) => new Map<NodeId, Server>()));

function crashedWith(world: World, self: NodeId, durable: Durable): Server {
  const setting = settingOf(world);
  return remembered(crashed(setting)(durable), self, () =>
    follower({ self, servers: setting.servers }, durable),
  );
}

export function durablePart({ currentTerm, votedFor, log, snapshot }: Durable): Durable {
  return { currentTerm, votedFor, log, snapshot };
}

/** The durable state after a power failure that loses all unsynced data. */
export function durableOn(world: World, disk: Disk): Durable {
  return remembered(durables, disk, () =>
    lastState(recover(optionsOf(world).log, filesOf(crashDisk(disk)))),
  ) as Durable;
}
const durables = new WeakMap<object, unknown>();

/**
 * The state after each written record, starting from the durable control file, since a later one
 * may merge many records. Empty if the disk has no state.
 */
export function statesWritten(world: World, disk: Disk): readonly Durable[] {
  const control = filesOf(crashDisk(disk)).get(controlFile);
  const files = new Map(filesOf(disk));
  if (control !== undefined) files.set(controlFile, control);
  const recovered = recover(optionsOf(world).log, files);
  return recovered === 'none' || 'refused' in recovered ? [] : statesOf(recovered);
}

export function nodeOf({ nodes }: World, name: NodeId): NodeWorld {
  return nodes.get(name) as NodeWorld;
}

const copies = new WeakMap<object, unknown>();

function entriesOf(log: readonly Entry[]): unknown {
  return remembered(copies, log, () => log.map(entryOf));
}

function entryOf(entry: Entry): unknown {
  const { term, command } = entry;
  return remembered(copies, entry, () => ({
    term,
    command: command === 'NoOp' ? 'NoOp' : requestOf(command),
  }));
}

/** `null` maps to the model value Nil. The specification has no field `opened`. */
export function requestOf(request: Request): unknown {
  const { client, number, operation } = request;
  return remembered(copies, request, () => ({ client, number, operation: plain(operation) }));
}

export function plain(record: object): unknown {
  const fields = Object.entries(record).map(([name, value]) => [name, value ?? 'Nil']);
  return Object.fromEntries(fields);
}

export function readOf({ request, index, round, acks }: Read): unknown {
  return { request: requestOf(request), index, round, acks: new Set(acks) };
}

function snapshotOf(setting: Setting, { index, term, machine }: Snapshot): unknown {
  return { index, term, machine: machineOf(setting, machine) };
}

const bySetting = new Map<Setting, Map<string, WeakMap<object, unknown>>>();

/** The cache for one kind of value whose image depends on the setting. */
function copiesIn(setting: Setting, kind: string): WeakMap<object, unknown> {
  const kinds = remembered(bySetting, setting, () => new Map());
  return remembered(kinds, kind, () => new WeakMap());
}

function machineOf(setting: Setting, machine: Machine): unknown {
  const { keys, clients } = setting;
  return remembered(copiesIn(setting, 'machine'), machine, () => ({
    store: mapOf(keys, (key) => machine.store.get(key) ?? 'Nil'),
    sessions: new Map(
      clients.map((client) => {
        const { number, answer } = machine.sessions.get(client) ?? { number: 0, answer: null };
        return [client, { number, answer: answer ?? 'Nil' }];
      }),
    ),
  }));
}

const unseen = new Set(['SnapshotChunk', 'SnapshotChunkResponse', 'Redirect', 'SessionExpired']);

const messagesOf = cachedBySent((world: World): unknown => {
  const seen = (world.network.everSent as Message[]).filter(({ type }) => !unseen.has(type));
  return new Set(seen.map((message) => bodyOf(world, message)));
});

/** A message as the specification has it: broadcasts and clients' messages have no destination. */
export function bodyOf(world: World, message: Message): unknown {
  return remembered(copies, message, () => {
    const { dest: _, ...undirected } = message;
    switch (message.type) {
      case 'PreVoteRequest':
      case 'RequestVoteRequest':
        return once(undirected);
      case 'ClientRequest':
        return once({ type: message.type, request: requestOf(message.request) });
      case 'ClientResponse': {
        const { type, request, answer } = message;
        return once({ type, request: requestOf(request), answer: answer ?? 'Nil' });
      }
      case 'AppendEntriesRequest':
        return { ...message, entries: entriesOf(message.entries) };
      case 'InstallSnapshotRequest':
        return installation(world, message);
      default:
        return message;
    }
  });
}

/** The same object for equal bodies: copies of one message to several servers are one message. */
function once(body: object): unknown {
  const key = keyOf(body);
  const known = bodies.get(key) ?? body;
  if (bodies.size >= bodiesMax) bodies.clear();
  bodies.set(key, known);
  return known;
}
const bodiesMax = 50_000;
const bodies = new Map<string, object>();

function installation(world: World, message: InstallSnapshotRequest): unknown {
  const { type, source, dest, term } = message;
  const { lastIncludedIndex: index, lastIncludedTerm } = message;
  const machine = machineOfChunks(withChunk(chunksBefore(world, message), message));
  const snapshot = { index, term: lastIncludedTerm, machine };
  return { type, source, dest, term, snapshot: snapshotOf(settingOf(world), snapshot) };
}

/** Equal snapshots have equal chunks, so it does not matter which server sent one. */
function chunksBefore(world: World, { lastIncludedIndex, offset }: InstallSnapshotRequest): Held {
  let held = nothingHeld;
  while (heldLength(held) < offset) {
    const piece = (world.network.everSent as readonly Message[]).find(
      (one) =>
        one.type === 'SnapshotChunk' &&
        one.lastIncludedIndex === lastIncludedIndex &&
        one.offset === heldLength(held) &&
        (one.bytes !== '' || one.pairs !== undefined),
    );
    if (piece?.type !== 'SnapshotChunk')
      throw new TypeError('the last piece of a snapshot without the others');
    held = withChunk(held, piece);
  }
  return held;
}
