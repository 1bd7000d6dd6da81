/**
 * A deterministic run without faults that starts from given disks: messages and syncs complete in
 * order before any timer fires, and timers fire by virtual time. The same disks and the same calls
 * therefore give the same answers on every machine.
 */
import type { Model } from '../../../harness/conformance/model/model.ts';
import { emptyDisk } from '../../../harness/simulation/disk.ts';
import type { World } from '../../../harness/simulation/world.ts';
import type { NodeId, Outcome, Protocol, Step, Time } from '../../../impl/protocol.ts';

/** What the runtime passes to `Program.start`. */
export interface Stored {
  readonly records: readonly unknown[];
  readonly files: ReadonlyMap<string, string>;
}

const stepsMax = 20_000;
/** Long enough for elections, leases and recovery before the first call. */
const warmUpTicks = 300;
const callTicks = 2_000;

export class CalmRun {
  readonly #model: Model;
  readonly #protocol: Protocol;
  readonly #crashes: number;
  readonly #states = new Map<NodeId, unknown>();
  readonly #timers = new Map<string, { node: NodeId; timer: string; due: number }>();
  readonly #queue: (() => void)[] = [];
  readonly #outcomes = new Map<NodeId, Outcome>();
  readonly #wall: number;
  #now = 0;

  /**
   * A node that `disks` leaves out starts for the first time. `wall` is the wall clock at the
   * start.
   */
  constructor(model: Model, protocol: Protocol, disks: ReadonlyMap<NodeId, Stored>, wall = 0) {
    this.#wall = wall;
    this.#model = model;
    this.#protocol = protocol;
    this.#crashes = disks.size === 0 ? 0 : 1;
    for (const node of protocol.nodes) {
      const { records = [], files = new Map() } = disks.get(node) ?? {};
      this.#apply(node, protocol.program(node).start(node, records, files, this.#time()));
    }
    this.#run(warmUpTicks, () => false);
  }

  world(): World {
    const rest = { up: true, records: [], disk: emptyDisk, timers: new Map() };
    const nodes = [...this.#states].map(
      ([node, state]) => [node, { ...rest, state, crashes: this.#crashes }] as const,
    );
    return {
      protocol: this.#protocol,
      options: this.#model.replay.options,
      nodes: new Map(nodes),
      network: { inFlight: [], everSent: [], blocked: new Set() },
      time: 0,
      history: [],
    };
  }

  /** Undefined if the node refuses the operation or does not answer. */
  call(node: NodeId, operation: unknown): Outcome | undefined {
    this.#outcomes.delete(node);
    const step = this.#protocol
      .program(node)
      .call?.(this.#states.get(node), operation, this.#time());
    if (step === undefined) return undefined;
    this.#apply(node, step);
    this.#run(callTicks, () => this.#outcomes.has(node) && this.#queue.length === 0);
    return this.#outcomes.get(node);
  }

  #time(): Time {
    return { monotonic: this.#now, wall: this.#wall + this.#now };
  }

  #run(ticks: number, isDone: () => boolean): void {
    const end = this.#now + ticks;
    for (let steps = 0; steps < stepsMax && !isDone(); steps++) {
      const next = this.#queue.shift();
      if (next !== undefined) next();
      else if (this.#now >= end) return;
      else this.#tick();
    }
  }

  #tick(): void {
    const [first] = [...this.#timers].sort(([, one], [, other]) => one.due - other.due);
    if (first !== undefined && first[1].due <= this.#now) {
      const [key, { node, timer }] = first;
      this.#timers.delete(key);
      this.#apply(
        node,
        this.#protocol.program(node).timeout?.(this.#states.get(node), timer, this.#time()),
      );
      return;
    }
    this.#now += 1;
    if (this.#now % 10 !== 0) return;
    for (const event of this.#model.run?.operator?.(this.world()) ?? []) {
      if (event.type !== 'input') continue;
      const { node, input } = event;
      this.#apply(
        node,
        this.#protocol.program(node).input?.(this.#states.get(node), input, this.#time()),
      );
    }
  }

  #apply(node: NodeId, step: Step<unknown> | undefined): void {
    if (step === undefined) return;
    this.#states.set(node, step.state);
    const later = (at: NodeId, handler: 'receive' | 'synced', ...input: unknown[]): void => {
      this.#queue.push(() => {
        const program = this.#protocol.program(at);
        this.#apply(
          at,
          Reflect.apply(program[handler] ?? (() => {}), program, [
            this.#states.get(at),
            ...input,
            this.#time(),
          ]),
        );
      });
    };
    for (const effect of step.effects) {
      if (effect.kind === 'halt') throw new Error(`${node} halts: ${effect.reason}`);
      if (effect.kind === 'send') later(effect.message.dest, 'receive', effect.message);
      if (effect.kind === 'sync') later(node, 'synced', effect.tag, 'ok');
      if (effect.kind === 'complete') this.#outcomes.set(node, effect.outcome);
      if (effect.kind === 'cancelTimer') this.#timers.delete(`${node} ${effect.timer}`);
      if (effect.kind === 'setTimer') {
        const { timer, ticks } = effect;
        this.#timers.set(`${node} ${timer}`, { node, timer, due: this.#now + ticks });
      }
    }
  }
}
