/**
 * The parent's handle on a node process, which it starts, queries, kills with SIGKILL and restarts.
 * node-process.ts defines the messages.
 */
import { clientCrashed } from '../../harness/simulation/api.ts';
import type { NodeId, Outcome } from '../../impl/protocol.ts';
import type { Ports } from '../../impl/runtime/node.ts';
import type { FaultCounts } from './network-faults.ts';
import type { NodeChannel, OpenChannel } from './node-channel.ts';
import type { NodeCommand, NodeSettings, Report } from './node-process.ts';

const noFaultCounts: FaultCounts = { lost: 0, late: 0, doubled: 0, dropped: 0 };

function added(one: FaultCounts, other: FaultCounts): FaultCounts {
  return {
    lost: one.lost + other.lost,
    late: one.late + other.late,
    doubled: one.doubled + other.doubled,
    dropped: one.dropped + other.dropped,
  };
}

const aMoment = () => new Promise((resolve) => setTimeout(resolve, 5));

/** Receives the outcome, or undefined if the node does not accept the operation now. */
type Answered = (outcome: Outcome | undefined) => void;

export class Member {
  readonly self: NodeId;
  readonly #onEnd: (member: Member, why: string) => void;
  readonly #onWarning: (text: string) => void;
  readonly #openChannel: OpenChannel;
  #process: NodeChannel | undefined;
  #isUp = false;
  #port: number | undefined;
  #halted: string | undefined;
  #calls = new Map<number, Answered>();
  #count = 0;
  #waiting: { readonly kind: Report['kind']; readonly end: (error?: Error) => void } | undefined;
  #looks = 0;
  #networkFaults = noFaultCounts;
  #earlierNetworkFaults = noFaultCounts;
  state: unknown;

  /** `onEnd` is called when the running node stops, including when it is killed. */
  constructor(
    self: NodeId,
    onEnd: (member: Member, why: string) => void,
    onWarning: (text: string) => void,
    openChannel: OpenChannel,
  ) {
    this.#openChannel = openChannel;
    this.#onWarning = onWarning;
    this.self = self;
    this.#onEnd = onEnd;
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  /** The node's port, while its process is alive. */
  get port(): number | undefined {
    return this.#port;
  }

  get pid(): number | undefined {
    return this.#process?.pid;
  }

  /** The message fault counts that the node has reported so far. */
  get networkFaults(): FaultCounts {
    return added(this.#earlierNetworkFaults, this.#networkFaults);
  }

  /** Loads the node's disk and makes it listen. Rejects with the node's error if it cannot. */
  async open(settings: NodeSettings): Promise<void> {
    this.#process ??= this.#fork();
    this.#halted = undefined;
    const opened = this.#reported('listens');
    this.#send({ kind: 'open', settings });
    await opened;
  }

  /** Lets the node take its first step. */
  start(ports: Ports): void {
    this.#isUp = true;
    this.#send({ kind: 'start', ports });
  }

  send(
    command: Extract<
      NodeCommand,
      { readonly kind: 'ports' | 'input' | 'fault rates' | 'cut off' | 'break disk' }
    >,
  ): void {
    if (this.#port !== undefined) this.#send(command);
  }

  call(operation: unknown): Promise<Outcome | undefined> {
    if (!this.#isUp) return Promise.resolve(undefined);
    this.#count += 1;
    const number = this.#count;
    return new Promise((resolve) => {
      this.#calls.set(number, resolve);
      this.#send({ kind: 'call', number, operation });
    });
  }

  /** Requests the node's state, unless a request is already pending. */
  look(): void {
    if (!this.#isUp || this.#looks > 0) return;
    this.#looks += 1;
    this.#send({ kind: 'look' });
  }

  /** Resolves when a fresh state has arrived or the node is down. */
  async seen(): Promise<void> {
    while (this.#isUp && this.#looks > 0) await aMoment();
    this.look();
    while (this.#isUp && this.#looks > 0) await aMoment();
  }

  /**
   * Sends SIGKILL. This resembles a power failure, except that the kernel still flushes its cache.
   */
  kill(): void {
    this.#process?.kill('SIGKILL');
  }

  /** Suspends the process without notifying its peers, as on an overloaded machine. */
  pause(): void {
    this.#process?.kill('SIGSTOP');
  }

  resume(): void {
    this.#process?.kill('SIGCONT');
  }

  /** Stops the node and keeps its process for reuse. */
  async close(): Promise<void> {
    if (this.#process === undefined) return;
    this.#isUp = false;
    const closed = this.#reported('closed');
    this.#send({ kind: 'close' });
    await closed.catch(() => {});
    this.#reset();
  }

  /** Resolves when the process has exited. */
  async end(): Promise<void> {
    const child = this.#process;
    if (child === undefined) return;
    this.#isUp = false;
    // SIGKILL loses nothing: everything acknowledged is durable.
    child.kill('SIGKILL');
    await child.exit;
  }

  #send(command: NodeCommand): void {
    this.#process?.send(command);
  }

  #reported(kind: Report['kind']): Promise<void> {
    return new Promise((resolve, reject) => {
      const end = (error?: Error): void => {
        this.#waiting = undefined;
        if (error === undefined) resolve();
        else reject(error);
      };
      this.#waiting = { kind, end };
    });
  }

  #fork(): NodeChannel {
    const child = this.#openChannel((report) => this.#receive(report));
    void child.exit.then((cause) => {
      this.#process = undefined;
      this.#stopped(this.#halted ?? cause);
    });
    return child;
  }

  #receive(report: Report): void {
    if (report.kind === 'listens') this.#port = report.port;
    if (report.kind === this.#waiting?.kind) this.#waiting.end();
    if (report.kind === 'answer') {
      const answered = this.#calls.get(report.number);
      this.#calls.delete(report.number);
      answered?.(report.outcome);
    }
    if (report.kind === 'seen') {
      this.#looks = 0;
      if (this.#isUp) this.state = report.state;
      this.#networkFaults = report.counts;
    }
    if (report.kind === 'warning') this.#onWarning(report.text);
    if (report.kind === 'halted') {
      this.#halted = report.reason;
      this.#stopped(report.reason);
    }
  }

  #stopped(why: string): void {
    const wasUp = this.#isUp;
    this.#isUp = false;
    this.#waiting?.end(new Error(why));
    this.#reset();
    if (wasUp) this.#onEnd(this, why);
  }

  #reset(): void {
    this.#port = undefined;
    this.#looks = 0;
    this.#earlierNetworkFaults = this.networkFaults;
    this.#networkFaults = noFaultCounts;
    this.state = undefined;
    const open = [...this.#calls.values()];
    this.#calls = new Map();
    for (const answered of open) answered({ type: 'info', reason: clientCrashed });
  }
}
