/**
 * The runner drives a schema change: it keeps asking for the next step, and backfills the rows that
 * it gets. It is stateless, so it may crash at any time, and several may run.
 */
import { send, setTimer } from '../lib/effects.ts';
import type { NodeId, Program, Step } from '../protocol.ts';
import { type Message, type SchemaEffect, type Setting, ticks } from './message.ts';

export interface Runner {
  readonly self: NodeId;
}

export type RunnerProgram = Program<Runner, Message, never, never, never, SchemaEffect<never>>;

export function runnerProgram({ store: dest }: Setting): RunnerProgram {
  const next = (state: Runner): Step<Runner, SchemaEffect<never>> => ({
    state,
    effects: [send({ type: 'Next', source: state.self, dest }), setTimer('next', ticks.next)],
  });
  return {
    start: (self) => next({ self }),
    timeout: next,
    /** In F1 the backfill is a MapReduce over the whole table. */
    receive(state, message) {
      if (message.type !== 'Rows') return undefined;
      const { version, from, to, rows } = message;
      const fill = { type: 'Fill', source: state.self, dest, version, from, to, rows } as const;
      return { state, effects: [send(fill)] };
    },
  };
}
