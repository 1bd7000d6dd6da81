/**
 * The two layers that the specification assumes, in place of the real ones, for exhaustive
 * refinement: a log that commits at once, and a time server that answers at once. The shard's own
 * code is unchanged. The notes of history-variables.ts are the log.
 */
import type { Effect, NodeId, Step, Time } from 'lockstep/model';
import type { TimeRequest } from '../../impl/clock-sync/message.ts';
import type { Leader } from '../../impl/newsql/leader.ts';
import type { Replicate } from '../../impl/newsql/newsql.ts';
import type { ShardHost } from '../../impl/newsql/shard-server.ts';
import type { ShardState } from '../../impl/newsql/shard-state.ts';
import type { Replica } from '../../impl/raft/embedded-server.ts';
import type { Note } from './history-variables.ts';

interface Ideal {
  readonly self: NodeId;
  readonly host: Leader | null;
  readonly state: ShardState;
  readonly applied: number;
}

type Handler = (
  own: Leader | null,
  replica: Replica<ShardState>,
) => ReturnType<ShardHost['receive']>;

const noLeaders: Leader['leaders'] = new Map();

export const idealLog: Replicate = (machine, host) => {
  const applied = (server: Ideal, command: Parameters<typeof machine.apply>[1]) => {
    const index = server.applied + 1;
    const { state, output } = machine.apply(server.state, command, { client: server.self, index });
    const event = { type: 'applied', index, term: 0, command, output, state } as const;
    return { server: { ...server, state, applied: index }, event };
  };
  const run = (first: Ideal, handler: Handler, now: Time): Step<Ideal> => {
    let server = first;
    const handlers = [handler];
    const effects = [] as Effect[];
    for (const next of handlers) {
      const step = next(server.host, { ...server, leadingTerm: 0, leader: server.self, now });
      // With one server for each shard, the presumed leaders would only multiply the states.
      if (step?.state) server = { ...server, host: { ...step.state, leaders: noLeaders } };
      for (const effect of step?.effects ?? []) {
        if (effect.kind === 'propose') {
          const { server: after, event } = applied(server, effect.command);
          server = after;
          handlers.push((own, replica) => host.onEvent(own, event, replica));
        } else if (effect.kind === 'send' && effect.message.type === 'TimeRequest') {
          const { source, dest, epoch, origin } = effect.message as TimeRequest;
          const reply = { source: dest, dest: source, epoch, origin, time: now.wall, error: 0 };
          handlers.push((own, at) => host.receive(own, { type: 'TimeReply', ...reply }, at));
        } else if (effect.kind !== 'readIndex') effects.push(effect);
      }
    }
    return { state: server, effects };
  };
  return {
    start(self, notes: readonly Note[], _files, now: Time) {
      let server: Ideal = { self, host: null, state: machine.initial, applied: 0 };
      for (const note of notes)
        if (note.note === 'entry') ({ server } = applied(server, note.command));
      const term = notes.filter(({ note }) => note === 'leads').length + 1;
      return run(server, (own, at) => host.onEvent(own, { type: 'startedLeading', term }, at), now);
    },
    receive: (server, message, now: Time) =>
      run(server, (own, at) => host.receive(own, message, at), now),
    timeout: (server, timer, now: Time) =>
      run(server, (own, at) => host.timeout?.(own, timer, at), now),
  };
};
