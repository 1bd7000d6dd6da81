/**
 * CASPaxos (Rystsov, 2018), a protocol without a leader or a log, as a subject for the benchmark of
 * the fuzzer. For each request a proposer reads the value from a majority of acceptors, changes it,
 * and writes it back.
 */
import {
  call,
  callsOf,
  defineModel,
  type Effect,
  freeClients,
  kv,
  type NodeId,
  type Program,
  type Step,
  usualFaults,
} from '../../../../harness/model-api.ts';

const acceptors = ['s0', 's1', 's2'];
const proposers = ['p0', 'p1'];
const clients = ['a', 'b', 'c'];
const majority = 2;

/** `suffix` is absent in a read. */
type Request = { client: NodeId; number: number; suffix?: string | undefined };
/** The value names the appends that it contains, so that a repeated one has no effect. */
type Value = { text: string | null; appends: readonly string[] };
type Accepted = { accepted: number; value: Value };
type Content =
  | { type: 'Request'; request: Request }
  | { type: 'Reply'; number: number; output: string | null }
  | { type: 'Prepare' | 'Accepted'; ballot: number }
  | ({ type: 'Promise'; ballot: number } & Accepted)
  | { type: 'Accept'; ballot: number; value: Value }
  | { type: 'Conflict'; ballot: number; promised: number };
type Message = Content & { source: NodeId; dest: NodeId };

const empty: Value = { text: null, appends: [] };
const persist = (record: unknown): Effect => ({ kind: 'persist', record });
const send = (source: NodeId, dest: NodeId, content: Content): Effect => ({
  kind: 'send',
  message: Object.assign({ type: content.type, source, dest }, content),
});

type Acceptor = Accepted & { promised: number };

function answer(acceptor: Acceptor, message: Message): Step<Acceptor> | undefined {
  if (message.type !== 'Prepare' && message.type !== 'Accept') return undefined;
  const { ballot, source, dest } = message;
  const { promised, accepted, value } = acceptor;
  if (ballot < promised)
    return {
      state: acceptor,
      effects: [send(dest, source, { type: 'Conflict', ballot, promised })],
    };
  if (message.type === 'Accept') {
    const state = { promised: ballot, accepted: ballot, value: message.value };
    return { state, effects: [persist(state), send(dest, source, { type: 'Accepted', ballot })] };
  }
  const state = { ...acceptor, promised: ballot };
  const promise = send(dest, source, { type: 'Promise', ballot, accepted, value });
  return { state, effects: [persist(state), promise] };
}

interface Proposer {
  readonly self: NodeId;
  readonly phase: 'idle' | 'preparing' | 'accepting';
  readonly ballot: number;
  /** The highest ballot that a conflict has named. */
  readonly highest: number;
  readonly request: Request | undefined;
  readonly proposal: Value;
  readonly promises: ReadonlyMap<NodeId, Accepted>;
  readonly acceptances: ReadonlySet<NodeId>;
}

const idle = () =>
  ({
    phase: 'idle',
    request: undefined,
    proposal: empty,
    promises: new Map<NodeId, Accepted>(),
    acceptances: new Set<NodeId>(),
  }) as const;

/** A new request replaces the current one, whose client will ask again. */
function prepare(proposer: Proposer, request: Request): Step<Proposer> {
  const { self, highest } = proposer;
  const round = 1 + Math.floor(Math.max(proposer.ballot, highest) / proposers.length);
  const ballot = round * proposers.length + proposers.indexOf(self);
  const prepares = acceptors.map((node) => send(self, node, { type: 'Prepare', ballot }));
  const state: Proposer = { ...proposer, ...idle(), phase: 'preparing', ballot, request };
  return { state, effects: [persist(ballot), ...prepares] };
}

function propose(proposer: Proposer, request: Request): Step<Proposer> {
  const { self, ballot } = proposer;
  const promises = [...proposer.promises.values()];
  const latest = promises.reduce((a, b) => (b.accepted > a.accepted ? b : a));
  const isChosen = promises.every((each) => each.accepted === latest.accepted);
  if (request.suffix === undefined && isChosen) return reply(proposer, request, latest.value);
  const { text, appends } = latest.value;
  const name = `${request.client}${request.number}`;
  const isNew = request.suffix !== undefined && !appends.includes(name);
  const value = isNew
    ? { text: (text ?? '') + request.suffix, appends: [...appends, name] }
    : latest.value;
  return {
    state: { ...proposer, phase: 'accepting', promises: new Map(), proposal: value },
    effects: acceptors.map((node) => send(self, node, { type: 'Accept', ballot, value })),
  };
}

function reply(proposer: Proposer, request: Request, { text }: Value): Step<Proposer> {
  const { client, number, suffix } = request;
  const output = suffix === undefined ? text : null;
  const effects = [send(proposer.self, client, { type: 'Reply', number, output })];
  return { state: { ...proposer, ...idle() }, effects };
}

function collect(proposer: Proposer, message: Message): Step<Proposer> | undefined {
  if (message.type === 'Request') return prepare(proposer, message.request);
  const { request, phase, self } = proposer;
  if (!request || !('ballot' in message) || message.ballot !== proposer.ballot) return undefined;
  if (message.type === 'Conflict') {
    const state = { ...proposer, highest: Math.max(proposer.highest, message.promised) };
    const ticks = 2 + proposers.indexOf(self);
    return { state, effects: [{ kind: 'setTimer', timer: 'backoff', ticks }] };
  }
  if (message.type === 'Promise' && phase === 'preparing') {
    const state = {
      ...proposer,
      promises: new Map(proposer.promises).set(message.source, message),
    };
    return state.promises.size < majority ? { state, effects: [] } : propose(state, request);
  }
  if (message.type !== 'Accepted' || phase !== 'accepting') return undefined;
  const state = { ...proposer, acceptances: new Set(proposer.acceptances).add(message.source) };
  return state.acceptances.size < majority
    ? { state, effects: [] }
    : reply(state, request, state.proposal);
}

type Client = { self: NodeId; tries: number; calls: number; request?: Request | undefined };

/** A client turns to the next proposer after a timeout. */
function ask(client: Client, request: Request): Step<Client> {
  const proposer = proposers[client.tries % proposers.length] as NodeId;
  const timer: Effect = { kind: 'setTimer', timer: 'retry', ticks: 10 };
  const effects = [send(client.self, proposer, { type: 'Request', request }), timer];
  return { state: { ...client, calls: request.number, request }, effects };
}

type Of<State, Durable = unknown> = Program<
  State,
  Message,
  Durable,
  { value?: string },
  never,
  Effect
>;

const acceptor: Of<Acceptor, Acceptor> = {
  start: (_, records) => ({
    state: records.at(-1) ?? { promised: 0, accepted: 0, value: empty },
    effects: [],
  }),
  receive: answer,
};

const proposer: Of<Proposer, number> = {
  start: (self, records) => ({
    state: { self, ballot: records.at(-1) ?? 0, highest: 0, ...idle() },
    effects: [],
  }),
  receive: collect,
  timeout: (state) => state.request && prepare(state, state.request),
};

const client: Of<Client> = {
  start: (self) => ({ state: { self, tries: clients.indexOf(self), calls: 0 }, effects: [] }),
  call: (state, { value }) =>
    ask(state, { client: state.self, number: state.calls + 1, suffix: value }),
  timeout: (state) =>
    state.request && ask({ ...state, tries: (state.tries + 1) % proposers.length }, state.request),
  receive(state, message) {
    if (message.type !== 'Reply' || message.number !== state.request?.number) return undefined;
    const done: Effect = { kind: 'complete', outcome: { type: 'ok', output: message.output } };
    return {
      state: { ...state, request: undefined },
      effects: [{ kind: 'cancelTimer', timer: 'retry' }, done],
    };
  },
};

export const model = defineModel({
  name: 'caspaxos',
  replay: {
    protocol: {
      name: 'caspaxos',
      nodes: [...acceptors, ...proposers, ...clients],
      clients,
      program: (node) =>
        acceptors.includes(node) ? acceptor : clients.includes(node) ? client : proposer,
    },
    workload: (world) =>
      freeClients(world, 6).flatMap((node) => [
        call(node, { type: 'get', key: 'x' }),
        call(node, { type: 'append', key: 'x', value: `${node}${callsOf(world, node)}` }),
      ]),
    faults: usualFaults,
    crashable: [...acceptors, ...proposers],
  },
  object: kv,
});
