/**
 * One durable server that speaks the client protocol of Raft. It is the linearizable manager that
 * the specifications assume, and takes two messages for a command, so that searches spend their
 * steps on the layers above.
 */
import type { Program, Protocol } from 'lockstep/model';
import { withEntry } from '../../impl/lib/collections/sorted-map.ts';
import { protocolOf } from '../../impl/lib/define-protocol.ts';
import { persist, send } from '../../impl/lib/effects.ts';
import type { Request } from '../../impl/raft/command.ts';
import type { Message } from '../../impl/raft/message.ts';
import type { RaftOptions } from '../../impl/raft/options.ts';
import type { StateMachine, Store } from '../../impl/raft/state-machine.ts';

export interface SingleServer {
  readonly store: Store;
  readonly replies: ReadonlyMap<string, { readonly number: number; readonly answer: unknown }>;
}

export function singleServer(machine: StateMachine, { servers }: RaftOptions): Protocol {
  const execute = (
    { store, replies }: SingleServer,
    { client, number, operation }: Request,
  ): SingleServer => {
    const { state, output } = machine.apply(store, operation, { client, index: 0 });
    return { store: state, replies: withEntry(replies, client, { number, answer: output }) };
  };
  const program: Program<SingleServer, Message, Request> = {
    start: (_, records) => ({
      state: records.reduce(execute, { store: machine.initial, replies: new Map() }),
      effects: [],
    }),
    receive(server, message) {
      if (message.type !== 'ClientRequest') return undefined;
      const { request, source: dest, dest: source } = message;
      const reply = (answer: unknown) =>
        send({ type: 'ClientResponse', source, dest, request, answer });
      const last = server.replies.get(dest) ?? { number: 0, answer: null };
      if (request.number < last.number) return undefined;
      if (request.number === last.number) return { state: server, effects: [reply(last.answer)] };
      if (machine.isRead(request.operation))
        return { state: server, effects: [reply(machine.read(server.store, request.operation))] };
      const state = execute(server, request);
      return { state, effects: [persist(request), reply(state.replies.get(dest)?.answer)] };
    },
  };
  return protocolOf(machine.name, new Map(servers.map((server) => [server, program])), []);
}
