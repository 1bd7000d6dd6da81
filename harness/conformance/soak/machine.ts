/**
 * One node of a soak: its program, its volatile state and timers, and its records and files. It is
 * modified in place.
 */
import type { NodeId, Program, StorageEffect, Time } from '../../../impl/protocol.ts';
import { exactRate, newClock } from '../../simulation/clock.ts';
import {
  beginSync,
  type Disk,
  emptyDisk,
  remove,
  rename,
  truncate,
  write,
} from '../../simulation/disk.ts';
import { callProgram, ProgramError } from '../../simulation/program-error.ts';
import type { NodeWorld } from '../../simulation/world.ts';

/** Fewer records are never compacted. */
const compactedRecordsMin = 32;

/**
 * Files are strings in memory, so a larger offset or size is taken to be a bug, as in the
 * simulator.
 */
const fileBytesMax = 1 << 24;

export class Machine {
  readonly name: NodeId;
  program: Program<unknown>;
  up = true;
  state: unknown;
  records: unknown[] = [];
  /** The number of records that were persisted, whatever compaction has left of them. */
  persisted = 0;
  disk: Disk = emptyDisk;
  readonly timers = new Map<string, { readonly ticks: number; readonly due: number }>();
  /** The shortest timer that was set, other than for 0 ticks. */
  timerTicksMin = Number.POSITIVE_INFINITY;
  crashes = 0;
  steps = 0;
  /** The tick of the last start, from which the monotonic clock counts. */
  startedAt = 0;
  /** The error of the wall clock. */
  offset = 0;
  /** Set while the node hangs: the timers and syncs that are overdue. */
  postponed: (() => void)[] | undefined;
  #compactAt = compactedRecordsMin;

  constructor(name: NodeId, program: Program<unknown>) {
    this.name = name;
    this.program = program;
  }

  /** Runs a handler. Throws ProgramError if it throws. */
  ask<T>(handler: (program: Program<unknown>) => T): T {
    return callProgram(this.name, () => handler(this.program));
  }

  /**
   * As in the runtime, the records are replaced by their compacted form whenever they have doubled.
   */
  persist(record: unknown): void {
    this.records.push(record);
    this.persisted += 1;
    if (this.records.length < this.#compactAt) return;
    this.records = [...this.compacted()];
    this.#compactAt = Math.max(compactedRecordsMin, 2 * this.records.length);
  }

  compacted(): readonly unknown[] {
    return this.ask((program) => program.compacted?.(this.name, [...this.records])) ?? this.records;
  }

  store(effect: Exclude<StorageEffect, { kind: 'halt' }>, sectorBytes = 512): void {
    const position = 'offset' in effect ? effect.offset : 'size' in effect ? effect.size : 0;
    if (!(Number.isInteger(position) && position >= 0 && position <= fileBytesMax))
      throw new ProgramError(this.name, `${effect.kind}: ${position} is not a valid position`);
    const disk = stored(this.disk, effect, sectorBytes);
    const file = effect.kind === 'rename' ? effect.from : effect.file;
    if (disk === undefined)
      throw new ProgramError(this.name, `${effect.kind}: there is no file ${file}`);
    this.disk = disk;
  }

  /** `time` is what the node's clocks show, if its protocol reads them. */
  snapshot(time: Time | undefined): NodeWorld {
    const { up, state, records, disk, crashes } = this;
    const timers = new Map([...this.timers].map(([timer, { ticks }]) => [timer, ticks]));
    const clock = time && { ...newClock, reading: time.monotonic * exactRate, offset: time.wall };
    return { up, state, records, disk, timers, crashes, ...(clock && { clock }) };
  }
}

function stored(
  disk: Disk,
  effect: Exclude<StorageEffect, { kind: 'halt' }>,
  sectorBytes: number,
): Disk | undefined {
  switch (effect.kind) {
    case 'write':
      return write(disk, effect, sectorBytes);
    case 'truncate':
      return truncate(disk, effect.file, effect.size);
    case 'rename':
      return rename(disk, effect.from, effect.to);
    case 'remove':
      return remove(disk, effect.file);
    case 'sync':
      return beginSync(disk, effect.file, effect.tag);
  }
}
