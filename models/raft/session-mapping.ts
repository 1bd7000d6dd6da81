/** The mapping to specs/raft/sessions/Sessions.tla, which has the expiry of sessions. */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  type World,
} from 'lockstep/model';
import type { SessionRequest } from '../../impl/raft/command.ts';
import type { Message } from '../../impl/raft/message.ts';
import type { Server } from '../../impl/raft/server.ts';
import type { Client } from '../../impl/raft/sessions/client.ts';
import { mapOf } from '../lib/collections.ts';
import { foldSent } from '../lib/fold-sent.ts';
import { nodeOf, viewOf } from './abstraction.ts';
import { observedSteps } from './observed-steps.ts';
import { settingOf } from './scopes.ts';
import { type MessageOf, sent } from './steps.ts';

const spec = defineSignature({
  module: 'Sessions',
  variables: ['table', 'opened', 'commands', 'notices'],
  actions: {
    Submit: ['c', 'n'],
    Reopen: ['c', 'm'],
    CrashClient: ['c'],
    ApplyCommand: ['s', 'r'],
    ApplyNoOp: ['s'],
    Expire: ['s', 'c'],
    Restore: ['s', 't'],
  },
});
type Action = ActionOf<typeof spec>;

export const sessionMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const { servers, clients } = settingOf(world);
    const openedBy = (name: NodeId) =>
      (nodeOf(world, name).state as Client | undefined)?.opened ?? 0;
    return {
      table: mapOf(servers, (name) => tableOf(world, viewOf(world, name).server)),
      opened: mapOf(clients, (name) => openedBy(name)),
      commands: commandsIn(world),
      notices: noticesIn(world),
    };
  },
  actions: {
    call: (context) =>
      sent(context, 'ClientRequest')
        .filter(isWrite)
        .map(({ source, request }): Action => ['Submit', source, request.number]),
    deliver(context) {
      const message = context.event.message as Message;
      if (message.type === 'SessionExpired') return ['Reopen', context.node, noticeOf(message)];
      return stepsOf(context);
    },
    timer: stepsOf,
    sync(context) {
      const { before, node, event } = context;
      const { outcome = 'ok' } = event;
      if (outcome !== 'ok' || !viewOf(before, node).isUp) return restored(context);
      return stepsOf(context);
    },
    crash: (context) => (isClient(context) ? ['CrashClient', context.node] : restored(context)),
    restart: (context) => (isClient(context) ? [] : restored(context)),
  },
});

const isClient = ({ before, node }: MappingContext): boolean =>
  before.protocol.clients.includes(node);
const isWrite = ({ request }: MessageOf<'ClientRequest'>): boolean =>
  request.operation.type !== 'get';
const noticeOf = ({ dest, opened }: MessageOf<'SessionExpired'>) => ({ client: dest, opened });
const commandOf = ({ client, number, opened }: SessionRequest) => ({ client, number, opened });

function restored({ after, node }: MappingContext): readonly Action[] {
  return [['Restore', node, tableOf(after, viewOf(after, node).server)]];
}

function stepsOf(context: MappingContext): readonly Action[] {
  const { before, node } = context;
  return observedSteps(context).flatMap(
    ({ action, entry, sent: message, to }): readonly Action[] => {
      if (action?.[0] === 'HandleInstallSnapshotRequest')
        return [['Restore', node, tableOf(before, to)]];
      if (entry?.command === 'NoOp') return [['ApplyNoOp', node]];
      const expired: Action[] =
        message?.type === 'SessionExpired' ? [['Expire', node, message.dest]] : [];
      return entry ? [['ApplyCommand', node, commandOf(entry.command)], ...expired] : expired;
    },
  );
}

/** The engine converts only objects that it has not seen before. */
const tables = new WeakMap<object, { readonly index: number }>();

function tableOf(world: World, { applied: index, machine }: Server): object {
  const known = tables.get(machine);
  if (known?.index === index) return known;
  const sessions = settingOf(world).clients.map((client) => {
    const { number = 0, used = 0 } = machine.sessions.get(client) ?? {};
    return [client, { number, used }] as const;
  });
  const table = { index, ended: machine.ended, sessions: new Map(sessions) };
  tables.set(machine, table);
  return table;
}

const commandsIn = foldSent<ReadonlySet<object>, Message>(new Set(), (commands, message) =>
  message.type === 'ClientRequest' && isWrite(message)
    ? new Set(commands).add(commandOf({ ...message.request, opened: message.opened }))
    : commands,
);

const noticesIn = foldSent<ReadonlySet<object>, Message>(new Set(), (notices, message) =>
  message.type === 'SessionExpired' ? new Set(notices).add(noticeOf(message)) : notices,
);
