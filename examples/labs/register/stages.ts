/** The stages of the register. */
import {
  call,
  callsOf,
  type Event,
  freeClients,
  type Moves,
  minoritiesOf,
  openOperations,
  register,
  type World,
} from 'lockstep/model';
import { calm, link, longRuns, run, silentRuns, tryCall } from '../directed-runs.ts';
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

/** While clients ask all servers, only a crash of all can lose a value. So that happens after the first call. */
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
          `${name}, and reads from ${first} and ${second}`,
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
  'its second round reaches one server': [
    ...begun,
    ...round('alice', left),
    ...round('alice', ['s1']),
  ],
});
const writtenTwice = readsAfter({
  'two writes overlap': [...rivals, ...round('alice', left), ...round('bob', right)],
  'they end in the other order': [...rivals, ...round('bob', right), ...round('alice', left)],
  'Alice writes after Bob': [
    ...whole('bob', write('p'), right),
    ...whole('alice', write('x'), left),
  ],
});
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
    { faults: ['duplication'], runs: [...silentRuns(Object.keys(roles), begun, false), ...long] },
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
