/**
 * The clients' view of a cache with a time to live, for textbook versions without timers. Time
 * passes only by `elapse` events, so all nodes have the same time. Each operation records the time
 * of its call, and returns a version of its key. Versions count from 1.
 */
import {
  type ByName,
  call,
  type Event,
  type FinishedRun,
  type Move,
  type NodeId,
  timeOf,
  type World,
} from 'lockstep/model';

export interface TimedOperation {
  readonly type: 'read' | 'write';
  readonly key: string;
  readonly at: number;
}

export function timeIn(world: World): number {
  return timeOf(world, world.protocol.nodes[0] as NodeId).monotonic;
}

export const elapse = (ticks: number): Event => ({ type: 'elapse', ticks });

/** The options of `mapByName` for a module in which `action` advances the variable `now`. */
export function withTime(action: string, variables: ByName['variables'] = {}): ByName {
  return {
    variables: { now: timeIn, ...variables },
    actions: { elapse: ({ event }) => [action, event.ticks] },
  };
}

/** A call that records the present time. */
export function callNow(node: NodeId, type: TimedOperation['type'], key: string): Move {
  return (world) => [call(node, { type, key, at: timeIn(world) })];
}

interface Call extends TimedOperation {
  readonly invoke: number;
  /** Infinity if the call is still open. */
  readonly end: number;
  readonly version: number | undefined;
}

interface Completed extends Call {
  readonly version: number;
}

function callsIn({ history }: World): readonly Call[] {
  return history.map(({ operation, invoke, return: end = Infinity, outcome }) => {
    const version = outcome?.type === 'ok' ? (outcome.output as number) : undefined;
    return { ...(operation as TimedOperation), invoke, end, version };
  });
}

const isCompleted = (entry: Call): entry is Completed => entry.version !== undefined;

function completedReads(calls: readonly Call[]): readonly Completed[] {
  return calls.filter(isCompleted).filter(({ type }) => type === 'read');
}

/**
 * Whether a read may have its old version from a shared load, which the source answered before the
 * write and whose reply was slow. That load was in flight from the write until the read began. A
 * cache has one load for a key at a time, and all reads of the key wait for it. So:
 *
 * - The read that caused the load began before the write ended, and had not ended when this read
 *   began. It returns the same version, unless it is still open.
 * - No read that began after the write, or got a newer version, had ended when this read began.
 *
 * A history does not record when a load ends, so an open read may excuse a read at any later time.
 */
function mayShareOldLoad(read: Completed, write: Call, reads: readonly Call[]): boolean {
  const mayHaveCausedLoad = ({ invoke, end, version = read.version }: Call): boolean =>
    invoke <= write.end && end >= read.invoke && version === read.version;
  const showsEndOfLoad = ({ invoke, end, version }: Completed): boolean =>
    end < read.invoke && (invoke > write.end || version > read.version);
  return reads.some(mayHaveCausedLoad) && !reads.filter(isCompleted).some(showsEndOfLoad);
}

function problemOf(read: Completed, all: readonly Call[], ticks: number): string | undefined {
  const ofKey = (type: TimedOperation['type']) =>
    all.filter((other) => other.type === type && other.key === read.key && other.invoke < read.end);
  const writes = ofKey('write').filter(isCompleted);
  const text = `a read of ${read.key} at time ${read.at} returned version ${read.version}`;
  if (read.version !== 1 && !writes.some(({ version }) => version === read.version))
    return `${text}, which was never written`;
  const newer = writes.find(({ version, at }) => version > read.version && at + ticks <= read.at);
  if (newer === undefined || mayShareOldLoad(read, newer, ofKey('read'))) return undefined;
  return `${text}, which was replaced at time ${newer.at}`;
}

/** The condition of a cache whose entries live for `ticks`. */
export function boundedStaleness(ticks: number) {
  return {
    name: `a read returns no version that was replaced ${ticks} ticks before it, or earlier`,
    judge({ world }: FinishedRun): true | string {
      const all = callsIn(world);
      const problems = completedReads(all).map((read) => problemOf(read, all, ticks));
      return problems.find((problem) => problem !== undefined) ?? true;
    },
  };
}

/** The words of a lesson for these operations. */
export const operationTexts = {
  operationText: ({ type, key }: TimedOperation): string => `${type} ${key}`,
  outputText: (version: number): string => `version ${version}`,
};

/** The versions that the reads of a run have returned, such as `1 1 2`. */
export function versionsRead({ world }: FinishedRun): string {
  const reads = completedReads(callsIn(world));
  return reads.map(({ version }) => version).join(' ');
}
