/**
 * Continues a run without the reader: syncs complete, messages arrive in order, clients keep
 * calling, and timers fire when they are due. Unlike settling, it repairs nothing: a crashed node
 * stays down until the reader restarts it.
 */
import type { Scope } from '../../harness/conformance/model/model.ts';
import { orThrown } from '../../harness/conformance/run/step-checker.ts';
import { type Applied, applyDetailed } from '../../harness/simulation/apply.ts';
import { enabledEvents } from '../../harness/simulation/enabled.ts';
import type { Event } from '../../harness/simulation/event.ts';
import { openOperations } from '../../harness/simulation/history.ts';
import { keyOf } from '../../harness/simulation/key.ts';
import { staysDeliverable } from '../../harness/simulation/network.ts';
import type { World } from '../../harness/simulation/world.ts';
import type { Envelope } from '../../impl/protocol.ts';
import { workloadIn } from './options.ts';

export interface Continuation {
  readonly initial: World;
  readonly steps: readonly Applied[];
  /** A message that stays in flight. */
  readonly delayed?: Envelope | undefined;
}

/** Up to `count` further events. */
export function continuation(scope: Scope, run: Continuation, count: number): readonly Event[] {
  const { initial, steps, delayed } = run;
  const schedule = new Schedule(initial);
  for (const step of steps) schedule.record(step);
  let world = steps.at(-1)?.after ?? initial;
  const events: Event[] = [];
  while (events.length < count) {
    const candidates = inOrder(scope, world, schedule).filter(
      (event) => !delayed || !('message' in event) || keyOf(event.message) !== keyOf(delayed),
    );
    let step: Applied | undefined;
    for (const event of candidates) {
      // An event at which the code throws ends the run, and the player reports it.
      const thrown = orThrown(() => {
        step = applyDetailed(world, event);
        return undefined;
      });
      if (thrown !== undefined) return [...events, event];
      if (step !== undefined) break;
    }
    if (step === undefined) break;
    events.push(step.event);
    schedule.record(step);
    world = step.after;
  }
  return events;
}

function inOrder(scope: Scope, world: World, schedule: Schedule): readonly Event[] {
  const enabled = enabledEvents(world);
  const of = (type: Event['type']) => enabled.filter((event) => event.type === type);
  // An input may be a client's decision to give up, so inputs wait until all calls are answered.
  const isBusy = openOperations(world).length > 0;
  const offered = workloadIn(scope, world).filter(({ type }) => type === 'call' || !isBusy);
  // The position in the run varies the workload, and makes it alternate with timers.
  const turn = Math.imul(world.time + 1, 0x9e3779b1) >>> 8;
  const calls = offered.map((_, index) => offered[(index + turn) % offered.length] as Event);
  const due = [
    ...of('timer').sort((a, b) => schedule.dueOf(a) - schedule.dueOf(b)),
    ...of('elapse'),
  ];
  const isCallersTurn = turn % 2 === 0 && !due.some((event) => schedule.isImmediate(event));
  const idle = isCallersTurn ? [...calls, ...due] : [...due, ...calls];
  return [...of('sync'), ...of('deliver').filter((event) => schedule.isPending(event)), ...idle];
}

/**
 * The due times of timers in a run without a clock, where time passes only when a timer fires. Also
 * the messages that a `set` network, which never forgets one, has delivered since they were last
 * sent.
 */
class Schedule {
  readonly #due = new Map<string, number>();
  readonly #delivered = new Set<string>();
  #now = 0;

  constructor({ nodes }: World) {
    for (const [node, { timers }] of nodes)
      for (const [timer, ticks] of timers) this.#due.set(`${node} ${timer}`, ticks);
  }

  dueOf(event: Event): number {
    return event.type === 'timer' ? (this.#due.get(`${event.node} ${event.timer}`) ?? 0) : 0;
  }

  /** Whether the timer is due within one tick. Programs use such a timer for their next step. */
  isImmediate(event: Event): boolean {
    return event.type === 'timer' && this.dueOf(event) <= this.#now + 1;
  }

  isPending(event: Event): boolean {
    return 'message' in event && !this.#delivered.has(keyOf(event.message));
  }

  record({ event, node, effects, before }: Applied): void {
    this.#now = Math.max(this.#now, this.dueOf(event));
    if (event.type === 'deliver' && staysDeliverable(before, event.message))
      this.#delivered.add(keyOf(event.message));
    for (const effect of effects) {
      if (effect.kind === 'send') this.#delivered.delete(keyOf(effect.message));
      if (effect.kind === 'setTimer')
        this.#due.set(`${node} ${effect.timer}`, this.#now + effect.ticks);
    }
  }
}
