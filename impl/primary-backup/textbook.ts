/**
 * Primary-backup replication as the textbook has it. Each action of TextbookPrimaryBackup.tla is a
 * function of the same name, which returns `undefined` if a guard is false. Each variable is a
 * field. A guard that a message is in `messages` has no line here: its arrival calls `receive`.
 */
import { cancelTimer, complete, persist, send, setTimer } from '../lib/effects.ts';
import { andThen, forEachItem } from '../lib/steps.ts';
import type { Effect, Envelope, NodeId, Program, Protocol, Step } from '../protocol.ts';

interface Entry {
  readonly client: NodeId;
  readonly value: string;
}

export interface Server {
  readonly self: NodeId;
  /** The servers that are this one's backups while it is the primary. */
  readonly backups: readonly NodeId[];
  readonly role: 'primary' | 'backup';
  readonly epoch: number;
  readonly log: readonly Entry[];
  readonly held: ReadonlyMap<NodeId, number>;
}

interface Client {
  readonly self: NodeId;
  /** The value that it is writing. */
  readonly open: string | null;
}

/** A call appends a value, and returns all values of the log up to that one. */
export interface Operation {
  readonly value: string;
}

interface Bodies {
  readonly Write: string;
  readonly Log: { readonly epoch: number; readonly log: readonly Entry[] };
  readonly Have: number;
  readonly Written: readonly Entry[];
}

type Of<Type extends keyof Bodies> = Envelope & {
  readonly type: Type;
  readonly body: Bodies[Type];
};
type Message = Of<'Write'> | Of<'Log'> | Of<'Have'> | Of<'Written'>;
type Next = Step<Server> | undefined;

/** Every change is on disk before the next message leaves. */
function saved(state: Server): Step<Server> {
  return { state, effects: [persist(state)] };
}

function sending(server: Server, message: Omit<Message, 'source'>): Step<Server> {
  return { state: server, effects: [send({ ...message, source: server.self })] };
}

/** @spec TextbookPrimaryBackup!Write */
function write(client: Client, servers: readonly NodeId[]): Step<Client> {
  const { self: source, open: body } = client;
  const requests = servers.map((dest) => send({ type: 'Write', source, dest, body }));
  return { state: client, effects: [...requests, setTimer('repeat', 10)] };
}

/** @spec TextbookPrimaryBackup!Accept */
function accept(server: Server, { source: client, body: value }: Of<'Write'>): Next {
  if (server.role !== 'primary') return undefined;
  if (server.log.some((entry) => entry.value === value)) return undefined;
  return saved({ ...server, log: [...server.log, { client, value }] });
}

/** @spec TextbookPrimaryBackup!Ship */
function ship(server: Server, dest: NodeId): Next {
  if (server.role !== 'primary') return undefined;
  return sending(server, { type: 'Log', dest, body: { epoch: server.epoch, log: server.log } });
}

/** @spec TextbookPrimaryBackup!Replicate */
function replicate(server: Server, { body: { epoch, log } }: Of<'Log'>): Next {
  if (epoch < server.epoch) return undefined;
  if (epoch === server.epoch && log.length <= server.log.length) return undefined;
  return saved({ ...server, epoch, log });
}

/** @spec TextbookPrimaryBackup!Confirm */
function confirm(server: Server, { source, body }: Of<'Log'>): Next {
  if (body.epoch !== server.epoch) return undefined;
  return sending(server, { type: 'Have', dest: source, body: server.log.length });
}

/** @spec TextbookPrimaryBackup!Count */
function count(server: Server, { source, body: length }: Of<'Have'>): Next {
  if (length <= server.held.get(source)!) return undefined;
  return saved({ ...server, held: new Map(server.held).set(source, length) });
}

/** @spec TextbookPrimaryBackup!Acknowledge */
function acknowledge(server: Server, place: number): Next {
  if (server.role !== 'primary') return undefined;
  if (!server.backups.every((backup) => server.held.get(backup)! >= place)) return undefined;
  const dest = server.log[place - 1]!.client;
  return sending(server, { type: 'Written', dest, body: server.log.slice(0, place) });
}

/**
 * No server can test that this is the only failover. The operator must make sure of it.
 * @spec TextbookPrimaryBackup!Promote
 */
function promote(server: Server): Step<Server> {
  return saved({ ...server, role: 'primary', epoch: 2 });
}

// When each action is taken. `andThen(step, action)` continues a step with a further action, if
// that is enabled, and `forEachItem` does so for each item of a list.

/** Only clients have timers. A repeated write makes the primary repeat whatever is missing. */
function onWrite(server: Server, message: Of<'Write'>): Next {
  const accepted = accept(server, message) ?? { state: server, effects: [] };
  const place = accepted.state.log.findIndex(({ value }) => value === message.body) + 1;
  return andThen(
    accepted,
    (state) =>
      acknowledge(state, place) ?? forEachItem({ state, effects: [] }, state.backups, ship),
  );
}

function onHave(server: Server, message: Of<'Have'>): Next {
  const counted = count(server, message);
  const places = server.log.map((_, index) => index + 1).slice(server.held.get(message.source));
  return counted && forEachItem(counted, places, acknowledge);
}

function serverReceives(server: Server, message: Message): Next {
  if (message.type === 'Write') return onWrite(server, message);
  if (message.type === 'Have') return onHave(server, message);
  if (message.type !== 'Log') return undefined;
  const replicated = replicate(server, message) ?? { state: server, effects: [] };
  return andThen(replicated, (state) => confirm(state, message));
}

function clientReceives(client: Client, { body }: Of<'Written'>): Step<Client> | undefined {
  const output = body.map(({ value }) => value);
  if (output.at(-1) !== client.open) return undefined;
  const effects = [cancelTimer('repeat'), complete({ type: 'ok', output })];
  return { state: { ...client, open: null }, effects };
}

/** The first server is the founder. Any input to another server is the order to promote it. */
export function textbookPrimaryBackup(
  servers: readonly NodeId[],
  clients: readonly NodeId[],
): Protocol {
  const first = (self: NodeId): Server => ({
    self,
    backups: servers.slice(1).filter((other) => other !== self),
    role: self === servers[0] ? 'primary' : 'backup',
    epoch: 1,
    log: [],
    held: new Map(servers.map((other) => [other, 0])),
  });
  const server: Program<Server, Message, Server, never, unknown, Effect> = {
    start: (self, records) => ({ state: records.at(-1) ?? first(self), effects: [] }),
    receive: serverReceives,
    input: promote,
  };
  const client: Program<Client, Of<'Written'>, never, Operation, never, Effect> = {
    start: (self) => ({ state: { self, open: null }, effects: [] }),
    call: (state, { value }) => write({ ...state, open: value }, servers),
    timeout: (state) => write(state, servers),
    receive: clientReceives,
  };
  return {
    name: 'primary-backup/textbook',
    nodes: [...servers, ...clients],
    clients,
    program: (node) => (servers.includes(node) ? server : client),
  };
}
