/** `role` and `TypesOf`. test/types/ compiles this file, for its assertions about types. */
import { expect, expectTypeOf, test } from 'vitest';
import {
  apply,
  createWorld,
  defineModel,
  nodeInvariant,
  type Program,
  type Protocol,
  role,
  type TypesOf,
  type World,
} from '../../../harness/model-api.ts';

type Ping = { type: 'Ping'; source: string; dest: string };
const server: Program<{ total: number }, Ping, number> = {
  start: (_, records) => ({
    state: { total: records.length },
    effects: [{ kind: 'persist', record: 7 }],
  }),
  receive: () => undefined,
};
const client: Program<{ asked: boolean }, Ping, never, { type: 'ask' }> = {
  start: () => ({ state: { asked: false }, effects: [] }),
  receive: () => undefined,
};
const protocol: Protocol<typeof server | typeof client> = {
  name: 'pings',
  nodes: ['server', 'client'],
  clients: ['client'],
  program: (node) => (node === 'server' ? server : client),
};
const servers = role(protocol, 'total');
const world = createWorld(protocol);

test('a role reads the state and the records of its nodes', () => {
  expect(servers.state(world, 'server')).toEqual({ total: 0 });
  expect(servers.records(world, 'server')).toEqual([7]);
  expectTypeOf(servers.state(world, 'server')).toEqualTypeOf<{ total: number } | undefined>();
  expectTypeOf(servers.records(world, 'server')).toEqualTypeOf<readonly number[]>();
});

test('a node that is down has no state, but keeps its records', () => {
  const crashed = apply(world, { type: 'crash', node: 'server' })!;
  expect([servers.state(crashed, 'server'), servers.records(crashed, 'server')]).toEqual([
    undefined,
    [7],
  ]);
});

test('a wrong node is an error that names it', () => {
  expect(() => servers.state(world, 'client')).toThrow(/'client' has another role.*'total'/);
  expect(() => servers.records(world, 'sever')).toThrow("pings has no node 'sever'");
});

test('a role selects its nodes for a property, and gives it their type', () => {
  expect([{ total: 1 }, { asked: true }].map((state) => servers.appliesTo(state as never))).toEqual(
    [true, false],
  );
  nodeInvariant('counts', servers.appliesTo, (state) => {
    expectTypeOf(state).toEqualTypeOf<{ total: number }>();
    return true;
  });
  // @ts-expect-error No role has this field.
  role(protocol, 'totl');
});

test('a model accepts callbacks that declare the types of its protocol, and those that do not', () => {
  type Pings = TypesOf<typeof protocol>;
  expectTypeOf<Pings['operation']>().toEqualTypeOf<{ type: 'ask' }>();
  expectTypeOf<World<Pings>['network']['inFlight']>().toEqualTypeOf<readonly Ping[]>();
  const model = defineModel({
    name: 'pings',
    replay: {
      protocol,
      faults: [],
      workload: (_: World<Pings>) => [],
      // A wrapper may add types of messages, so the protocol's types are not imposed.
      settled: ({ network }) => network.inFlight.every(({ type }) => type !== 'MessagePiece'),
    },
  });
  expect(model.replay.workload(world)).toEqual([]);
});
