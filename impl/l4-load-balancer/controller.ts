/**
 * The controller owns the pool. It applies an operator's commands and the results of health checks, and numbers each change with a
 * generation. It is not on the path of packets: while it is down, the balancers keep their last pool.
 */
import { persist, send, setTimer } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { Effect, NodeId, Program, Step } from '../protocol.ts';
import { controllerName, firstPool, type Message, type Pool } from './message.ts';
import type { Settings } from './options.ts';

/** A draining backend keeps its connections, and gets no new ones. */
export type Status = 'active' | 'draining' | 'removed';

export interface SetStatus {
  readonly type: 'set';
  readonly backend: NodeId;
  readonly status: Status;
}

/** The state, and also the durable record. */
export interface Controller {
  readonly pool: Pool;
  /** The backends that the operator wants active. One that failed its health checks returns when it passes one. */
  readonly wanted: readonly NodeId[];
}

type ControllerEffect = Effect<Message, Controller>;
type ControllerStep = Step<Controller, ControllerEffect>;

const source = controllerName;

export function controllerProgram(
  settings: Settings,
): Program<Controller, Message, Controller, never, SetStatus> {
  const { active, balancers, backends, probeTicks, unhealthyTicks } = settings;
  const probes: readonly ControllerEffect[] = [
    ...backends.map((dest) => send({ type: 'Probe', source, dest })),
    setTimer('probe', probeTicks),
  ];
  const deadline = (backend: NodeId) => setTimer(`unhealthy ${backend}`, unhealthyTicks);
  const afterCheck = (controller: Controller, backend: NodeId, status: Status | undefined) =>
    andThen<Controller, ControllerEffect>(
      { state: controller, effects: [deadline(backend)] },
      () => status && changePool(controller, { backend, status }, balancers),
    );
  return {
    start(_, records) {
      const state = records.at(-1) ?? { pool: firstPool(active), wanted: active.toSorted() };
      const effects = [...published(state.pool, balancers), ...probes, ...backends.map(deadline)];
      return { state, effects };
    },
    receive(controller, message) {
      const { pool, wanted } = controller;
      const peer = message.source;
      if (message.type !== 'Poll')
        return afterCheck(controller, peer, wanted.includes(peer) ? 'active' : undefined);
      if (message.generation >= pool.generation) return undefined;
      return { state: controller, effects: published(pool, [peer]) };
    },
    timeout(controller, timer) {
      const [what, backend] = timerParts(timer);
      if (what === 'probe') return { state: controller, effects: probes };
      return afterCheck(controller, backend, 'removed');
    },
    input: (controller, command) => setStatus(controller, command, settings),
    compacted: (_, records) => records.slice(-1),
  };
}

function published(pool: Pool, balancers: readonly NodeId[]): readonly ControllerEffect[] {
  return balancers.map((dest) => send({ type: 'Pool', source, dest, pool }));
}

export function statusOf({ active, members }: Pool, backend: NodeId): Status {
  if (active.includes(backend)) return 'active';
  return members.some((member) => member.backend === backend) ? 'draining' : 'removed';
}

function updated(backends: readonly NodeId[], { backend, status }: Omit<SetStatus, 'type'>) {
  const others = backends.filter((other) => other !== backend);
  return status === 'active' ? [...others, backend].sort() : others;
}

/** A command is refused if its backend is unknown, or if it would leave no active one. */
function setStatus(
  controller: Controller,
  command: SetStatus,
  { balancers, backends }: Settings,
): ControllerStep | undefined {
  if (!backends.includes(command.backend)) return undefined;
  if (updated(controller.pool.active, command).length === 0) return undefined;
  const state = { ...controller, wanted: updated(controller.wanted, command) };
  return changePool(state, command, balancers) ?? { state, effects: [persist(state)] };
}

/**
 * The last active backend stays even if it fails its health checks, because the checks may be what is broken.
 *
 * @spec L4LoadBalancer!ChangePool
 */
function changePool(
  controller: Controller,
  change: Omit<SetStatus, 'type'>,
  balancers: readonly NodeId[],
): ControllerStep | undefined {
  const { backend, status } = change;
  const before = controller.pool;
  const active = updated(before.active, change);
  if (statusOf(before, backend) === status || active.length === 0) return undefined;
  const generation = before.generation + 1;
  const others = before.members.filter((member) => member.backend !== backend);
  const joined = before.members.find((member) => member.backend === backend)?.joined ?? generation;
  const members = status === 'removed' ? others : [...others, { backend, joined }];
  const pool = { generation, active, previous: before.active, members };
  const state = { ...controller, pool };
  return { state, effects: [persist(state), ...published(pool, balancers)] };
}
