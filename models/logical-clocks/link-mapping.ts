/** Maps the link from Alice to Bob to OrderedLink.tla. */
import { type ActionOf, defineSignature, type MappingContext, type World } from 'lockstep/model';
import type { LockNode } from '../../impl/logical-clocks/lock-program.ts';
import type { Message, ProcessEvent } from '../../impl/logical-clocks/message.ts';
import { linkTo } from '../../impl/logical-clocks/process.ts';
import { messageIn, recordsIn } from '../lib/step-io.ts';
import { processIn } from './mapping.ts';

const spec = defineSignature({
  module: 'OrderedLink',
  variables: ['sent', 'acked', 'buffer', 'taken'],
  actions: {
    Send: [],
    Arrive: ['n'],
    Deliver: [],
    Acknowledge: ['n'],
    CrashSender: ['n'],
    CrashReceiver: [],
  },
});
type Action = ActionOf<typeof spec>;

const sender = 'alice';
const receiver = 'bob';

function linkIn(world: World) {
  const { sent, waiting } = linkTo(processIn(world, sender), receiver);
  const early = (world.nodes.get(receiver)?.state as LockNode | undefined)?.early ?? [];
  return {
    sent,
    acked: sent - waiting.length,
    buffer: new Set(early.filter(({ source }) => source === sender).map(({ number }) => number)),
    taken: linkTo(processIn(world, receiver), sender).taken,
  };
}

export const linkMapping = spec.mapping({
  strict: true,
  abstraction: linkIn,
  actions: {
    deliver: actionsOf,
    call: actionsOf,
    input: actionsOf,
    restart: actionsOf,
    timer: () => [],
    crash({ node, after }) {
      if (node === sender) return [['CrashSender', linkIn(after).acked]];
      return node === receiver ? [['CrashReceiver']] : [];
    },
  },
});

function actionsOf({ node, event, before, after, effects }: MappingContext): readonly Action[] {
  const old = linkIn(before);
  const now = linkIn(after);
  const times = (length: number, action: Action) => Array.from({ length }, () => action);
  const message = messageIn<Message>(event);
  if (node === receiver && message?.source === sender && message.type !== 'Received')
    return [['Arrive', message.number], ...times(now.taken - old.taken, ['Deliver'])];
  if (node !== sender) return [];
  const letters = recordsIn<ProcessEvent>(effects).flatMap((record) =>
    record.type === 'take' ? [record.letter] : [],
  );
  const acknowledgements = [...letters, ...(message?.type === 'Received' ? [message] : [])]
    .filter(({ source }) => source === receiver)
    .map(({ taken }): Action => ['Acknowledge', taken]);
  return [...acknowledgements, ...times(now.sent - old.sent, ['Send'])];
}
