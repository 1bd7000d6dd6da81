/**
 * The mapping to specs/two-phase-locking/Incarnations.tla. The open transactions come from memory,
 * and the rest from messages.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import { type Message, storeName } from '../../impl/lib/transactions/message.ts';
import { type Tx, txOf } from '../../impl/lib/transactions/names.ts';
import type { Store } from '../../impl/two-phase-locking/store.ts';
import { messageIn, messagesIn } from '../lib/step-io.ts';

const spec = defineSignature({
  module: 'Incarnations',
  variables: ['incarnation', 'open', 'begun', 'requests', 'executed'],
  actions: {
    Begin: ['t'],
    Request: ['t', 'i'],
    Execute: ['t'],
    Commit: ['t'],
    Abort: ['t'],
    Crash: [],
    Start: [],
  },
});
type Actions = readonly ActionOf<typeof spec>[];
type Pair = readonly [tx: Tx, incarnation: number];

/** Requests after `Begin` are `request`s, and replies are named by their result. */
function pairsIn(
  messages: readonly Message[],
  kind: 'begun' | 'request' | 'done',
): readonly Pair[] {
  return messages.flatMap((message): readonly Pair[] => {
    const { type, source, dest, number, incarnation = 0 } = message;
    if (type === 'Reply')
      return message.result.type === kind ? [[txOf(dest, number), incarnation]] : [];
    const isRequest = kind === 'request' && (type === 'Access' || type === 'Commit');
    return isRequest ? [[txOf(source, number), incarnation]] : [];
  });
}

const everSent = ({ network }: World): readonly Message[] => network.everSent as readonly Message[];

const openIn = ({ nodes }: World): readonly Tx[] => [
  ...((nodes.get(storeName)?.state as Store | undefined)?.transactions.keys() ?? []),
];

function incarnationIn({ nodes }: World): number {
  const records = (nodes.get(storeName)?.records ?? []) as readonly { incarnation?: number }[];
  return records.findLast((record) => record.incarnation !== undefined)?.incarnation ?? 0;
}

function steps({ event, effects, before, after }: MappingContext): Actions {
  if (incarnationIn(before) === 0) return [];
  const sent = messagesIn<Message>(effects);
  const earlier = new Set(pairsIn(everSent(before), 'request').map(String));
  const requests = pairsIn(sent, 'request').filter((pair) => !earlier.has(String(pair)));
  const message = messageIn<Message>(event);
  const committed = message?.type === 'Commit' ? txOf(message.source, message.number) : undefined;
  const isUp = after.nodes.get(storeName)?.state !== undefined;
  const ended = isUp ? openIn(before).filter((tx) => !openIn(after).includes(tx)) : [];
  return [
    ...pairsIn(sent, 'begun').map(([tx]) => ['Begin', tx] as const),
    ...requests.map((pair) => ['Request', ...pair] as const),
    ...pairsIn(sent, 'done').map(([tx]) => ['Execute', tx] as const),
    ...ended.map((tx) => [tx === committed ? 'Commit' : 'Abort', tx] as const),
  ];
}

export const incarnationMapping = spec.mapping({
  strict: true,
  // A store without incarnations stays in the initial state.
  abstraction(world) {
    const incarnation = incarnationIn(world);
    const [open, sent] = incarnation === 0 ? [[], []] : [openIn(world), everSent(world)];
    return {
      incarnation: Math.max(1, incarnation),
      open: new Set(open),
      begun: new Set(pairsIn(sent, 'begun')),
      requests: new Set(pairsIn(sent, 'request')),
      executed: new Set(pairsIn(sent, 'done')),
    };
  },
  actions: {
    deliver: steps,
    timer: steps,
    crash: ({ node }) => (node === storeName ? ['Crash'] : stutter),
    restart: ({ before, after }) =>
      incarnationIn(after) === incarnationIn(before) ? stutter : ['Start'],
  },
});
