/**
 * A worker stands for the application: it has no state, talks only to the store of its own cell,
 * and dies of a poison pill.
 */
import { send } from '../lib/effects.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';
import type { Message, Request } from './message.ts';

interface Worker {
  readonly self: NodeId;
  readonly store: NodeId;
}

type WorkerStep = Step<Worker, Effect<Message, never, never>>;

/** @spec ShuffleSharding!Serve */
function serve(worker: Worker, request: Request): WorkerStep {
  return {
    state: worker,
    effects: [send({ type: 'Execute', source: worker.self, dest: worker.store, request })],
  };
}

/** @spec ShuffleSharding!Kill */
function kill(worker: Worker, { client }: Request): WorkerStep {
  return { state: worker, effects: [{ kind: 'halt', reason: `a poison pill from ${client}` }] };
}

export function workerProgram(store: NodeId): Program<Worker, Message, never> {
  return {
    start: (self) => ({ state: { self, store }, effects: [] }),
    receive(worker, message) {
      if (message.type !== 'Forward') return undefined;
      const { request } = message;
      return request.operation.isPoison ? kill(worker, request) : serve(worker, request);
    },
  };
}
