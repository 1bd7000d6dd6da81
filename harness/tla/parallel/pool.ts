/** The main thread's connections to its workers, and the messages that it sends them. */
import { host } from '../modules/host.ts';
import { vocabulary } from '../values/intern.ts';
import { Tag } from '../values/value.ts';
import { Lane, type LaneMemory, laneMemory, Status } from './lane.ts';
import type { RowsUpdate } from './shared-rows.ts';
import type { SharedStates } from './shared-states.ts';
import type { Channel, Threads } from './threads.ts';
import type { GrowingMemory } from './value-store.ts';

export type Task =
  | {
      readonly mode: 'breadthFirst';
      readonly memory: GrowingMemory;
      readonly withSteps: boolean;
      readonly isOnDisk: boolean;
    }
  | { readonly mode: 'simulate'; readonly seed: number; readonly depth?: number | undefined };

/** The first message to a worker. */
export interface Opening {
  readonly task: Task;
  readonly lane: LaneMemory;
  readonly environment: Readonly<Record<string, string>>;
  readonly update: Update;
}

/**
 * Every later message: what the main thread has added. Names are in the order of the vocabulary.
 */
export interface Update {
  readonly names: readonly { readonly text: string; readonly isString: boolean }[];
  readonly rows: RowsUpdate | undefined;
  readonly keys: RowsUpdate | undefined;
}

/**
 * The number of batches that a worker may have, so that it has work while the main thread is busy.
 */
const laneCapacity = 3;

export class WorkerPool {
  readonly lanes: Lane[] = [];
  readonly batchSize: number | undefined;
  /** The reason that a worker gave for leaving, or for not starting. */
  failure: string | undefined;
  private readonly threads: Threads;
  private readonly task: Task;
  private readonly states: SharedStates | undefined;
  private readonly channels: Channel[] = [];
  private sentNames = 0;

  constructor(threads: Threads, task: Task, states?: SharedStates) {
    this.threads = threads;
    this.batchSize = threads.batchSize;
    this.task = task;
    this.states = states;
  }

  /** Starts the workers, and waits at most this long for each. */
  start(milliseconds: number): void {
    const common = {
      task: this.task,
      environment: host().environment?.() ?? {},
      update: this.update(),
    };
    for (let thread = 1; thread < this.threads.workers; thread++) {
      const opening: Opening = { ...common, lane: laneMemory(laneCapacity) };
      this.channels.push(this.threads.connect(thread, opening));
      this.lanes.push(new Lane(opening.lane));
    }
    for (const lane of this.lanes) lane.waitForStart(milliseconds);
  }

  /**
   * Sends new names and arrays first, so that a worker has everything that the visible rows need.
   */
  publish(position: number, visible: number): void {
    const update = this.update();
    if (update.names.length > 0 || update.rows !== undefined || update.keys !== undefined)
      for (const channel of this.channels) channel.send(update);
    for (const lane of this.lanes) lane.publish(position, visible);
  }

  get hasStarted(): boolean {
    return this.lanes.some((lane) => lane.status !== Status.starting);
  }

  close(): void {
    for (const lane of this.lanes) lane.advanceTo(Status.closed);
    for (const channel of this.channels) this.failure ??= channel.receive() as string | undefined;
  }

  /** Ends the threads, which frees their share of the memory. */
  dismiss(): void {
    this.close();
    if (this.channels.length > 0) this.threads.dismiss?.();
  }

  private update(): Update {
    const { states } = this;
    const names = vocabulary.names.slice(this.sentNames).map((name) => ({
      text: name.tag === Tag.str ? name.text : name.name,
      isString: name.tag === Tag.str,
    }));
    this.sentNames = vocabulary.names.length;
    const keys = states?.keys === states?.rows ? undefined : states?.keys.update();
    return { names, rows: states?.isOnDisk === true ? undefined : states?.rows.update(), keys };
  }
}
