/** Viewstamped Replication under a store of strings: the programs of replicas and clients. */
import type { NodeId, Program, Protocol } from 'lockstep/model';
import {
  type Durable,
  type Effects,
  type Message,
  type Operation,
  primaryOf,
  type Request,
  send,
} from './messages.ts';
import {
  announcement,
  followPrimary,
  receiveGetState,
  receiveNewState,
  receivePrepareOk,
  receiveRequest,
} from './normal-operation.ts';
import {
  type Group,
  receiveRecovery,
  receiveRecoveryResponse,
  retryRecovery,
  start,
} from './recovery.ts';
import { broadcast, isPrimary, type Next, type Replica, resetTimer } from './replica.ts';
import { joinViewChange, receiveStartView, receiveViewChange } from './view-change.ts';

function receive(replica: Replica, message: Message): Next | undefined {
  if (replica.status === 'recovering')
    return message.type === 'RecoveryResponse'
      ? receiveRecoveryResponse(replica, message)
      : undefined;
  switch (message.type) {
    case 'Request':
      return receiveRequest(replica, message.request);
    case 'Prepare':
    case 'Commit':
      return followPrimary(replica, message);
    case 'PrepareOk':
      return receivePrepareOk(replica, message);
    case 'GetState':
      return receiveGetState(replica, message);
    case 'NewState':
      return receiveNewState(replica, message);
    case 'StartViewChange':
    case 'DoViewChange':
      return receiveViewChange(replica, message);
    case 'StartView':
      return receiveStartView(replica, message);
    case 'Recovery':
      return receiveRecovery(replica, message);
    default:
      return undefined;
  }
}

function timeout(replica: Replica): Next {
  if (replica.status === 'recovering') return retryRecovery(replica);
  if (!isPrimary(replica)) return joinViewChange(replica, replica.view + 1);
  const heartbeats = broadcast(replica, announcement(replica));
  return { state: replica, effects: [...heartbeats, resetTimer(replica)] };
}

interface Client {
  readonly self: NodeId;
  /** The latest view that a reply has named. */
  readonly view: number;
  readonly request: Request | undefined;
  readonly calls: number;
}

/**
 * A client asks the primary that it knows, and all replicas after a timeout. It keeps no records,
 * so it must not crash.
 */
function clientProgram({ replicas }: Group): Program<Client, Message, Durable, Operation> {
  const ask = (request: Request, servers: readonly NodeId[]): Effects[] => [
    ...servers.map((server) => send(request.client, server, { type: 'Request', request })),
    { kind: 'setTimer', timer: 'retry', ticks: 10 },
  ];
  return {
    start: (self) => ({ state: { self, view: 0, request: undefined, calls: 0 }, effects: [] }),
    call(client, operation) {
      const request = { client: client.self, number: client.calls + 1, operation };
      const state = { ...client, request, calls: request.number };
      return { state, effects: ask(request, [primaryOf(replicas, client.view)]) };
    },
    timeout: (state) => state.request && { state, effects: ask(state.request, replicas) },
    receive(client, reply) {
      if (reply.type !== 'Reply' || reply.number !== client.request?.number) return undefined;
      return {
        state: { ...client, view: Math.max(client.view, reply.view), request: undefined },
        effects: [
          { kind: 'cancelTimer', timer: 'retry' },
          { kind: 'complete', outcome: { type: 'ok', output: reply.result } },
        ],
      };
    },
  };
}

export function viewstampedReplication(group: Group, clients: readonly NodeId[]): Protocol {
  const client = clientProgram(group);
  const replica: Program<Replica, Message, Durable> = {
    start: (self, records) => start(group, self, records.at(-1)),
    receive,
    timeout,
  };
  return {
    name: 'viewstamped-replication',
    nodes: [...group.replicas, ...clients],
    clients,
    program: (node) => (clients.includes(node) ? client : replica),
  };
}
