/**
 * Lost and duplicated datagrams. Such a fault strikes the next one that arrives at its host or from
 * it, so the schedule chooses which.
 */
import { faultName } from '../run/recording.ts';
import type { Machine, World } from './world.ts';

const kinds = ['loss', 'duplication'] as const;
export type DatagramFault = (typeof kinds)[number];

/** The sender and the receiver. */
type Ends = readonly [Machine, Machine | undefined];

export const isDatagramFault = (fault: string): fault is DatagramFault =>
  kinds.includes(fault as DatagramFault);

export class DatagramFaults {
  readonly inFlight = new Set<Ends>();
  readonly #world: World;
  readonly #due: { machine: Machine; kind: DatagramFault; isScheduled: boolean }[] = [];
  #hasTraffic = false;

  constructor(world: World) {
    this.#world = world;
  }

  /** What a run with datagrams has left out. */
  get remarks(): readonly string[] {
    const declared = [...this.#world.parts.recording.declaredFaults.values()];
    const names = kinds.filter((kind) => !declared.includes(kind)).map((kind) => `'${kind}'`);
    return this.#hasTraffic && names.length > 0
      ? [`The code sends datagrams, but no host has the fault ${names.join(' or ')}.`]
      : [];
  }

  hasVictim(machine: Machine): boolean {
    return [...this.inFlight].some(([from, to]) => (from === machine) !== (to === machine));
  }

  /**
   * A fault of the scheduler expires with the calls, so that it cannot strike `finalCalls` or
   * `atEnd`.
   */
  add(machine: Machine, kind: DatagramFault, isScheduled: boolean): void {
    this.#due.push({ machine, kind, isScheduled });
  }

  /** The fault of a datagram that is about to arrive, if any. */
  take(ends: Ends): DatagramFault | undefined {
    if (ends[0] === ends[1]) return undefined;
    const { recording, scheduler } = this.#world.parts;
    this.#hasTraffic = true;
    const at = this.#due.findIndex(
      ({ machine, isScheduled }) =>
        ends.includes(machine) && (scheduler.isChoosing || !isScheduled),
    );
    if (at < 0) return undefined;
    const { machine, kind } = this.#due.splice(at, 1)[0]!;
    recording.tried.add(faultName(machine.name, kind));
    recording.hasInterleavingOrFault = true;
    scheduler.calmMillis = 0;
    return kind;
  }
}
