/**
 * The mapping to specs/cops-causal/Cops.tla. The shards' variables come from their records. `seen`
 * comes from the clients' history, and so is independent of the contexts that the code keeps.
 */
import {
  type ActionOf,
  defineSignature,
  lastOperation,
  type MappingContext,
  type RecordedOperation,
  stutter,
  type World,
} from 'lockstep/model';
import type { Client } from '../../impl/cops-causal/client.ts';
import type {
  Dependency,
  LastPut,
  LogRecord,
  Message,
  MessageOf,
  Operation,
  Output,
} from '../../impl/cops-causal/message.ts';
import { blockSize } from '../../impl/lib/client/request-numbers.ts';
import { mapOf } from '../lib/collections.ts';
import { layoutOf, shardsOf } from './settings.ts';

const spec = defineSignature({
  module: 'Cops',
  variables: ['requests', 'writes', 'applied', 'clock', 'checkpoint', 'session', 'calls'],
  actions: {
    SendPut: ['c', 'k'],
    FinishPut: ['c', 'v', 'h'],
    Read: ['c', 'keys', 'versions', 'h'],
    Move: ['c', 'd'],
    Put: ['r'],
    Apply: ['d', 'v'],
    AdvanceClock: ['s', 'v'],
    Collect: ['v'],
    GiveUp: ['c'],
    Crash: ['c'],
  },
});
type Actions = readonly ActionOf<typeof spec>[];

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const layout = layoutOf(world);
    const clients = <T>(read: (client: string) => T) => mapOf(world.protocol.clients, read);
    const requests = mapOf(putsIn(world), (put) => requestOf(world, put));
    const accepted = shardsOf(layout).flatMap((shard) =>
      recordsOf(world, shard).flatMap((record) => ('put' in record ? [record.put as LastPut] : [])),
    );
    const sites = Object.entries(layout.sites);
    return {
      requests: new Set(requests.values()),
      writes: new Map(accepted.map((put) => [put.version, requests.get(messageOf(world, put))])),
      applied: new Map(sites.map(([site, shards]) => [site, new Set(versionsAt(world, shards))])),
      clock: new Map(shardsOf(layout).map((shard, index) => [index, clockOf(world, shard)])),
      checkpoint: checkpointOf(world),
      session: clients((client) => sessionOf(world, client)),
      calls: clients(
        (client) =>
          putsIn(world).filter(({ source }) => source === client).length +
          completed(world.history, client).filter(({ type }) => type !== 'put').length,
      ),
    };
  },
  actions: {
    call: actionsOf,
    deliver: actionsOf,
    // A timer only repeats messages, but a crash may interrupt its step.
    timer: stutter,
    input: ({ node, before }) =>
      clientOf(before, node)?.open?.type === 'put' ? [['GiveUp', node]] : [],
    crash: ({ node, after }) => (after.protocol.clients.includes(node) ? [['Crash', node]] : []),
  },
});

function actionsOf(context: MappingContext): Actions {
  const { node, event, effects, before, after } = context;
  return effects.flatMap((effect): Actions => {
    if (effect.kind === 'complete') return [completion(context, effect.outcome)];
    if (effect.kind === 'send') {
      const message = effect.message as Message;
      const isNew = event.type === 'call' && message.type === 'Put';
      return isNew ? [['SendPut', node, keyNumber(after, message.key)]] : [];
    }
    const record = effect.kind === 'persist' ? (effect.record as LogRecord) : undefined;
    if (record?.type === 'clock')
      return [['AdvanceClock', shardsOf(layoutOf(after)).indexOf(node), record.clock]];
    if (record?.type === 'checkpoint')
      return checkpointOf(after) === checkpointOf(before) ? [] : [['Collect', checkpointOf(after)]];
    if (record?.type !== 'write') return [];
    if (record.put === undefined) return [['Apply', siteOf(after, node), record.write.version]];
    return [['Put', requestOf(after, messageOf(after, record.put))]];
  });
}

function completion({ node, after }: MappingContext, outcome: object): ActionOf<typeof spec> {
  const operation = lastOperation(after.history, node)?.operation as Operation;
  if (operation.type === 'move') return ['Move', node, operation.site];
  const { items } = (outcome as { output: Output }).output;
  const horizon = writeUpTo(after, clientOf(after, node)?.context.horizon ?? 0);
  if (operation.type === 'put') return ['FinishPut', node, items[0]?.version, horizon];
  const keys = operation.type === 'get' ? [operation.key] : operation.keys;
  return [
    'Read',
    node,
    new Set(keys.map((key) => keyNumber(after, key))),
    versionSet(items),
    horizon,
  ];
}

const keyNumber = (world: World, key: string): number => layoutOf(world).keys.indexOf(key) + 1;

const versionSet = (items: readonly Dependency[]): ReadonlySet<number> =>
  new Set(items.map(({ version }) => version).filter((version) => version !== 0));

const clientOf = (world: World, client: string) =>
  world.nodes.get(client)?.state as Client | undefined;

const recordsOf = (world: World, shard: string) =>
  (world.nodes.get(shard)?.records ?? []) as readonly LogRecord[];

function siteOf(world: World, shard: string): string | undefined {
  return Object.entries(layoutOf(world).sites).find(([, shards]) => shards.includes(shard))?.[0];
}

function versionsAt(world: World, shards: readonly string[]): readonly number[] {
  return shards
    .flatMap((shard) => recordsOf(world, shard))
    .flatMap((record) => (record.type === 'write' ? [record.write.version] : []));
}

function clockOf(world: World, shard: string): number {
  const advanced = recordsOf(world, shard).map((record) =>
    record.type === 'clock' ? record.clock : 0,
  );
  return Math.max(0, ...advanced, ...versionsAt(world, [shard]));
}

/**
 * A checkpoint of the code may lie between two writes. The specification names it by the write
 * below.
 */
function writeUpTo(world: World, limit: number): number {
  const versions = versionsAt(world, shardsOf(layoutOf(world)));
  return Math.max(0, ...versions.filter((version) => version <= limit));
}

function checkpointOf(world: World): number {
  const records = shardsOf(layoutOf(world)).flatMap((shard) => recordsOf(world, shard));
  const known = records.map((record) => (record.type === 'checkpoint' ? record.checkpoint : 0));
  return writeUpTo(world, Math.max(0, ...known));
}

function putsIn({ network }: World): readonly MessageOf<'Put'>[] {
  return (network.everSent as readonly Message[]).filter((message) => message.type === 'Put');
}

function messageOf(world: World, { client, number }: LastPut): MessageOf<'Put'> {
  const puts = putsIn(world);
  return puts.find((put) => put.source === client && put.number === number) as MessageOf<'Put'>;
}

function completed(history: readonly RecordedOperation[], client: string) {
  return history.flatMap(({ process, operation, outcome }) =>
    process === client && outcome?.type === 'ok'
      ? [{ ...(outcome.output as Output), type: (operation as Operation).type }]
      : [],
  );
}

function seenIn(
  history: readonly RecordedOperation[],
  client: string,
  session: number | undefined,
) {
  const outputs = completed(history, client).filter((output) => output.session === session);
  return versionSet(outputs.flatMap(({ items }) => items));
}

/** Every put of the workload has a value of its own, which finds it in the history. */
function requestOf(world: World, put: MessageOf<'Put'>): object {
  const { source: client, dest, number, key, value, context } = put;
  const called = world.history.findIndex(
    ({ operation }) => (operation as typeof put).value === value,
  );
  return {
    client,
    number: putsIn(world).filter((other) => other.source === client && other.number <= number)
      .length,
    key: keyNumber(world, key),
    site: siteOf(world, dest),
    nearest: versionSet(context.nearest),
    seen: seenIn(world.history.slice(0, called), client, number - (number % blockSize)),
  };
}

function sessionOf(world: World, client: string): object {
  const state = clientOf(world, client);
  return {
    site: state?.site ?? layoutOf(world).clients[client],
    nearest: versionSet(state?.context.nearest ?? []),
    seen: seenIn(world.history, client, state?.session),
    putting: state?.open?.type === 'put',
  };
}
