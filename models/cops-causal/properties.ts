/** What Cops.tla leaves out: the metadata and rounds of get-transactions, replies, acknowledgements, and all durations. */
import {
  type NodeInvariant,
  nodeInvariant,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  type World,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/cops-causal/client.ts';
import { emptyContext } from '../../impl/cops-causal/context.ts';
import type {
  Config,
  LogRecord,
  Message,
  MessageOf,
  Output,
  Write,
} from '../../impl/cops-causal/message.ts';
import type { Shard } from '../../impl/cops-causal/shard.ts';
import { isTimer, messageReaders, outcomeIn, persistsFirst } from '../lib/step-io.ts';

export type Timing = Omit<Config, 'sites' | 'shards'>;

const { sent, received } = messageReaders<Message>();
const isShard = (node: string): boolean => /\d$/.test(node);

/** All writes that a shard ever made durable. The simulator does not compact its records. */
function writesAt(world: World, shard: string): readonly Write[] {
  const records = (world.nodes.get(shard)?.records ?? []) as readonly LogRecord[];
  return records.flatMap((record) => (record.type === 'write' ? [record.write] : []));
}

const allWrites = (world: World): readonly Write[] =>
  [...world.nodes.keys()].filter(isShard).flatMap((shard) => writesAt(world, shard));

const hasWrite = (world: World, shard: string, wanted: number): boolean =>
  writesAt(world, shard).some(({ version }) => version === wanted);

/** A reply that a shard could give to a client's request, but with this request number. */
function replyTo(
  request: MessageOf<'Put'> | MessageOf<'Get'> | MessageOf<'DepCheck'>,
  number: number,
): Message {
  const back = { source: request.dest, dest: request.source };
  if (request.type === 'Put')
    return { ...back, type: 'PutReply', number, version: 1, checkpoint: 0 };
  const { version } = request;
  if (request.type === 'DepCheck') return { ...back, type: 'DepSatisfied', version, tag: number };
  const write = { key: request.key, version, value: null, context: emptyContext };
  return { ...back, type: 'GetReply', number, round: request.round, write, covers: 0 };
}

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Client>(
    'a context lists each dependency once, and none below its horizon',
    (_, node) => !isShard(node),
    ({ context: { nearest, past, horizon } }) =>
      [...nearest, ...past].every(({ version }) => version > horizon) &&
      new Set(past.map(({ key }) => key)).size === past.length &&
      new Set(nearest.map(({ version }) => version)).size === nearest.length,
  ),
  nodeInvariant<Shard>(
    'only writes that are not applied are waited for, each by a check once',
    (_, node) => isShard(node),
    ({ pending, blocked, store }) =>
      [...pending.keys(), ...blocked.keys()].every(
        (v) => v > store.checkpoint && !store.recent.has(v),
      ) &&
      [...blocked.values()].every(
        (checks) =>
          new Set(checks.map(({ source, tag }) => `${source} ${tag}`)).size === checks.length,
      ),
  ),
];

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Shard>(
    'a get returns the last writer, or in a later round the oldest version that it may',
    (step) => received(step, 'Get') !== undefined,
    (step) => {
      const [request, [reply]] = [received(step, 'Get'), sent(step, 'GetReply')];
      if (request === undefined || reply === undefined) return 'no reply';
      const covers = Math.max(request.horizon, step.before.store.checkpoint);
      const limit = request.round === 1 ? Infinity : Math.max(request.version, covers);
      const writes = writesAt(step.world, step.node).filter(({ key }) => key === request.key);
      const newest = Math.max(0, ...writes.map(({ version }) => version).filter((v) => v <= limit));
      const original = writes.find(({ version }) => version === newest);
      const { version, value, context } = reply.write;
      if (version !== newest || value !== (original?.value ?? null)) return `it returns ${version}`;
      const isCollected = version <= context.horizon && context.horizon <= covers;
      return reply.covers === covers && (isCollected || sameData(context, original?.context));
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
      const [reply, { open, number }] = [received(step, 'GetReply'), step.before];
      return open?.type === 'read' && open.round === reply?.round && number === reply.number;
    },
  ),
  stepProperty<Client>(
    'a client would accept a reply to each request that it sends, but none with another number',
    (step) => !isShard(step.node) && sent(step, 'Put', 'Get', 'DepCheck').length > 0,
    (step) => {
      const { node, after, world } = step;
      const program = world.protocol.program(node);
      return sent(step, 'Put', 'Get', 'DepCheck').every((request) =>
        [-1, 0, 1].every((offset) => {
          const taken = program.receive(after, replyTo(request, after.number + offset));
          return (taken !== undefined) === (offset === 0);
        }),
      );
    },
  ),
  stepProperty<Shard>(
    'a shard confirms only writes that it has made durable',
    (step) => sent(step, 'PutReply', 'Replicated', 'DepSatisfied').length > 0,
    (step) =>
      sent(step, 'PutReply', 'Replicated', 'DepSatisfied').every(({ version }) =>
        hasWrite(step.world, step.node, version),
      ) && step.effects.findLastIndex(({ kind }) => kind === 'persist') <= 0,
  ),
  stepProperty<Shard>(
    'a shard that applies a write acknowledges it, and answers the checks that wait for it',
    (step) =>
      isShard(step.node) &&
      !received(step, 'Put') &&
      step.after.store.recent.size > step.before.store.recent.size,
    (step) => {
      const [ack] = sent(step, 'Replicated');
      const waiting = step.before.blocked.get(ack?.version ?? 0) ?? [];
      return ack !== undefined && sent(step, 'DepSatisfied').length === waiting.length;
    },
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
  stepProperty<Shard>(
    'a shard makes its clock durable before it answers a poll',
    (step) => received(step, 'Poll') !== undefined && step.before.store !== step.after.store,
    persistsFirst,
  ),
  stepProperty<Shard>(
    'the store in memory is the one that a restart would recover',
    ({ node, before, after }) => isShard(node) && before.store !== after.store,
    ({ node, after, world }) => {
      const records = world.nodes.get(node)?.records ?? [];
      const recovered = world.protocol.program(node).start(node, records, new Map()).state as Shard;
      return sameData(recovered.store, after.store);
    },
  ),
];

export function timedFor({
  retryTicks,
  resendTicks,
  resendMax,
  pollTicks,
}: Timing): readonly TimedProperty[] {
  const appliesTo = (_: unknown, node: string): boolean => isShard(node);
  const period = (timer: string, ticks: number): TimedProperty =>
    notBefore<Shard>(`the ${timer} timer fires at most once in its period`, {
      opens: (step) => isTimer(step, timer),
      forbids: (step) => isTimer(step, timer),
      ticks,
    });
  return [
    within<Shard>('the oldest unacknowledged writes are retransmitted in every period', {
      appliesTo,
      pending: ({ unreplicated }) =>
        [...unreplicated].flatMap(([peer, queue]) =>
          [...queue.keys()].slice(0, resendMax).map((version) => `${peer} ${version}`),
        ),
      closes: (step) =>
        sent(step, 'Replicate').map(({ dest, write }) => `${dest} ${write.version}`),
      ticks: resendTicks,
    }),
    within<Shard>('a shard with uncollected writes polls in every period', {
      appliesTo,
      pending: ({ store }) => store.recent.size > 0,
      closes: (step) => sent(step, 'Poll').length > 0,
      ticks: pollTicks,
    }),
    period('resend', resendTicks),
    period('poll', pollTicks),
    within<Client>('a client with an open request sends in every retry period', {
      appliesTo: (_, node) => !isShard(node),
      pending: ({ open }) => open !== undefined,
      closes: ({ effects }) => effects.some(({ kind }) => kind === 'send'),
      ticks: retryTicks,
    }),
    period('retry', retryTicks),
  ];
}
