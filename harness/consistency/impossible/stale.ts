/**
 * Names the common anomalies of a register, without a search for a linearization. In these
 * examples, each operation returns before the next one begins:
 *
 *     a stale read            write 1, write 2, read 1
 *     a non-monotonic read    write 1, read 2, read 1, while a write of 2 is still open
 *     a lost update           write 1, cas 1 -> 2 succeeds, cas 1 -> 3 succeeds
 *
 * The *source* of a read is the write that supplied its value. A value may be written many times,
 * so a read is reported only if every possible source was certainly overwritten. It is enough to
 * examine the source that returns last. The evidence that it was overwritten is a *sighting* of
 * another value (sightings.ts).
 */
import type { History, Impossible, Operation } from '../history.ts';
import { text } from '../objects/value.ts';
import { mapKey } from '../plain.ts';
import { type Sighting, Sightings } from './sightings.ts';
import type { Sources } from './sources.ts';
import { countUpTo } from './sums.ts';

/** `brings` gives the values that an operation writes, and `needs` those that it has found. */
export interface Register<Input, Output>
  extends Pick<Sources<Input, Output>, 'brings' | 'needs' | 'isInitial'> {
  describe(input: Input, output: Output | undefined, outcome: Operation['outcome']): string;
}

/** The operations that may have written one value, in the order of their invocations. */
interface Writes {
  /** Their indexes in the history. */
  readonly indices: number[];
  /** The times of their invocations. */
  invokes: Float64Array;
  /** For each prefix of `indices`, the write that returns last. */
  readonly lastToReturn: number[];
}

/** A value that an operation found in the register. A successful compare-and-set also reads. */
interface Read {
  readonly operation: number;
  readonly value: unknown;
  /** The `mapKey` of the value. */
  readonly key: unknown;
  /**
   * Of the writes that can have supplied the value, the write that returns last. It is absent if
   * only the initial state can have supplied the value.
   */
  readonly source: number | undefined;
  /** Whether there is just one possible source: a single write, or the initial state. */
  readonly hasSingleSource: boolean;
}

/** Finds the operation that returned first among those that saw an overwritten value. */
export function staleOrLost<Input, Output>(
  history: History<Input, Output>,
  register: Register<Input, Output>,
): Impossible | undefined {
  const checker = new ReadChecker(history, register);
  for (const index of [...history.keys()].sort((a, b) => byReturn(history[a]!, history[b]!))) {
    const { input, output, outcome } = history[index]!;
    if (outcome !== 'ok') continue;
    for (const value of register.needs(input, (output ?? null) as Output)) {
      const anomaly = checker.check(index, value);
      if (anomaly !== undefined) return anomaly;
    }
  }
  return undefined;
}

const byReturn = (a: Operation, b: Operation) => (a.return === b.return ? 0 : a.return - b.return);

/** Checks the reads of one history. They must be given in the order of their returns. */
class ReadChecker<Input, Output> {
  readonly #history: History<Input, Output>;
  readonly #register: Register<Input, Output>;
  readonly #writesByValue: ReadonlyMap<unknown, Writes>;
  readonly #completedWrites: Sightings;
  readonly #completedReads: Sightings;
  /** For each value, the first read that returned it. */
  readonly #firstReads = new Map<unknown, number>();
  /** For each value, the latest compare-and-set that replaced it with another value. */
  readonly #swaps = new Map<unknown, number>();

  constructor(history: History<Input, Output>, register: Register<Input, Output>) {
    this.#history = history;
    this.#register = register;
    this.#writesByValue = writesByValue(history, register);
    const { writes, reads } = sightingsOf(history, register, this.#writesByValue);
    this.#completedWrites = new Sightings(writes);
    this.#completedReads = new Sightings(reads);
  }

  /** Checks that the operation can have found this value, and remembers it for the later reads. */
  check(operation: number, value: unknown): Impossible | undefined {
    const read = this.#withSource(operation, value);
    // A value that nothing can have supplied is reported by sources.ts.
    if (read === undefined) return undefined;
    const { input, output } = this.#history[operation]!;
    const { key } = read;
    const isSwap = this.#register
      .brings(input, output)
      .some((next) => mapKey(next ?? null) !== key);
    const anomaly = this.#alreadySwapped(read, isSwap) ?? this.#alreadyOverwritten(read);
    if (isSwap) this.#swaps.set(key, operation);
    if (!this.#firstReads.has(key)) this.#firstReads.set(key, operation);
    return anomaly;
  }

  #withSource(operation: number, value: unknown): Read | undefined {
    const { input, return: returned } = this.#history[operation]!;
    const key = mapKey(value);
    const isInitial = this.#register.isInitial(value, input);
    const writes = this.#writesByValue.get(key);
    const writesBegun = writes === undefined ? 0 : countUpTo(writes.invokes, returned, true);
    const source = writes?.lastToReturn[writesBegun - 1];
    if (source === undefined && !isInitial) return undefined;
    const hasSingleSource = writesBegun + Number(isInitial) === 1;
    return { operation, value, key, source, hasSingleSource };
  }

  /**
   * A value with a single source never comes back once a compare-and-set has replaced it. So no
   * second compare-and-set can replace it, and no later read can return it.
   */
  #alreadySwapped(read: Read, isSwap: boolean): Impossible | undefined {
    const swap = this.#swaps.get(read.key);
    if (swap === undefined || !read.hasSingleSource) return undefined;
    if (isSwap) {
      const why = `${this.#describe(swap)} also replaced ${valueText(read)}, which was written only once`;
      return { ...blame(read), together: [swap], anomaly: 'a lost update', why };
    }
    const isAfterSwap = this.#history[swap]!.return < this.#history[read.operation]!.invoke;
    return isAfterSwap ? this.#staleRead(read, swap, []) : undefined;
  }

  /** Looks for another value in the register after the source took effect, and before the read. */
  #alreadyOverwritten(read: Read): Impossible | undefined {
    const { key, source } = read;
    const { invoke } = this.#history[read.operation]!;
    const sourceEnd = source === undefined ? -Infinity : this.#history[source]!.return;
    const writeAfterSource = this.#completedWrites.otherValueBetween(sourceEnd, invoke, key);
    if (writeAfterSource !== undefined) return this.#staleRead(read, writeAfterSource, []);

    // The only write of a value has taken effect once a read has returned that value. That may be
    // long before the write itself returns, and the report then needs that read as evidence.
    const firstRead = read.hasSingleSource ? this.#firstReads.get(key) : undefined;
    const wasSeenEarly = firstRead !== undefined && this.#history[firstRead]!.return < sourceEnd;
    const writtenBy = wasSeenEarly ? this.#history[firstRead]!.return : sourceEnd;
    const evidence = wasSeenEarly ? [firstRead] : [];
    const newerWrite = this.#completedWrites.otherValueBetween(writtenBy, invoke, key);
    if (newerWrite !== undefined) return this.#staleRead(read, newerWrite, evidence);
    const newerRead = this.#completedReads.otherValueBetween(writtenBy, invoke, key);
    return newerRead === undefined ? undefined : this.#nonMonotonicRead(read, newerRead, evidence);
  }

  #staleRead(read: Read, newerWrite: number, evidence: readonly number[]): Impossible {
    const why = `${this.#describe(newerWrite)} had replaced ${valueText(read)} before it began`;
    return { ...blame(read), together: [...evidence, newerWrite], anomaly: 'stale', why };
  }

  #nonMonotonicRead(read: Read, newerRead: number, evidence: readonly number[]): Impossible {
    const { operation, others } = blame(read);
    return {
      operation,
      others: [...others, ...this.#onlyWriteSeenBy(newerRead)],
      together: [...evidence, newerRead],
      anomaly: 'a non-monotonic read',
      why: `${this.#describe(newerRead)} had seen a newer value before it began`,
    };
  }

  /** The write of the value that a read returned, unless there are several such writes. */
  #onlyWriteSeenBy(reader: number): number[] {
    const { input, output } = this.#history[reader]!;
    const [value] = this.#register.needs(input, (output ?? null) as Output);
    const indices = this.#writesByValue.get(mapKey(value))?.indices ?? [];
    return indices.length === 1 ? indices : [];
  }

  #describe(operation: number): string {
    const { input, output, outcome } = this.#history[operation]!;
    return this.#register.describe(input, output, outcome);
  }
}

/** Every report blames the read, and mentions the write that supplied its value. */
function blame({ operation, source }: Read): { operation: number; others: number[] } {
  return { operation, others: source === undefined ? [] : [source] };
}

function valueText({ value, source }: Read): string {
  return source === undefined ? `the initial ${text(value)}` : text(value);
}

function writesByValue<Input, Output>(
  history: History<Input, Output>,
  register: Register<Input, Output>,
): Map<unknown, Writes> {
  const byValue = new Map<unknown, Writes>();
  const unfilled = new Float64Array();
  for (const [index, { input, output, outcome }] of history.entries()) {
    if (outcome === 'fail') continue;
    for (const value of register.brings(input, output)) {
      const key = mapKey(value ?? null);
      if (!byValue.has(key)) byValue.set(key, { indices: [], invokes: unfilled, lastToReturn: [] });
      byValue.get(key)!.indices.push(index);
    }
  }
  for (const writes of byValue.values()) {
    writes.indices.sort((a, b) => history[a]!.invoke - history[b]!.invoke);
    writes.invokes = Float64Array.from(writes.indices, (index) => history[index]!.invoke);
    for (const index of writes.indices) {
      const last = writes.lastToReturn.at(-1) ?? index;
      writes.lastToReturn.push(history[index]!.return > history[last]!.return ? index : last);
    }
  }
  return byValue;
}

/** Each completed write and each completed read shows a value that the register held. */
function sightingsOf<Input, Output>(
  history: History<Input, Output>,
  register: Register<Input, Output>,
  byValue: ReadonlyMap<unknown, Writes>,
): { writes: Sighting[]; reads: Sighting[] } {
  const writes: Sighting[] = [];
  const reads: Sighting[] = [];
  for (const [operation, { input, output, outcome, invoke, return: to }] of history.entries()) {
    if (outcome !== 'ok') continue;
    for (const value of register.brings(input, output))
      writes.push({ operation, key: mapKey(value ?? null), from: invoke, to });
    for (const value of register.needs(input, (output ?? null) as Output)) {
      const key = mapKey(value);
      // A read takes effect no earlier than the first write of its value begins.
      const firstWrite = register.isInitial(value, input)
        ? undefined
        : byValue.get(key)?.invokes[0];
      reads.push({ operation, key, from: Math.max(invoke, firstWrite ?? invoke), to });
    }
  }
  return { writes, reads };
}
