/**
 * The driver that runs one node of any protocol on a real disk, network and clock. It passes inputs
 * to the program one at a time, and executes the effects of each step in order, as impl/protocol.ts
 * guarantees. If a record cannot be written or the program throws, the node stops as in a crash.
 * Everything that it has sent by then rests on durable records. A message that cannot be sent or
 * handled is only lost, because its sender would repeat it after a restart.
 */
import type { Effect, Envelope, NodeId, Outcome, Program, Step, Time } from '../protocol.ts';
import { undeclaredTime } from '../protocol.ts';
import { RealClock } from './clock.ts';
import { systemCalls, wordsOf } from './file-calls.ts';
import { type FixedOptions, fixedOptionsOf, optionChanges } from './fixed-options.ts';
import { DisplacedError, dataLost } from './folder-place.ts';
import { now } from './greeting.ts';
import { type Input, Journal } from './journal.ts';
import type { Place } from './link.ts';
import { type Listener, listen } from './listener.ts';
import type { Configuration } from './node-options.ts';
import { Peers } from './peers.ts';
import type { Compaction } from './record-file.ts';
import { openStorage, type Storage } from './storage.ts';
import { withWrites } from './timeline.ts';
import { realTimers, type Timers } from './timers.ts';

/** The configuration of one node of a real cluster, for `openNode`. */
export type NodeOptions = Configuration;

/** The addresses of the nodes that are up. */
export type Ports = ReadonlyMap<NodeId, Place>;

/** A program whose types are opaque to the driver. */
type AnyProgram = Program<unknown, Envelope, unknown, unknown, unknown, Effect>;
type Answer = Step<unknown> | undefined;

/** What `openNode` needs of a node beyond its public methods. */
const internals = new WeakMap<RealNode, { readonly peers: Peers; halt(reason: string): void }>();

/**
 * Locks and reads a node's data folder, and starts listening. The node takes its first step with
 * `start`. If this fails, nothing is left open.
 *
 * @param options The protocol, the node's name and folder, and its network settings.
 * @throws DataFolderError if the folder is locked, damaged, known to be an older copy, belongs to
 * another node, or was written with other fixed options.
 * @throws The system's error if a file cannot be opened or the port cannot be bound.
 */
export async function openNode(options: NodeOptions): Promise<RealNode> {
  const { folder, calls = systemCalls, self, cluster, protocol, secret } = options;
  const fixed = fixedOptionsOf(options);
  const compared = Object.fromEntries(
    Object.entries(fixed).filter(([name]) => !options.changesOptions?.includes(name)),
  );
  let node: RealNode | undefined;
  const storage = await openStorage({
    folder,
    calls,
    owner: { protocol: protocol.name, node: self, nodes: protocol.nodes, options: fixed },
    optionChanges: (recorded) => optionChanges(recorded, compared, protocol.options?.growing),
    changesNodes: options.changesNodes ?? false,
    compaction: compactionOf(options),
    repairsFiles: protocol.program(self).repairsFiles === true,
    onWarning: (text) => warn(options, text),
    onFailure: (error) => node && internals.get(node)?.halt(reasonOf('sync', error)),
  });
  // A welcome may arrive after later announcements of the same start, so it must not claim fewer
  // writes than any of them.
  const timeline = withWrites(storage.timeline, Number.MAX_SAFE_INTEGER);
  const admission = () => node && internals.get(node)?.peers.admission;
  let listener: Listener | undefined;
  try {
    listener = await listen({
      cluster,
      self,
      secret,
      listen: options.listen,
      credentials: {
        disk: storage.disk,
        options: compared,
        ...(protocol.toleratesOldBackups !== true && { timeline }),
      },
      connectionsMax: 4 * protocol.nodes.length,
      hearsDatagrams: options.isDatagram !== undefined,
      onMessage: (message) => node?.receive(message),
      refusalOf: (greeting) => admission()?.refusalOf(greeting.source, greeting),
      onAdmitted: (greeting) => admission()?.noteConnection(greeting),
      onProgress: (greeting, writes) => admission()?.noteWrites(greeting, writes),
    });
    node = new RealNode(options, storage, listener, compared);
    return node;
  } catch (error) {
    listener?.close();
    storage.close();
    throw error;
  }
}

function reasonOf(effect: Effect['kind'], error: unknown): string {
  return error instanceof DisplacedError ? error.message : `${effect}: ${wordsOf(error)}`;
}

function warn({ self, onWarning }: NodeOptions, text: string): void {
  if (onWarning === undefined) process.emitWarning(`${self}: ${text}`, 'LockstepWarning');
  else onWarning(text);
}

/**
 * The reason of a halt begins with this if the node's folder is gone, or a peer knows another disk
 * or a later state of it. A restart does not help then.
 */
export const diskRefused: typeof dataLost = dataLost;

/** The reason of a halt begins with this if the program has a bug and threw. */
export const programThrew = 'the program threw';

/** A smaller file is not compacted, because it does not slow a restart noticeably. */
const compactedBytesMin = 2 ** 20;

function compactionOf({ protocol, self, keepsRecords }: NodeOptions): Compaction | undefined {
  const program = protocol.program(self) as AnyProgram;
  if (keepsRecords === true || program.compacted === undefined) return undefined;
  return {
    compacted: (records) => program.compacted?.(self, records) ?? records,
    bytesMin: compactedBytesMin,
  };
}

/**
 * A node on a real disk, network and clock. Create it with `openNode`, run it with `start`, and
 * stop it with `close`.
 */
export class RealNode {
  readonly port: number;
  readonly #options: NodeOptions;
  readonly #program: AnyProgram;
  readonly #disk: Storage;
  readonly #listener: Listener;
  readonly #timers: Timers;
  readonly #clock: RealClock;
  readonly #peers: Peers;
  readonly #journal: Journal | undefined;
  #state: unknown;
  /** Why the node has stopped, once it has. */
  #stopped: string | undefined;
  #isUp = false;
  #onComplete: ((outcome: Outcome) => void) | undefined;

  constructor(options: NodeOptions, disk: Storage, listener: Listener, fixed: FixedOptions = {}) {
    const { protocol, self: source, tickMillis = 10 } = options;
    this.port = listener.port;
    this.#journal = options.keepsJournal === true ? new Journal(options.folder) : undefined;
    this.#options = options;
    this.#program = protocol.program(source) as AnyProgram;
    this.#disk = disk;
    this.#listener = listener;
    this.#clock = new RealClock(tickMillis, options.wallOriginMillis);
    this.#timers = realTimers(tickMillis, (timer) => {
      this.#clock.fire(timer);
      const input = { type: 'timer', node: source, timer } as const;
      this.#take(input, (program, state, time) => program.timeout?.(state, timer, time));
    });
    const halt = (reason: string): void => this.#halt(reason);
    this.#peers = new Peers({
      ...options,
      fixed,
      storage: disk,
      datagrams: listener.datagrams,
      onOwnMessage: (message) => this.receive(message),
      onWarning: (text) => warn(options, text),
      onHalt: halt,
    });
    internals.set(this, { peers: this.#peers, halt });
  }

  /** The program's state. Undefined before the node starts and after it stops. */
  get state(): unknown {
    return this.#state;
  }

  /** Runs the program's `start` handler with the content of the disk. */
  start(ports: Ports): void {
    if (this.#stopped !== undefined) return;
    this.lead(ports);
    this.#isUp = true;
    const { records, files } = this.#disk;
    const { self } = this.#options;
    const input = { type: 'restart', node: self } as const;
    this.#take(input, (program, _, time) =>
      program.start(self, records.records, files.read(), time),
    );
    if (this.#isUp) this.#listener.begin();
  }

  /** Updates the addresses of the other nodes. */
  lead(ports: Ports): void {
    if (this.#stopped !== undefined) return;
    this.#peers.lead(ports);
  }

  receive(message: Envelope): void {
    this.#take({ type: 'deliver', message }, (program, state, time) =>
      program.receive(state, message, time),
    );
  }

  /**
   * The operation fails at once, with the cause, if it is invalid or the node has stopped.
   * Undefined: the program does not take this operation now. In these cases nothing has happened.
   * If the node stops later, the outcome is `info`. The operation is not copied, so the caller must
   * not change it afterwards.
   */
  call(operation: unknown): Promise<Outcome> | undefined {
    const { protocol, self } = this.#options;
    const reason = this.#stopped ?? protocol.validateOperation?.(operation, self);
    if (reason !== undefined) return Promise.resolve({ type: 'fail', reason });
    if (this.#onComplete !== undefined) return undefined;
    const outcome = new Promise<Outcome>((resolve) => {
      this.#onComplete = resolve;
    });
    const input = { type: 'call', node: self, operation } as const;
    const isTaken = this.#take(input, (program, state, time) =>
      program.call?.(state, operation, time),
    );
    if (isTaken || this.#stopped !== undefined) return outcome;
    this.#onComplete = undefined;
    return undefined;
  }

  /**
   * Returns false if the program ignores the input, or if it is invalid. A warning then gives the
   * cause.
   */
  input(input: unknown): boolean {
    const reason = this.#options.protocol.validateInput?.(input, this.#options.self);
    if (reason !== undefined) {
      warn(this.#options, `ignores an invalid input: ${reason}`);
      return false;
    }
    const taken = { type: 'input', node: this.#options.self, input } as const;
    return this.#take(taken, (program, state, time) => program.input?.(state, input, time));
  }

  /** Stops the node like a crash, but closes its files and connections. */
  close(): void {
    this.#stop('the node was closed');
  }

  #stop(reason: string): void {
    if (this.#stopped !== undefined) return;
    this.#stopped = reason;
    this.#onComplete?.({ type: 'info', reason });
    this.#isUp = false;
    this.#state = undefined;
    this.#timers.close();
    this.#peers.close();
    this.#listener.close();
    this.#journal?.close();
    this.#disk.close();
  }

  #halt(reason: string): void {
    this.#stop(`the node has stopped: ${reason}`);
    this.#options.onHalt(reason);
  }

  /** Executes one step. It is called only from the event loop, so steps never nest. */
  #take(input: Input, ask: (program: AnyProgram, state: unknown, time: Time) => Answer): boolean {
    if (!this.#isUp) return false;
    const at = this.#journal === undefined ? 0 : now();
    const time = this.#readClock(input);
    let step: Answer;
    try {
      step = ask(this.#program, this.#state, time ?? undeclaredTime);
    } catch (error) {
      const reason = `${programThrew} ${wordsOf(error)}`;
      if (input.type !== 'deliver' || this.#options.haltsOnBadMessage === true) this.#halt(reason);
      else this.#peers.drop(input.message, reason);
      return false;
    }
    // A refused call or input has not happened. An ignored message is still consumed.
    if (step === undefined && (input.type === 'call' || input.type === 'input')) return false;
    this.#note(input, at, time);
    if (step !== undefined) this.#state = step.state;
    for (const effect of step?.effects ?? []) {
      try {
        let copies = 1;
        if (effect.kind === 'send') copies = this.#peers.send(effect.message);
        else this.#carryOut(effect);
        if (this.#isUp) this.#journal?.done(copies);
      } catch (error) {
        this.#halt(reasonOf(effect.kind, error));
      }
      if (!this.#isUp) return step !== undefined;
    }
    this.#journal?.end();
    this.#peers.announceSoon();
    return step !== undefined;
  }

  /** With a journal the first start is at time 0, as in the simulator, where it is not an event. */
  #readClock({ type }: Input): Time | undefined {
    if (this.#options.protocol.readsClock !== true) return undefined;
    const time = this.#clock.read();
    return type === 'restart' && this.#journal?.isEmpty === true ? { ...time, wall: 0 } : time;
  }

  /**
   * Journals an input. A restart is dated to when listening began, because messages were accepted
   * from then on.
   */
  #note(input: Input, at: number, time: Time | undefined): void {
    const isStart = input.type === 'restart';
    const started = { at: this.#listener.since, records: this.#disk.records.records.length };
    this.#journal?.begin({ input, ...(time && { now: time }), ...(isStart ? started : { at }) });
  }

  #carryOut(effect: Exclude<Effect, { readonly kind: 'send' }>): void {
    switch (effect.kind) {
      case 'persist':
        return this.#disk.records.append(effect.record);
      case 'setTimer':
        this.#clock.set(effect.timer, effect.ticks);
        return this.#timers.set(effect.timer, effect.ticks);
      case 'cancelTimer':
        this.#clock.cancel(effect.timer);
        return this.#timers.cancel(effect.timer);
      case 'complete': {
        // A restarted client may learn the outcome of an operation whose caller is gone.
        const onComplete = this.#onComplete;
        this.#onComplete = undefined;
        return onComplete?.(effect.outcome);
      }
      case 'sync':
        return this.#disk.files.sync(effect.file, (outcome) => {
          const { tag } = effect;
          const ended = { type: 'sync', node: this.#options.self, tag } as const;
          const input = outcome === 'ok' ? ended : { ...ended, outcome };
          this.#take(input, (program, state, time) => program.synced?.(state, tag, outcome, time));
        });
      case 'halt':
        return this.#halt(effect.reason);
      default:
        return this.#disk.files.change(effect);
    }
  }
}
