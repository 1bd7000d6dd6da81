/** The faults of hosts and databases, and their recovery, whether the scheduler or the test injects them. */
import { basename } from 'node:path';
import { allHostFaults } from '../check-options.ts';
import { noCall } from '../control/control.ts';
import { causesOf, errorText } from '../data.ts';
import { uncaught } from '../finding.ts';
import type { HostFault } from '../options.ts';
import { mistakes } from '../run/clients.ts';
import type { Event } from '../run/events.ts';
import { faultName } from '../run/recording.ts';
import type { Connection } from './connection.ts';
import { type HostProcesses, hostDown } from './host.ts';
import type { Network } from './network.ts';
import type { Sockets } from './sockets.ts';
import { excerpt, type Machine, type Process, type World } from './world.ts';

export interface Target {
  readonly machine: Machine;
  /** Those that the scheduler may inject. */
  readonly faults: readonly HostFault[];
  readonly host?: HostProcesses<unknown>;
}

const connectionErrors = new RegExp(`ECONNRESET|ECONNREFUSED|EPIPE|UND_ERR_SOCKET|${hostDown}`);
/** A programming error may mention a variable of that name. */
const timeouts = /^(?!\S* (Type|Reference|Range|Syntax)Error).*time(d ?)?out/is;

const restartMillis = [100, 1000, 10_000, 60_000, 300_000];

export class Faults {
  readonly targets: Target[] = [];
  readonly #world: World;
  readonly #network: Network;
  readonly #sockets: Sockets;
  /** The targets whose recovery the scheduler has been offered. */
  readonly #recovering = new Set<Target>();
  readonly #signalled = new Set<Process>();
  /** How often each host has exited with a failure since the last fault. */
  readonly #exits = new Map<Target, number>();
  #hasInjected = false;

  constructor(world: World, network: Network, sockets: Sockets) {
    this.#world = world;
    this.#network = network;
    this.#sockets = sockets;
  }

  add(target: Target): void {
    this.targets.push(target);
    this.#world.parts.recording.declareFaults(target.machine.name, target.faults);
  }

  /** The name of a host that has yet to recover. */
  get unrecovered(): string | undefined {
    return this.targets.find(
      (one) => this.#recovering.has(one) || one.host?.isStarting || one.host?.willRestart,
    )?.machine.name;
  }

  /** The faults that would have an effect now. */
  events(): readonly Event[] {
    return this.targets.flatMap((target, at) =>
      target.faults
        .filter((fault) => this.#isPossible(target, fault))
        .map((fault) => ({
          target: target.machine.name,
          hostFault: fault,
          ...this.#event('fault', `f${at}.${allHostFaults.indexOf(fault)}`, () => {
            for (const struck of this.inject(target, fault)) this.#offerRecovery(struck);
          }),
        })),
    );
  }

  /** Whether the error is what a fault or a delay of this run looks like to the code. */
  explains(error: unknown): boolean {
    if (!this.#hasInjected && !this.#world.parts.recording.hasDelayed) return false;
    return causesOf(error)
      .map((cause) => `${Object(cause).code} ${errorText(cause)}`)
      .some((text) => connectionErrors.test(text) || timeouts.test(text));
  }

  /** Returns the targets that now need to recover. */
  inject(target: Target, fault: HostFault): readonly Target[] {
    const { machine } = target;
    this.#hasInjected = true;
    this.#exits.clear();
    this.#world.parts.recording.hasRace = true;
    this.#world.parts.recording.tried.add(faultName(machine.name, fault));
    this.#note(target, `FAULT: ${fault}`);
    if (fault === 'partition') {
      this.#network.isolate(machine);
      return [target];
    }
    const connections = this.#strike(machine);
    if (fault === 'disconnect') {
      for (const connection of connections) connection.break();
      return [];
    }
    const struck = this.targets.filter(
      (one) =>
        one.host?.isRunning &&
        (fault === 'crash' ? one === target : one.machine.disk === machine.disk),
    );
    // Without power nothing closes a connection. The peers get a reset when the machine is back.
    for (const one of fault === 'power loss' ? struck : [])
      for (const connection of this.#world.parts.program.hasFirstSteps
        ? []
        : this.#connectionsOf(one.machine))
        connection.break();
    for (const { host } of struck) host!.crash();
    for (const [path, content] of fault === 'power loss' ? machine.disk!.losePower() : [])
      this.#note(target, `${basename(path)} is left as '${excerpt(content, 24)}'`);
    return struck;
  }

  /** A service that shuts down refuses connections, as one that has crashed does. */
  onSignal(process: Process): void {
    this.#hasInjected = true;
    this.#signalled.add(process);
  }

  /** Ends a process that has exited or was killed. */
  stop({ machine }: Process): Target {
    const target = this.targets.find((one) => one.machine === machine)!;
    this.#strike(machine);
    target.host!.crash();
    return target;
  }

  /** A service may give up after a fault or a delay, and a supervisor then restarts it. Any other failure is a violation. */
  onExit(process: Process): void {
    const { recording } = this.#world.parts;
    const { exit, handled } = process;
    if (!process.isAlive) return;
    const isMistake =
      handled && mistakes.test(errorText(handled.error)) && !this.explains(handled.error);
    const isExcused = (this.#hasInjected || recording.hasDelayed) && !isMistake;
    if (!isExcused && (handled || !exit!.isSuccess))
      recording.fail(handled?.finding ?? uncaught('exit', exit!.error));
    const target = this.stop(process);
    if (!isExcused || exit!.isSuccess || this.#signalled.has(process)) return;
    recording.remarks.push(`After a fault or a delay, ${exit!.error.message} and was restarted.`);
    if (!this.#backOff(target))
      recording.fail(handled?.finding ?? uncaught('repeated exit', exit!.error));
  }

  /** Restarts a host after a growing delay, in which a stale lock can expire. Returns false if it has failed too often. */
  #backOff(target: Target): boolean {
    const isOutage = this.targets.some(
      (one) =>
        this.#network.isIsolated(one.machine) ||
        (one !== target && this.#world.crashed.has(one.machine) && !this.#exits.has(one)),
    );
    const exits = isOutage ? 0 : (this.#exits.get(target) ?? 0);
    if (exits === restartMillis.length) return false;
    this.#exits.set(target, exits + 1);
    target.host!.willRestart = true;
    this.#world.parts.control.enter(noCall, () =>
      setTimeout(
        () => target.host!.willRestart && this.#offerRecovery(target),
        restartMillis[exits],
      ),
    );
    return true;
  }

  async recover(target: Target): Promise<void> {
    const { machine, host } = target;
    if (this.#network.isIsolated(machine)) {
      this.#note(target, 'the partition ends');
      this.#network.heal(machine);
    }
    if (host === undefined || host.isRunning) return host?.call(() => {});
    this.#note(target, 'restarts');
    await host.start().catch((error) => {
      if (error?.code === hostDown) return;
      if (!this.explains(error))
        return this.#world.parts.recording.fail(
          uncaught(`error in the restart of ${machine.name}`, error),
        );
      // A supervisor would try again.
      host.crash();
      this.#offerRecovery(target);
    });
  }

  /** Returns the machine's connections. The calls that use them may now fail. */
  #strike(machine: Machine): readonly Connection[] {
    const connections = this.#connectionsOf(machine);
    for (const { ends, calls } of connections)
      for (const call of [ends.client!.owner.call, ...calls])
        this.#world.requests.faultedCalls.add(call);
    return connections;
  }

  #isPossible({ machine, host }: Target, fault: HostFault): boolean {
    if (fault === 'disconnect') return this.#connectionsOf(machine).length > 0;
    return fault === 'partition' ? !this.#network.isIsolated(machine) : host!.isRunning;
  }

  #connectionsOf(machine: Machine): readonly Connection[] {
    return this.#sockets.open.filter(
      ({ client, server }) => (client === machine) !== (server === machine),
    );
  }

  #offerRecovery(target: Target): void {
    if (target.host?.isRunning === false) target.host.willRestart = true;
    if (this.#recovering.has(target)) return;
    this.#recovering.add(target);
    this.#world.parts.scheduler.recoveries.push(
      this.#event('recovery', `r${this.targets.indexOf(target)}`, () => {
        this.#recovering.delete(target);
        // It rejects only if the test crashes the host meanwhile.
        this.recover(target).catch(() => {});
      }),
    );
  }

  #event(kind: Event['kind'], label: string, body: () => void): Event {
    const { control, scheduler } = this.#world.parts;
    const fire = (): void => control.inTurn(() => control.enter(noCall, body));
    return { kind, label, fire, born: scheduler.steps, rank: undefined, isRare: true };
  }

  #note({ machine }: Target, text: string): void {
    this.#world.parts.recording.add(machine.name, () => text);
  }
}
