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
import type { NamedStep } from '../../impl/raft/node/named-step.ts';
import type { Input } from '../../impl/raft/node/node.ts';
import { entryAt, type Server } from '../../impl/raft/server.ts';
import type { Client } from '../../impl/raft/sessions/client.ts';
import { foldSent } from '../lib/fold-sent.ts';
import { nodeOf, viewOf } from './abstraction.ts';
import { releasedSteps } from './mapping.ts';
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
  abstraction(world) {
    const { servers, clients } = settingOf(world);
    const openedBy = (name: NodeId) =>
      (nodeOf(world, name).state as Client | undefined)?.opened ?? 0;
    return {
      table: new Map(servers.map((name) => [name, tableOf(world, viewOf(world, name).server)])),
      opened: new Map(clients.map((name) => [name, openedBy(name)])),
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
      return stepsOf(context, { type: 'message', message });
    },
    timer: (context) => stepsOf(context, { type: 'timer', timer: context.event.timer }),
    sync(context) {
      const { before, node, event } = context;
      const { tag, outcome = 'ok' } = event;
      if (outcome !== 'ok' || !viewOf(before, node).isUp) return restored(context);
      return stepsOf(context, { type: 'synced', tag, outcome });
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

function stepsOf(context: MappingContext, input: Input): readonly Action[] {
  if (isClient(context)) return [];
  return releasedSteps(context, input).flatMap((step) => [
    ...applied(context.before, step),
    ...sent(step, 'SessionExpired').map(({ source, dest }): Action => ['Expire', source, dest]),
  ]);
}

function applied(world: World, { action, state }: NamedStep): readonly Action[] {
  if (action?.[0] === 'HandleInstallSnapshotRequest')
    return [['Restore', state.self, tableOf(world, state)]];
  if (action?.[0] !== 'Apply') return [];
  const command = entryAt(state, state.applied)?.command ?? 'NoOp';
  return [
    command === 'NoOp'
      ? ['ApplyNoOp', state.self]
      : ['ApplyCommand', state.self, commandOf(command)],
  ];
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
