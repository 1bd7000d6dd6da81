/**
 * Requirements that Cops.tla leaves out: contexts, late replies, acknowledgements, the checkpoint,
 * and retransmission.
 */
import {
  durableBeforeSent,
  type NodeInvariant,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  type World,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/cops-causal/client.ts';
import type {
  Config,
  LogRecord,
  Message,
  MessageOf,
  Output,
  Write,
} from '../../impl/cops-causal/message.ts';
import type { Shard } from '../../impl/cops-causal/shard.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { recordsOf } from '../lib/world.ts';

export type Timing = Omit<Config, 'sites' | 'shards'>;

const { sent, received } = messageReaders<Message>();
const isShard = (node: string): boolean => /\d$/.test(node);

/** All writes that a shard ever made durable. The simulator does not compact its records. */
function writesAt(world: World, shard: string): readonly Write[] {
  const records = recordsOf<LogRecord>(world, shard);
  return records.flatMap((record) => (record.type === 'write' ? [record.write] : []));
}

const allWrites = (world: World): readonly Write[] =>
  [...world.nodes.keys()].filter(isShard).flatMap((shard) => writesAt(world, shard));

const hasWrite = (world: World, shard: string, wanted: number): boolean =>
  writesAt(world, shard).some(({ version }) => version === wanted);

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Client>(
    'a context lists each dependency once, and none below its horizon',
    (_, node) => !isShard(node),
    ({ context: { nearest, past, horizon } }) =>
      [...nearest, ...past].every(({ version }) => version > horizon) &&
      new Set(past.map(({ key }) => key)).size === past.length &&
      new Set(nearest.map(({ version }) => version)).size === nearest.length,
  ),
];

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Shard>(
    'a get returns the dependencies of its write, or says that they were collected',
    (step) => sent(step, 'GetReply').length > 0,
    (step) =>
      sent(step, 'GetReply').every(({ write: { version, context } }) => {
        const original = writesAt(step.world, step.node).find((write) => write.version === version);
        return version <= context.horizon || sameData(context, original?.context);
      }),
  ),
  stepProperty<Shard>(
    'a later round of a get-transaction gets no newer version than it needs, so the rounds end',
    (step) => received(step, 'Get') !== undefined,
    (step) => {
      const { round, version } = received(step, 'Get') as MessageOf<'Get'>;
      return (
        round === 1 ||
        sent(step, 'GetReply').every(
          ({ write, covers }) => write.version <= Math.max(version, covers),
        )
      );
    },
  ),
  stepProperty<Client>(
    'the context covers the whole causal past of each result, and of the earlier context',
    (step) => outcomeIn(step)?.type === 'ok',
    (step) => {
      const { items } = (outcomeIn(step) as { output: Output }).output;
      const { past, horizon } = step.after.context;
      const results = allWrites(step.world).filter((write) =>
        items.some(({ version }) => version === write.version),
      );
      const contexts = [step.before.context, ...results.map(({ context }) => context)];
      const isCovered = [...items, ...contexts.flatMap((context) => context.past)].every(
        ({ key, version }) =>
          version <= horizon || past.some((d) => d.key === key && d.version >= version),
      );
      return isCovered && contexts.every((context) => context.horizon <= horizon);
    },
  ),
  stepProperty<Client>(
    'a client accepts a value only for its open request and round',
    (step) => received(step, 'GetReply') !== undefined && step.before !== step.after,
    (step) => {
      const reply = received(step, 'GetReply');
      const { open, number } = step.before;
      return open?.type === 'read' && open.round === reply?.round && number === reply.number;
    },
  ),
  stepProperty<Client>(
    'a client accepts a confirmation only for its open request',
    (step) => !isShard(step.node) && step.before !== step.after,
    (step) => {
      const number = received(step, 'PutReply')?.number ?? received(step, 'DepSatisfied')?.tag;
      return number === undefined || number === step.before.number;
    },
  ),
  stepProperty<Shard>(
    'a shard confirms only writes that it has made durable',
    (step) => sent(step, 'PutReply', 'Replicated', 'DepSatisfied').length > 0,
    (step) =>
      sent(step, 'PutReply', 'Replicated', 'DepSatisfied').every(({ version }) =>
        hasWrite(step.world, step.node, version),
      ),
  ),
  stepProperty<Shard>(
    'a reported stable version is below all future writes, and below those that a data centre lacks',
    (step) => sent(step, 'Progress').length > 0,
    (step) => {
      const shards = step.world.protocol.nodes.filter(isShard);
      const siteCount = new Set(shards.map((shard) => shard.replace(/\d+$/, ''))).size;
      const stable = sent(step, 'Progress')[0]?.stable ?? 0;
      const own = writesAt(step.world, step.node).filter(
        ({ version }) => version <= stable && shards[version % shards.length] === step.node,
      );
      const copies = ({ version }: Write): number =>
        shards.filter((shard) => hasWrite(step.world, shard, version)).length;
      return stable <= step.after.store.clock && own.every((write) => copies(write) === siteCount);
    },
  ),
  durableBeforeSent(),
  stepProperty<Shard>(
    'the store in memory is the one that a restart would recover',
    ({ node, before, after }) => isShard(node) && before.store !== after.store,
    ({ node, after, world }) => {
      const records = recordsOf(world, node);
      const recovered = world.protocol.program(node).start(node, records, new Map()).state as Shard;
      return sameData(recovered.store, after.store);
    },
  ),
];

export function timedFor({ retryTicks, resendTicks, pollTicks }: Timing): readonly TimedProperty[] {
  const appliesTo = (_: unknown, node: string): boolean => isShard(node);
  return [
    within<Shard>(
      'a peer that has not acknowledged a write gets a retransmission in every period',
      {
        appliesTo,
        pending: ({ unreplicated }) => unreplicated.keys(),
        closes: (step) =>
          sent(step, 'Replicate').flatMap(({ dest, write }) =>
            step.before?.unreplicated.get(dest)?.has(write.version) ? dest : [],
          ),
        ticks: resendTicks,
      },
    ),
    within<Shard>('a shard with uncollected writes polls in every period', {
      appliesTo,
      pending: ({ store }) => store.recent.size > 0,
      closes: (step) => sent(step, 'Poll').length > 0,
      ticks: pollTicks,
    }),
    within<Client>('a client with an open request sends in every retry period', {
      appliesTo: (_, node) => !isShard(node),
      pending: ({ open }) => open !== undefined,
      closes: ({ effects }) => effects.some(({ kind }) => kind === 'send'),
      ticks: retryTicks,
    }),
  ];
}
