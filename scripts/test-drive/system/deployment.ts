/**
 * A running system: its processes and network, its start-up, and the faults that can be injected
 * into it.
 */
import type { ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { errorText, withTimeout } from '../../../harness/consistency/api.ts';
import type { Site, System } from '../../../harness/system.ts';
import { CommandError } from '../../command/command-error.ts';
import { exitCodes } from '../../command/exit-codes.ts';
import { Network } from './network.ts';
import { NodeProcesses } from './processes.ts';

/** A system that may route its nodes' messages itself, over their standard input and output. */
export interface DrivenSystem extends System {
  /**
   * Whether the error says that the key does not exist. A final read takes that for an answer, and
   * so notices lost data.
   */
  isAbsent?(error: { readonly code?: unknown }): boolean;
  readonly router?: {
    /** Called after every start of a node. `fail` ends the test drive with an error. */
    attach(node: string, child: ChildProcess, network: Network, fail: (error: Error) => void): void;
    /** The number of messages that nodes have sent to nodes and services. */
    messages(): number;
  };
}

export type SystemFault = 'killed' | 'paused' | 'cutOff';

const startMillis = 60_000;
const attemptMillis = 5_000;

export class Deployment {
  readonly system: DrivenSystem;
  readonly site: Site;
  readonly network: Network;
  /** Why nodes exited by themselves. */
  readonly exits: string[] = [];
  readonly #processes: NodeProcesses;
  readonly #fail: (error: Error) => void;
  #isClosed = false;

  constructor(system: DrivenSystem, logs: string, fail: (error: Error) => void) {
    const { nodes, refusesRoot = false, ports: [first = 'main'] = [] } = system;
    const processes = new NodeProcesses({
      nodes,
      refusesRoot,
      logs,
      onExit: (why) => this.exits.push(why),
    });
    this.system = system;
    this.#processes = processes;
    this.#fail = fail;
    this.network = new Network(nodes, (node) => processes.pidsOf(node));
    this.site = {
      folder: (node) => processes.folder(node),
      port: (node, name = first) => this.network.addressOf(node, name).port,
      relay: (node, name = first) => this.network.addressOf(node, name).relay,
      run: (node, command) => processes.run(node, command),
    };
  }

  /** True after `close`, and once a node has exited by itself. */
  get isOver(): boolean {
    return this.#isClosed || this.exits.length > 0;
  }

  get entries(): readonly string[] {
    return this.system.entries ?? this.system.nodes;
  }

  async open(): Promise<void> {
    const { system, site } = this;
    await this.network.open(system.ports ?? ['main']);
    for (const node of system.nodes) await blamed('prepare', () => system.prepare?.(node, site));
    for (const node of system.nodes) await this.#start(node);
    await this.#untilReady();
    await blamed('setup', () => withTimeout(() => system.setup?.(site), startMillis));
  }

  /** Returns the function that heals the fault. */
  async inject(fault: SystemFault, node: string): Promise<() => unknown> {
    if (fault === 'paused') return this.#processes.pause(node);
    if (fault === 'cutOff') {
      this.network.isolate(node);
      return () => this.network.isolate(undefined);
    }
    await this.#processes.kill(node);
    return () => this.#start(node);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.network.close();
    await this.#processes.close();
  }

  async #start(node: string): Promise<void> {
    const { system, site } = this;
    if (system.start === undefined) return;
    const command = await blamed('start', () => system.start!(node, site));
    if (!Array.isArray(command) || typeof command[0] !== 'string')
      throw new CommandError(
        exitCodes.usage,
        '`start` must return a list: the program and its arguments',
      );
    const child = await this.#processes.start(node, command as never, system.router !== undefined);
    system.router?.attach(node, child, this.network, this.#fail);
  }

  async #untilReady(): Promise<void> {
    const { system, site } = this;
    const connectToAll = (): Promise<unknown> =>
      Promise.all(this.entries.map(async (node) => (await system.connect(node, site)).close()));
    const deadline = performance.now() + startMillis;
    for (let why = ''; !this.#isClosed; await sleep(100)) {
      if (this.exits.length > 0) throw new CommandError(exitCodes.unavailable, this.exits[0]!);
      if (performance.now() > deadline) {
        const tail = system.start === undefined ? '' : this.#processes.logTail(system.nodes[0]!);
        const message = `the system was not ready after ${startMillis / 1000} s: ${why}${tail}`;
        throw new CommandError(exitCodes.unavailable, message);
      }
      try {
        const probe = (): unknown =>
          system.ready === undefined ? connectToAll() : system.ready(site);
        if ((await withTimeout(probe, attemptMillis)) !== false) return;
        why = '`ready` returned false';
      } catch (error) {
        if (error instanceof ReferenceError) throw mistake('ready', error);
        why = errorText(error);
      }
    }
  }
}

/** Reports an exception in the user's code as that, and not as a bug in Lockstep. */
export async function blamed<T>(member: string, call: () => T): Promise<Awaited<T>> {
  try {
    return await call();
  } catch (error) {
    throw mistake(member, error);
  }
}

function mistake(member: string, error: unknown): CommandError {
  if (error instanceof CommandError) return error;
  return new CommandError(
    exitCodes.usage,
    `the system's \`${member}\` failed: ${errorText(error)}`,
  );
}
