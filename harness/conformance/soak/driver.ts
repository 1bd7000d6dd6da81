/**
 * The driver of a soak. It has the semantics of simulation/apply.ts, but runs on an exact clock and
 * modifies its state in place, so the cost of an event does not depend on the length of the run.
 * Its events replay in the simulator.
 */

import {
  type Effect,
  type Envelope,
  type NodeId,
  type Outcome,
  type Protocol,
  type Step,
  type Time,
  undeclaredTime,
} from '../../../impl/protocol.ts';
import { decodedCopy } from '../../simulation/decoded-copy.ts';
import { crashDisk, emptyDisk, endSync, filesOf, type Kept } from '../../simulation/disk.ts';
import type { Event } from '../../simulation/event.ts';
import { clientCrashed, ended } from '../../simulation/history.ts';
import { keyOf } from '../../simulation/key.ts';
import { callProgram, ProgramError } from '../../simulation/program-error.ts';
import { uptoHalt } from '../../simulation/step.ts';
import type { RecordedOperation, World, WorldOptions } from '../../simulation/world.ts';
import type { TimedStep } from '../model/timed/timed-property.ts';
import { Agenda } from './agenda.ts';
import { Machine } from './machine.ts';
import { SoakError } from './soak-error.ts';
import { TimedNetwork } from './timed-network.ts';

/** The driver's source of durations, and the observer of what happens. */
export interface DriverHooks {
  delayTicks(message: Envelope): number;
  syncTicks(): number;
  onEvent(event: Event): void;
  onStep(step: TimedStep): void;
  onSend(message: Envelope): void;
  onCall(client: NodeId): void;
  /** A call has ended, also by a crash of its client. */
  onReturn(call: RecordedOperation, outcome: Outcome): void;
}

/** The faults that strike inside a step. */
export interface StepFaults {
  /** Returns where the node crashes in this step, if it does. */
  readonly interrupts?: (
    machine: Machine,
    effects: readonly Effect[],
  ) => { readonly crashAfter: number; readonly kept?: Kept } | undefined;
  readonly failsSync?: (machine: Machine) => boolean;
  /** Asked when a timer is due: by how many ticks it fires late. */
  readonly delaysTimer?: (machine: Machine) => number;
}

/** A node that halts is restarted after this time, as by a supervisor. */
const haltTicks = 5;

export class Driver {
  readonly agenda = new Agenda();
  readonly protocol: Protocol;
  readonly machines: ReadonlyMap<NodeId, Machine>;
  readonly network: TimedNetwork;
  readonly history: RecordedOperation[] = [];
  events = 0;
  /** The longest timer that was set. */
  timerTicksMax = 0;
  faults: StepFaults = {};
  /** The position in `history` of each client's last call. */
  readonly #lastCalls = new Map<NodeId, number>();
  readonly #sent: Envelope[] = [];
  readonly #everSent = new Map<string, Envelope>();
  readonly #options: WorldOptions;
  readonly #hooks: DriverHooks;

  constructor(protocol: Protocol, options: WorldOptions, hooks: DriverHooks) {
    this.protocol = protocol;
    this.#options = options;
    this.#hooks = hooks;
    this.machines = new Map(
      protocol.nodes.map((node) => [node, new Machine(node, protocol.program(node))]),
    );
    this.network = new TimedNetwork(this.agenda, options, {
      isUp: (node) => this.machine(node).up,
      isHung: (node) => this.machine(node).postponed !== undefined,
      deliver: (message) => this.#deliver(message),
      record: (event) => this.record(event),
      delayTicks: hooks.delayTicks,
    });
  }

  /** Starts every node from an empty disk. As in the simulator, this is not an event. */
  start(): void {
    for (const machine of this.machines.values()) {
      const { state, effects } = this.#boot(machine);
      machine.state = state;
      this.#carryOut(machine, uptoHalt(effects));
    }
  }

  machine(node: NodeId): Machine {
    const machine = this.machines.get(node);
    if (machine === undefined) throw new SoakError(`soak: the cluster has no node ${node}`);
    return machine;
  }

  lastCall(client: NodeId): RecordedOperation | undefined {
    return this.history[this.#lastCalls.get(client) ?? -1];
  }

  hasOpenCall(client: NodeId): boolean {
    const last = this.lastCall(client);
    return last !== undefined && last.outcome === undefined;
  }

  /** Whether the node is up and does not hang. */
  isRunning(node: NodeId): boolean {
    const { up, postponed } = this.machine(node);
    return up && postponed === undefined;
  }

  /** Applies an event that comes from outside the nodes. Returns false if it is not enabled. */
  apply(event: Event): boolean {
    switch (event.type) {
      case 'call':
        return this.#call(event);
      case 'input':
        return this.#input(event);
      case 'crash':
      case 'loseDisk':
        return this.#crashBy(event);
      case 'restart':
        return this.#restart(event);
      case 'partition':
        this.network.partition(event.from, event.to);
        return true;
      case 'heal':
        this.network.heal();
        return true;
      default:
        throw new SoakError(`soak: a model cannot give an event of the type ${event.type}`);
    }
  }

  record(event: Event): void {
    this.events += 1;
    this.#hooks.onEvent(event);
  }

  /** Sets the error of the node's wall clock. */
  jump(node: NodeId, offset: number): void {
    const machine = this.machine(node);
    machine.offset = offset;
    const event = { type: 'jump', node, offset } as const;
    this.#report(machine, { event, effects: [], before: machine.state });
  }

  /** The node takes no steps until `resume`. */
  hang(node: NodeId): void {
    this.machine(node).postponed ??= [];
  }

  resume(node: NodeId): void {
    const machine = this.machine(node);
    for (const work of machine.postponed ?? []) this.agenda.after(0, work);
    machine.postponed = undefined;
    this.network.release();
  }

  /** The current state as a world. It shares the history and the records, which grow in place. */
  world(): World {
    const { protocol, history, network } = this;
    const time = (machine: Machine) => (protocol.readsClock ? this.#timeOf(machine) : undefined);
    const nodes = new Map(
      [...this.machines].map(([node, machine]) => [node, machine.snapshot(time(machine))]),
    );
    const everSent = (): readonly Envelope[] => {
      for (const message of this.#sent.splice(0))
        if (network.linkOf(message).order === 'any') this.#everSent.set(keyOf(message), message);
      return [...this.#everSent.values()];
    };
    const lazy = {
      blocked: network.blocked,
      get inFlight() {
        return network.inFlight();
      },
      get everSent() {
        return everSent();
      },
    };
    return { protocol, options: this.#options, nodes, network: lazy, time: this.events, history };
  }

  #timeOf({ startedAt, offset }: Machine): Time {
    if (this.protocol.readsClock !== true) return undeclaredTime;
    const now = Math.floor(this.agenda.now);
    return { monotonic: now - startedAt, wall: Math.max(0, now + offset) };
  }

  #boot(machine: Machine): Step<unknown> {
    machine.startedAt = Math.floor(this.agenda.now);
    const { name, records, disk } = machine;
    return machine.ask((program) =>
      program.start(name, [...records], filesOf(disk), this.#timeOf(machine)),
    );
  }

  #deliver(message: Envelope): void {
    const machine = this.machine(message.dest);
    const answer = machine.ask((program) =>
      program.receive(machine.state, decodedCopy(message), this.#timeOf(machine)),
    );
    this.#perform(machine, { type: 'deliver', message }, answer);
  }

  #call(event: Extract<Event, { type: 'call' }>): boolean {
    const { node, operation } = event;
    if (!this.isRunning(node) || this.hasOpenCall(node)) return false;
    if (!this.protocol.clients.includes(node)) throw new SoakError(`soak: ${node} is not a client`);
    this.#refuseInvalid(
      event,
      callProgram(node, () => this.protocol.validateOperation?.(operation, node)),
    );
    const machine = this.machine(node);
    const answer = machine.ask((program) =>
      program.call?.(machine.state, operation, this.#timeOf(machine)),
    );
    if (answer === undefined) return false;
    this.#lastCalls.set(node, this.history.length);
    this.history.push({ process: node, operation, invoke: this.events });
    this.#hooks.onCall(node);
    this.#perform(machine, event, answer);
    return true;
  }

  #input(event: Extract<Event, { type: 'input' }>): boolean {
    const { node, input } = event;
    if (!this.isRunning(node)) return false;
    this.#refuseInvalid(
      event,
      callProgram(node, () => this.protocol.validateInput?.(input, node)),
    );
    const machine = this.machine(node);
    const answer = machine.ask((program) =>
      program.input?.(machine.state, input, this.#timeOf(machine)),
    );
    if (answer !== undefined) this.#perform(machine, event, answer);
    return answer !== undefined;
  }

  #refuseInvalid({ type, node }: Event & { node: NodeId }, problem: string | undefined): void {
    if (problem === undefined || this.#options.runtimeLimits === false) return;
    throw new SoakError(`soak: the protocol refuses the model's ${type} at ${node}: ${problem}`);
  }

  #restart(event: Extract<Event, { type: 'restart' }>): boolean {
    const machine = this.machine(event.node);
    if (machine.up) return false;
    machine.up = true;
    this.#perform(machine, event, this.#boot(machine));
    this.network.release();
    return true;
  }

  #crashBy(event: Extract<Event, { type: 'crash' | 'loseDisk' }>): boolean {
    const machine = this.machine(event.node);
    if (!machine.up) return false;
    const before = machine.state;
    this.#crash(machine, event.type === 'crash' ? event.kept : undefined);
    if (event.type === 'loseDisk')
      Object.assign(machine, { records: [], persisted: 0, disk: emptyDisk });
    this.#report(machine, { event, effects: [], before });
    return true;
  }

  #crash(machine: Machine, kept: Kept | undefined): void {
    machine.up = false;
    machine.state = undefined;
    machine.disk = crashDisk(machine.disk, kept);
    machine.timers.clear();
    machine.crashes += 1;
    this.network.loseConnections(machine.name);
    if (this.hasOpenCall(machine.name))
      this.#complete(machine.name, { type: 'info', reason: clientCrashed });
  }

  #perform(machine: Machine, event: Event, answer: Step<unknown> | undefined): void {
    const before = machine.state;
    const all = uptoHalt(answer?.effects ?? []);
    const cut = this.faults.interrupts?.(machine, all);
    const effects = cut === undefined ? all : all.slice(0, cut.crashAfter);
    if (answer !== undefined) machine.state = answer.state;
    machine.steps += 1;
    this.#carryOut(machine, effects);
    if (cut !== undefined) this.#crash(machine, cut.kept);
    this.#report(machine, {
      event: cut === undefined ? event : { ...event, ...cut },
      effects,
      before,
    });
  }

  #report(machine: Machine, step: Pick<TimedStep, 'event' | 'effects' | 'before'>): void {
    const { event, effects, before } = step;
    this.record(event);
    const { name: node, state: after } = machine;
    this.#hooks.onStep({ at: this.agenda.now, node, event, effects, before, after });
  }

  #carryOut(machine: Machine, effects: readonly Effect[]): void {
    for (const effect of effects) {
      switch (effect.kind) {
        case 'send':
          this.#send(machine, effect.message);
          break;
        case 'persist':
          machine.persist(effect.record);
          break;
        case 'setTimer':
          this.#setTimer(machine, effect);
          break;
        case 'cancelTimer':
          machine.timers.delete(effect.timer);
          break;
        case 'complete':
          this.#complete(machine.name, effect.outcome);
          break;
        case 'halt':
          this.#crash(machine, { writes: 'cache' });
          this.#later(machine, haltTicks, () =>
            this.#restart({ type: 'restart', node: machine.name }),
          );
          break;
        default:
          machine.store(effect, this.#options.sectorBytes);
          if (effect.kind === 'sync')
            this.#later(machine, this.#hooks.syncTicks(), () => this.#endSync(machine, effect.tag));
      }
    }
  }

  #send(machine: Machine, message: Envelope): void {
    if (!this.machines.has(message.dest))
      throw new ProgramError(machine.name, `sends to an unknown node: ${keyOf(message)}`);
    this.#sent.push(message);
    this.#hooks.onSend(message);
    this.network.send(message);
  }

  #setTimer(machine: Machine, { timer, ticks }: Extract<Effect, { kind: 'setTimer' }>): void {
    if (!(ticks >= 0)) throw new ProgramError(machine.name, `sets ${timer} to ${ticks} ticks`);
    this.timerTicksMax = Math.max(this.timerTicksMax, ticks);
    const entry = { ticks, due: this.agenda.now + ticks };
    machine.timers.set(timer, entry);
    if (ticks > 0) machine.timerTicksMin = Math.min(machine.timerTicksMin, ticks);
    const fire = (mayBeLate: boolean): void => {
      if (machine.timers.get(timer) !== entry) return;
      const late = mayBeLate && this.faults.delaysTimer?.(machine);
      if (late) return void this.#later(machine, late, () => fire(false));
      machine.timers.delete(timer);
      const answer = machine.ask((program) =>
        program.timeout?.(machine.state, timer, this.#timeOf(machine)),
      );
      this.#perform(machine, { type: 'timer', node: machine.name, timer }, answer);
    };
    this.#later(machine, ticks, () => fire(ticks > 0));
  }

  #endSync(machine: Machine, tag: string): void {
    const fails = this.faults.failsSync?.(machine) === true;
    machine.disk = endSync(machine.disk, tag, fails ? 'failed' : 'ok') ?? machine.disk;
    const outcome = fails ? 'io error' : 'ok';
    const answer = machine.ask((program) =>
      program.synced?.(machine.state, tag, outcome, this.#timeOf(machine)),
    );
    const event = { type: 'sync', node: machine.name, tag } as const;
    this.#perform(machine, fails ? { ...event, outcome: 'io error' } : event, answer);
  }

  /** Schedules work that a crash of the node cancels, and that waits while the node hangs. */
  #later(machine: Machine, ticks: number, work: () => void): void {
    const { crashes } = machine;
    const guarded = (): void => {
      if (machine.crashes !== crashes) return;
      if (machine.postponed === undefined) work();
      else machine.postponed.push(guarded);
    };
    this.agenda.after(ticks, guarded);
  }

  #complete(client: NodeId, outcome: Outcome): void {
    const call = this.lastCall(client);
    // A client may learn the outcome of an operation after a restart, but its caller is gone by
    // then.
    if (call?.outcome?.type === 'info' && call.outcome.reason === clientCrashed) return;
    if (call === undefined || call.outcome !== undefined)
      throw new ProgramError(client, 'completes an operation, but has none open');
    this.history[this.#lastCalls.get(client) as number] = ended(call, outcome, this.events);
    this.#hooks.onReturn(call, outcome);
  }
}
