/**
 * One saga: specs/saga/TextbookSaga.tla as code. An orchestrator requests one local transaction
 * after the other. If a participant refuses, it compensates the earlier ones in reverse order. It
 * never gives up on a participant, and there are no other sagas.
 */
import { protocolOf } from '../lib/define-protocol.ts';
import { cancelTimer, complete, persist, send, setTimer } from '../lib/effects.ts';
import type { Effect, Envelope, NodeId, Program, Protocol, Step } from '../protocol.ts';

const orchestrator = 'agency';

const retryTicks = 10;

interface Command extends Envelope {
  readonly type: 'Execute' | 'Compensate';
}

interface Reply extends Envelope {
  readonly type: 'Done' | 'Refused' | 'Compensated';
}

// The orchestrator

/** A record of the saga log. The last one says where to resume after a crash. */
interface Checkpoint {
  readonly phase: 'new' | 'executing' | 'compensating' | 'committed' | 'aborted';
  /** The step whose reply is awaited, counted from 1. It is 0 before and after the saga. */
  readonly step: number;
}

interface Saga extends Checkpoint {
  /** The participants, in the order of their transactions. */
  readonly plan: readonly NodeId[];
  /** Whether a caller waits for the outcome. The saga goes on without one. */
  readonly hasCaller: boolean;
}

/** @spec TextbookSaga!Begin */
function begin(saga: Saga): Step<Saga> | undefined {
  if (saga.phase !== 'new') return undefined;
  return goTo(saga, { phase: 'executing', step: 1 });
}

/**
 * A transaction is done. On to the next one, if there is one.
 * @spec TextbookSaga!Advance
 */
function advance(saga: Saga, reply: Reply): Step<Saga> | undefined {
  if (saga.phase !== 'executing') return undefined;
  if (!hasReplied(saga, reply, 'Done')) return undefined;
  if (saga.step === saga.plan.length) return goTo(saga, { phase: 'committed', step: 0 });
  return goTo(saga, { phase: 'executing', step: saga.step + 1 });
}

/**
 * The current step has left no effect. Back to the one before it, if there is one.
 * @spec TextbookSaga!Retreat
 */
function retreat(saga: Saga, reply: Reply): Step<Saga> | undefined {
  const isRefused = saga.phase === 'executing' && hasReplied(saga, reply, 'Refused');
  const isCompensated = saga.phase === 'compensating' && hasReplied(saga, reply, 'Compensated');
  if (!isRefused && !isCompensated) return undefined;
  if (saga.step === 1) return goTo(saga, { phase: 'aborted', step: 0 });
  return goTo(saga, { phase: 'compensating', step: saga.step - 1 });
}

/** Only the participant of the current step counts. A reply of another one is a late copy. */
function hasReplied({ plan, step }: Saga, reply: Reply, type: Reply['type']): boolean {
  return reply.type === type && reply.source === plan[step - 1];
}

/** The checkpoint comes before the command, so that no command is sent and then forgotten. */
function goTo(saga: Saga, checkpoint: Checkpoint): Step<Saga> {
  const { state, effects } = resume({ ...saga, ...checkpoint });
  return { state, effects: [persist(checkpoint), ...effects] };
}

/**
 * Sends the command of the current step, or reports the outcome. After a crash or a timeout the
 * command may have been executed or not, so the orchestrator simply sends it again.
 */
function resume(saga: Saga): Step<Saga> {
  const participant = saga.plan[saga.step - 1];
  if (participant === undefined) return report(saga);
  const type = saga.phase === 'executing' ? 'Execute' : 'Compensate';
  const command: Command = { type, source: orchestrator, dest: participant };
  return { state: saga, effects: [send(command), setTimer('retry', retryTicks)] };
}

function report(saga: Saga): Step<Saga> {
  const effects: Effect[] = [cancelTimer('retry')];
  if (saga.hasCaller) effects.push(complete({ type: 'ok', output: saga.phase }));
  return { state: { ...saga, hasCaller: false }, effects };
}

function orchestratorProgram(plan: readonly NodeId[]): Program<Saga> {
  return {
    start(_self, log: readonly Checkpoint[]) {
      const checkpoint = log.at(-1) ?? { phase: 'new', step: 0 };
      return resume({ ...checkpoint, plan, hasCaller: false });
    },
    // The only call runs the saga. A caller that repeats it gets the outcome of the same saga.
    call(saga) {
      const called = { ...saga, hasCaller: true };
      return begin(called) ?? resume(called);
    },
    receive: (saga, reply: Reply) => advance(saga, reply) ?? retreat(saga, reply),
    timeout: resume,
  };
}

// A participant

/** The record of a status stands for the whole local transaction, with the booking in it. */
type Status = 'nothing' | 'done' | 'refused' | 'compensated';

export interface Participant {
  readonly self: NodeId;
  readonly status: Status;
  /** Other customers change this at any time. The specification just lets a participant refuse. */
  readonly isSoldOut: boolean;
}

/**
 * Without the first guard, a late copy of the command would book again what was compensated.
 * @spec TextbookSaga!Execute
 */
function execute(participant: Participant): Step<Participant> | undefined {
  if (participant.status !== 'nothing') return undefined;
  if (participant.isSoldOut) return undefined;
  return commit(participant, 'done');
}

/**
 * The refusal is recorded too, or a late copy of the command could succeed after the abort.
 * @spec TextbookSaga!Refuse
 */
function refuse(participant: Participant): Step<Participant> | undefined {
  if (participant.status !== 'nothing') return undefined;
  return commit(participant, 'refused');
}

/** @spec TextbookSaga!Compensate */
function compensate(participant: Participant): Step<Participant> | undefined {
  if (participant.status !== 'done') return undefined;
  return commit(participant, 'compensated');
}

function commit(participant: Participant, status: Status): Step<Participant> {
  const { state, effects } = reply({ ...participant, status });
  return { state, effects: [persist(status), ...effects] };
}

const replyTypes = { done: 'Done', refused: 'Refused', compensated: 'Compensated' } as const;

/** Tells the status. A repeated command gets a reply too, since the first may have been lost. */
function reply(participant: Participant): Step<Participant> {
  const { self, status } = participant;
  if (status === 'nothing') return { state: participant, effects: [] };
  const message: Reply = { type: replyTypes[status], source: self, dest: orchestrator };
  return { state: participant, effects: [send(message)] };
}

type Role = ReturnType<typeof orchestratorProgram> | typeof participantProgram;

const participantProgram: Program<Participant> = {
  start: (self, records: readonly Status[]) => ({
    state: { self, status: records.at(-1) ?? 'nothing', isSoldOut: false },
    effects: [],
  }),
  receive(participant, { type }: Command) {
    if (type === 'Compensate') return compensate(participant) ?? reply(participant);
    return execute(participant) ?? refuse(participant) ?? reply(participant);
  },
  input: (participant, { isSoldOut }: { readonly isSoldOut: boolean }) => ({
    state: { ...participant, isSoldOut },
    effects: [],
  }),
};

/** An orchestrator named `agency`, whose call returns `committed` or `aborted`, and the plan. */
export function textbookSaga(plan: readonly NodeId[]): Protocol<Role> {
  const programs = new Map<NodeId, Role>([
    [orchestrator, orchestratorProgram(plan)],
    ...plan.map((participant) => [participant, participantProgram] as const),
  ]);
  return protocolOf('saga/textbook', programs, [orchestrator]);
}
