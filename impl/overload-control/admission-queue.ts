/**
 * The load shedder's bounded queue, with priorities, a limit on queueing time and adaptive LIFO.
 * One order decides everything: its first request is admitted next, and its last is shed when the
 * queue overflows. Time is counted in beats.
 */

export interface Queued {
  readonly urgent: boolean;
  /** The time in the queue, in beats. */
  readonly age: number;
}

export interface AdmissionQueue<Entry extends Queued> {
  /** Oldest first. */
  readonly waiting: readonly Entry[];
  /**
   * The beats since the queue was last empty, up to `longWait`. At that value it is a standing
   * queue.
   */
  readonly standing: number;
}

export interface QueueLimits {
  /** The capacity of the queue. */
  readonly lineMax: number;
  /**
   * The longest queueing time, in beats. A queue that has not been empty for this long indicates
   * overload.
   */
  readonly longWait: number;
  /** The longest queueing time in a standing queue. */
  readonly shortWait: number;
}

interface Shed<Entry extends Queued> {
  readonly queue: AdmissionQueue<Entry>;
  readonly refused: readonly Entry[];
}

export const emptyQueue = { waiting: [], standing: 0 } as const;

/**
 * Urgent requests come first. Within a class the order is FIFO, but LIFO in a standing queue, whose
 * oldest clients are about to time out.
 */
export function serviceOrder<Entry extends Queued>(
  { waiting, standing }: AdmissionQueue<Entry>,
  { longWait }: QueueLimits,
): readonly Entry[] {
  const order = standing < longWait ? waiting : waiting.toReversed();
  return [...order.filter(({ urgent }) => urgent), ...order.filter(({ urgent }) => !urgent)];
}

/**
 * Adds a request. If the queue overflows, the last one in the service order is refused, which may
 * be the new one.
 */
export function enqueue<Entry extends Queued>(
  queue: AdmissionQueue<Entry>,
  entry: Entry,
  limits: QueueLimits,
): Shed<Entry> {
  const longer = { ...queue, waiting: [...queue.waiting, entry] };
  if (longer.waiting.length <= limits.lineMax) return { queue: longer, refused: [] };
  const refused = serviceOrder(longer, limits).slice(-1);
  return { queue: without(longer, refused), refused };
}

export function without<Entry extends Queued>(
  { waiting, standing }: AdmissionQueue<Entry>,
  removed: readonly Entry[],
): AdmissionQueue<Entry> {
  const left = waiting.filter((entry) => !removed.includes(entry));
  return { waiting: left, standing: left.length > 0 ? standing : 0 };
}

/** One beat passes. Requests that have waited too long are refused. */
export function advance<Entry extends Queued>(
  before: AdmissionQueue<Entry>,
  { longWait, shortWait }: QueueLimits,
): Shed<Entry> {
  const standing = Math.min(before.standing + 1, longWait);
  const waitMax = standing < longWait ? longWait : shortWait;
  const waiting = before.waiting.map((entry) => ({ ...entry, age: entry.age + 1 }));
  const refused = waiting.filter((entry) => entry.age >= waitMax);
  return { queue: without({ waiting, standing }, refused), refused };
}
