/** The stages of the register. */
import {
  call,
  callsOf,
  type Event,
  freeClients,
  type Move,
  type Moves,
  minoritiesOf,
  openOperations,
  register,
  type World,
} from 'lockstep/model';
import { calm, copy, link, longRuns, run, silentRuns, tryCall } from '../directed-runs.ts';
import { callsIn, codeStages, comparedWith, crashes, protocolOf } from '../lab.ts';
import { Client, Server } from './register.ts';

const servers = ['s1', 's2', 's3'];
const clients = ['alice', 'bob'];
const roles = { alice: Client, bob: Client, s1: Server, s2: Server, s3: Server };

/** Values differ, and their order says nothing about their age. */
function calls(world: World, writers: readonly string[]): readonly Event[] {
  return freeClients(world, 4).flatMap((client) => {
    const value = (client === 'alice' ? 'xayb' : 'pzcq')[callsOf(world, client)];
    const writes = writers.includes(client) ? [call(client, { type: 'write', value })] : [];
    return [...writes, call(client, { type: 'read' })];
  });
}

const oneAtATime = (world: World): readonly Event[] =>
  openOperations(world).length > 0 ? [] : calls(world, ['alice']);

/**
 * While clients ask all servers, only a crash of all can lose a value. So that happens after the
 * first call.
 */
function withPowerFailure(world: World): readonly Event[] {
  const node = servers.find((name) => world.nodes.get(name)?.crashes === 0);
  const isDue = node !== undefined && world.history[0]?.outcome !== undefined;
  return isDue ? [{ type: 'crash', node }] : oneAtATime(world);
}

const read = { type: 'read' };
const write = (value: string) => ({ type: 'write', value });

/** The ordered pairs of servers that can answer a round. */
const pairs = servers.flatMap((a) => servers.filter((b) => b !== a).map((b) => [a, b]));
const round = (client: string, quorum: readonly string[]): Moves =>
  quorum.flatMap((server) => [link(client, server), link(server, client)]);
const whole = (client: string, operation: object, quorum: readonly string[]): Moves => [
  tryCall(client, operation),
  ...round(client, quorum),
  ...round(client, quorum),
];

/** By links: after each opening, Bob reads twice, with every choice of the servers that answer. */
const readsAfter = (openings: Readonly<Record<string, Moves>>) =>
  Object.entries(openings).flatMap(([name, opening]) =>
    pairs.flatMap((first) =>
      pairs.map((second) =>
        run(
          `${name}, and Bob reads from ${first} and ${second}`,
          opening,
          whole('bob', read, first),
          whole('bob', read, second),
        ),
      ),
    ),
  );

const left = ['s1', 's2'];
const right = ['s2', 's3'];
const begun = [tryCall('alice', write('x'))];
const rivals = [
  ...begun,
  tryCall('bob', write('p')),
  ...round('alice', left),
  ...round('bob', right),
];
const halfWritten = readsAfter({
  'a write reaches one server': [...begun, ...round('alice', ['s1'])],
  "the second round of Alice's write reaches one server": [
    ...begun,
    ...round('alice', left),
    ...round('alice', ['s1']),
  ],
});
const writtenTwice = readsAfter({
  'two writes overlap': [...rivals, ...round('alice', left), ...round('bob', right)],
  "two writes overlap, Bob's ends first": [
    ...rivals,
    ...round('bob', right),
    ...round('alice', left),
  ],
  'Alice writes after Bob': [
    ...whole('bob', write('p'), right),
    ...whole('alice', write('x'), left),
  ],
});

/** Calls do not overlap in the first stages. */
const ifIdle =
  (client: string, operation: object): Move =>
  (world) =>
    openOperations(world).length > 0 ? [] : [call(client, operation)];
const rounds = (count: number, each: Moves): Moves =>
  Array.from({ length: count }, () => each).flat();
const alone = (client: string, operation: object): Moves => [
  ifIdle(client, operation),
  ...rounds(2, round(client, servers)),
];

/** Leaves a copy of every reply in the network. */
const copied = (client: string, operation: object): Moves => [
  ifIdle(client, operation),
  ...rounds(
    2,
    servers.flatMap((each) => [link(client, each), copy(each, client), link(each, client)]),
  ),
];

/**
 * The copies arrive in a later call, in each of its rounds. That call then ends, or its requests go
 * on waiting.
 */
const lateReplies = (name: string, client: string, opening: Moves) =>
  [0, 1].flatMap((before) =>
    [0, 2].map((after) =>
      run(
        `old replies arrive in round ${before + 1} of ${name}${after > 0 ? ', which goes on' : ''}`,
        opening,
        rounds(before, round(client, servers)),
        rounds(
          2,
          servers.map((server) => link(server, client)),
        ),
        rounds(after, round(client, servers)),
        alone('bob', read),
      ),
    ),
  );
const late = [
  // The shortest comes first, because its failure is easier to read.
  run(
    "a late reply of s3 arrives in Alice's second write",
    begun,
    round('alice', left),
    link('alice', 's3'),
    round('alice', left),
    ifIdle('alice', write('y')),
    round('alice', [...left, 's1']),
    link('s3', 'alice'),
    ifIdle('bob', read),
    rounds(2, round('bob', right)),
  ),
  ...lateReplies("Alice's second write", 'alice', [
    ...copied('alice', write('x')),
    ifIdle('alice', write('y')),
  ]),
  ...lateReplies("Bob's second read", 'bob', [
    ...copied('bob', read),
    ...alone('alice', write('x')),
    ifIdle('bob', read),
  ]),
];
const long = longRuns(
  (turn) => [tryCall('alice', write(`v${turn}`)), calm(), tryCall('bob', read)],
  50,
);

export const stages = codeStages(
  {
    name: 'lab-register',
    replay: {
      protocol: protocolOf(roles, clients),
      workload: oneAtATime,
      faults: ['reordering'],
      eventsMax: 50,
    },
    object: register(null),
  },
  [
    {
      faults: ['duplication'],
      runs: [...late, ...silentRuns(Object.keys(roles), begun, false), ...long],
    },
    { faults: ['loss'], runs: silentRuns(Object.keys(roles), begun, true) },
    { faults: crashes, crashable: servers, crashesMax: 6, workload: withPowerFailure },
    { survives: minoritiesOf(servers), crashesMax: 3, workload: oneAtATime },
    { workload: (world) => calls(world, ['alice']), eventsMax: 80, runs: halfWritten },
    { workload: (world) => calls(world, clients), eventsMax: 120, runs: writtenTwice },
  ],
);

export const comparisons = comparedWith(stages, {
  config: 'Register.cfg',
  variables: { calls: callsIn },
});
