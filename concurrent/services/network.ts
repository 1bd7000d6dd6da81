/**
 * Names, ports and partitions. No address leads out of the simulation, except those of the test's
 * databases.
 */
import { isIP } from 'node:net';
import type { Machine, Process } from './world.ts';

/** A port is `tcp 80`, `udp 53`, or the path of a Unix socket. */
export interface Address {
  readonly host: string;
  readonly port: string;
}

export function isLoopback(host: string): boolean {
  return /^(|localhost|127\.0\.0\.1|0\.0\.0\.0|\[?::1?]?)$/i.test(host);
}

export function showAddress({ host, port }: Address): string {
  return port.replace(/^(tcp|udp) /, () => `${host}:`);
}

export class Network {
  readonly #machines: Machine[];
  /** The ports that each machine has ever opened, with their current listeners. */
  readonly #ports = new Map<Machine, Map<string, unknown>>();
  readonly #aliases: (Address & { readonly machine: Machine })[] = [];
  readonly #isolated = new Set<Machine>();
  /** The peers from which a fault of each machine has cut it off. */
  readonly #cuts = new Map<Machine, readonly Machine[]>();
  readonly #missed = new Map<string, readonly [Machine, Address]>();
  #held: (() => void)[] = [];
  #lastPort = 49_151;

  constructor(test: Machine) {
    this.#machines = [test];
  }

  /** `alias`: a further address of the machine. */
  add<T extends { readonly name: string }>(given: T, alias?: Address): T & Machine {
    const { name } = given;
    if (this.named(name) !== undefined || isLoopback(name))
      throw new TypeError(`the host name ${name} is taken`);
    const address = isIP(name) ? name : `192.0.2.${this.#machines.length + 1}`;
    const machine = { ...given, address };
    this.#machines.push(machine);
    if (alias !== undefined) this.#aliases.push({ ...alias, machine });
    return machine;
  }

  named(host: string): Machine | undefined {
    return this.#machines.find(
      ({ name, address }) => name.toLowerCase() === host.toLowerCase() || address === host,
    );
  }

  /**
   * `localhost` is the sender if it has the port, and otherwise the host that has it, as on a
   * developer's computer.
   */
  route(from: Machine, address: Address): Machine | undefined {
    const { host, port } = address;
    const alias = this.#aliases.find(
      (one) => one.port === port && (one.host === host || [one.host, host].every(isLoopback)),
    );
    const found =
      alias?.machine ??
      (isLoopback(host)
        ? [from, ...this.#machines].find((one) => this.#ports.get(one)?.has(port))
        : this.named(host));
    if (found === undefined) this.#missed.set(showAddress(address), [from, address]);
    return found;
  }

  /** An address that the code used, and that has not come into being since. */
  unknownAddress(): string | undefined {
    return [...this.#missed].find(([, sent]) => this.route(...sent) === undefined)?.[0];
  }

  freePort(): number {
    return ++this.#lastPort;
  }

  /** Returns a function that closes the port, or `undefined` if the port is in use. */
  listen<T>({ machine, onCrash }: Process, port: string, listener: T): (() => void) | undefined {
    const ports = this.#ports.get(machine) ?? new Map();
    if (ports.get(port) !== undefined) return undefined;
    this.#ports.set(machine, ports.set(port, listener));
    const close = (): void => void (ports.get(port) === listener && ports.set(port, undefined));
    onCrash.add(close);
    return close;
  }

  /** The file of a Unix socket was replaced, so its earlier listeners get no more connections. */
  forget(disk: Machine['disk'], path: string): void {
    for (const [machine, ports] of this.#ports) if (machine.disk === disk) ports.delete(path);
  }

  listener<T>(machine: Machine | undefined, port: string): T | undefined {
    return machine && (this.#ports.get(machine)?.get(port) as T | undefined);
  }

  get machines(): readonly Machine[] {
    return this.#machines;
  }

  isCut(one: Machine, other: Machine | undefined): boolean {
    if (other === undefined) return this.isIsolated(one);
    const blocks = (a: Machine, b: Machine): boolean =>
      this.isIsolated(a) || this.#cuts.get(a)?.includes(b) === true;
    return one !== other && (blocks(one, other) || blocks(other, one));
  }

  hasCuts(machine: Machine): boolean {
    return this.isIsolated(machine) || this.#cuts.has(machine);
  }

  cut(machine: Machine, peer: Machine): void {
    this.#cuts.set(machine, [...(this.#cuts.get(machine) ?? []), peer]);
  }

  isIsolated(machine: Machine): boolean {
    return this.#isolated.has(machine);
  }

  isolate(machine: Machine): void {
    this.#isolated.add(machine);
  }

  get isHolding(): boolean {
    return this.#held.length > 0;
  }

  /** Calls `retry` when a cut or a pause next ends. */
  hold(retry: () => void): void {
    this.#held.push(retry);
  }

  heal(machine: Machine): void {
    this.#isolated.delete(machine);
    this.#cuts.delete(machine);
    for (const retry of this.#held.splice(0)) retry();
  }
}
