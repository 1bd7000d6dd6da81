/** The mapping to specs/cdn/PurgeLog.tla. It covers the purges of all pages. */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  setupOf,
  stutter,
  type World,
} from 'lockstep/model';
import type { Edge } from '../../impl/cdn/edge.ts';
import type { MessageOf, Payload, ServerRecord } from '../../impl/cdn/message.ts';
import type { Shield } from '../../impl/cdn/shield.ts';
import { fieldOf } from '../../impl/lib/http-fields/fields.ts';
import { cachedBySent } from '../lib/cached.ts';
import { arrived, isServer } from './mapping.ts';
import { byNode, crashesOf, payloadsIn, purgeRecords } from './projection.ts';
import { type Setup, shield } from './scopes.ts';

const spec = defineSignature({
  module: 'PurgeLog',
  variables: ['head', 'acked', 'waiting', 'confirmed', 'applied', 'batches', 'acks', 'crashes'],
  actions: {
    AppendPurge: [],
    SendBatch: ['e'],
    ApplyBatch: ['m'],
    ReceiveAck: ['m'],
    Confirm: ['i'],
    TimeOut: ['i'],
    CrashShield: [],
    CrashEdge: ['e'],
  },
});

type Action = ActionOf<typeof spec>;

const shieldOf = (world: World) => world.nodes.get(shield)?.state as Shield | undefined;
const ackedBy = (world: World, edge: string) => shieldOf(world)?.cursors.get(edge)?.acked ?? 0;

const ackOf = ({ source, upTo }: MessageOf<'PurgeAck'>) => ({ source, upTo });

function batchOf({ dest, after, uris, truncated }: MessageOf<'Purge'>) {
  return { dest, after, upTo: after + uris.length, truncated };
}

/** The shield's answer to a PURGE request. */
function answerOf(message: Payload): { index: number; status: number } | undefined {
  if (message.type !== 'Response' || message.source !== shield) return undefined;
  const { status, fields } = message.response;
  const index = fieldOf(fields, 'purge-id');
  return index === undefined ? undefined : { index: Number(index), status };
}

const historyOf = cachedBySent(({ network: { everSent } }: World) => {
  const sent = payloadsIn(everSent);
  return {
    confirmed: new Set(
      sent.map(answerOf).flatMap((answer) => (answer?.status === 200 ? [answer.index] : [])),
    ),
    batches: new Set(sent.filter((one) => one.type === 'Purge').map(batchOf)),
    acks: new Set(sent.filter((one) => one.type === 'PurgeAck').map(ackOf)),
  };
});

export const purgeLogMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const edges = setupOf<Setup>(world).settings.pops.flat();
    const edgeOf = (edge: string) => world.nodes.get(edge)?.state as Edge | undefined;
    return {
      head: shieldOf(world)?.head ?? purgeRecords(world).length,
      acked: byNode(edges, (edge) => ackedBy(world, edge)),
      waiting: new Set(shieldOf(world)?.waiting.keys()),
      applied: byNode(edges, (edge) => edgeOf(edge)?.applied ?? 0),
      ...historyOf(world),
      crashes: crashesOf(world),
    };
  },
  actions: {
    deliver: (context) => (arrived(context) === undefined ? stutter : actionsOf(context)),
    timer: actionsOf,
    input: actionsOf,
    crash(context) {
      if (context.node === shield) return ['CrashShield'];
      return isServer(context) ? ['CrashEdge', context.node] : stutter;
    },
    restart: stutter,
  },
});

function actionsOf(context: MappingContext): readonly Action[] {
  const { node, before, effects } = context;
  const given = arrived(context);
  if (given?.type === 'Purge') return [['ApplyBatch', batchOf(given)]];
  if (node !== shield) return [];
  const done = effects.flatMap((effect): readonly Action[] => {
    if (effect.kind === 'persist')
      return (effect.record as ServerRecord).type === 'purged' ? [['AppendPurge']] : [];
    const [message] = effect.kind === 'send' ? payloadsIn([effect.message]) : [];
    if (message?.type === 'Purge') return [['SendBatch', message.dest]];
    const answer = message && answerOf(message);
    return answer ? [[answer.status === 200 ? 'Confirm' : 'TimeOut', answer.index]] : [];
  });
  const isNews = given?.type === 'PurgeAck' && given.upTo > ackedBy(before, given.source);
  return isNews ? [['ReceiveAck', ackOf(given)], ...done] : done;
}
