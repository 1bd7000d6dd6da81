/** Assertions of scenarios: a sender's packets, windows, timers and results. */
import type { FinishedRun, RunCheck } from 'lockstep/model';
import type { Transfer } from '../../impl/congestion-control/client.ts';
import type { Message } from '../../impl/congestion-control/message.ts';
import type { Server } from '../../impl/congestion-control/receiver.ts';
import { clientOf } from './mapping.ts';

function compare(what: string, seen: readonly unknown[], wanted: readonly unknown[]) {
  return seen.join() === wanted.join() ? undefined : `${what}: ${seen.join(', ')}`;
}

/** The numbers of all packets that a client sent, in order. */
export const sending =
  (client: string, ...wanted: readonly number[]): RunCheck =>
  ({ steps }) => {
    const messages = steps.flatMap(({ node, effects }) =>
      effects.flatMap((effect) =>
        effect.kind === 'send' && node === client ? [effect.message as Message] : [],
      ),
    );
    const numbers = messages.map((message) => (message.type === 'Packet' ? message.number : 0));
    return compare(`${client} sent`, numbers, wanted);
  };

/** The numbers of the packets that the server holds out of order. */
export const keeping =
  (client: string, ...wanted: readonly number[]): RunCheck =>
  ({ world }) => {
    const server = world.nodes.get('server')?.state as Server;
    const kept = [...(server.inboxes.get(client)?.outOfOrder.keys() ?? [])];
    return compare(`the server keeps of ${client}`, kept, wanted);
  };

/** The result of each transfer: `alice: ab` if that text has arrived. */
export const results =
  (...wanted: readonly string[]): RunCheck =>
  ({ world }) => {
    const seen = world.history.map(({ process, operation, outcome }) => {
      if (outcome?.type !== 'ok') return `${process} ${outcome?.reason ?? 'waits'}`;
      return `${process}: ${(operation as Transfer).bytes}`;
    });
    return compare('results', seen, wanted);
  };

/** The length of each retransmission timer that a client sets. */
export const timeouts =
  (client: string, ...wanted: readonly number[]): RunCheck =>
  ({ steps }) => {
    const waits = steps.flatMap(({ node, effects }) =>
      effects.flatMap((effect) =>
        node === client && effect.kind === 'setTimer' && effect.timer === 'retry'
          ? [effect.ticks]
          : [],
      ),
    );
    return compare(`${client} waits`, waits, wanted);
  };

/** A client's phase and window, whenever one of them changes. */
export const windows =
  (client: string, ...wanted: readonly string[]): RunCheck =>
  ({ steps }: FinishedRun) => {
    const seen = steps.map(({ after }) => {
      const { phase, window } = clientOf(after, client).flow;
      return `${phase} ${Math.round(10_000 * window.cwnd) / 10_000}`;
    });
    const changes = seen.filter((one, index) => one !== seen[index - 1]);
    return compare(`the window of ${client}`, changes, wanted);
  };
