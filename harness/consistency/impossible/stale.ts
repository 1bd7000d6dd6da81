/**
 * Names the common register anomalies: stale reads, non-monotonic reads and lost updates. A value
 * may be written many times, so an output is reported only if every write that could have supplied
 * it was certainly overwritten.
 */
import type { History, Impossible, Operation } from '../history.ts';
import { text } from '../objects/value.ts';
import { mapKey } from '../plain.ts';
import type { Sources } from './sources.ts';
import { countUpTo } from './sums.ts';

export interface Register<Input, Output>
  extends Pick<Sources<Input, Output>, 'brings' | 'needs' | 'isInitial'> {
  describe(input: Input, output: Output | undefined, outcome: Operation['outcome']): string;
}

/** The operations that may have written one value, by invocation. */
interface Writes {
  readonly indices: number[];
  invokes: Float64Array;
  /** For each prefix of `indices`, the write that returns last. */
  readonly last: number[];
}

/** Evidence that the register held `key` at some moment between `from` and `to`. */
interface Witness {
  readonly index: number;
  readonly key: unknown;
  readonly from: number;
  readonly to: number;
}

export function staleOrLost<Input, Output>(
  history: History<Input, Output>,
  register: Register<Input, Output>,
): Impossible | undefined {
  const writes = writesByValue(history, register);
  const [written, read] = witnessesOf(history, register, writes);
  const say = (index: number) => {
    const { input, output, outcome } = history[index]!;
    return register.describe(input, output, outcome);
  };
  const firstReads = new Map<unknown, number>();
  const swaps = new Map<unknown, number>();
  for (const index of [...history.keys()].sort((a, b) => byReturn(history[a]!, history[b]!))) {
    const { input, output, outcome, invoke, return: returned } = history[index]!;
    if (outcome !== 'ok') continue;
    for (const value of register.needs(input, (output ?? null) as Output)) {
      const key = mapKey(value);
      const isInitial = register.isInitial(value, input);
      const own = writes.get(key);
      const count = own === undefined ? 0 : countUpTo(own.invokes, returned, true);
      const source = own?.last[count - 1];
      if (source === undefined && !isInitial) continue;
      const blamed = { operation: index, others: source === undefined ? [] : [source] };
      const old = source === undefined ? `the initial ${text(value)}` : text(value);
      const isOnlySource = count + Number(isInitial) === 1;

      const isSwap = register.brings(input, output).some((next) => mapKey(next ?? null) !== key);
      const rival = swaps.get(key);
      if (isOnlySource && rival !== undefined && (isSwap || history[rival]!.return < invoke)) {
        const why = isSwap
          ? `${say(rival)} also replaced ${old}, which was written only once`
          : `${say(rival)} had replaced ${old} before it began`;
        return { ...blamed, together: [rival], anomaly: isSwap ? 'a lost update' : 'stale', why };
      }
      if (isSwap) swaps.set(key, index);

      const sourceEnd = source === undefined ? -Infinity : history[source]!.return;
      const writer = written.between(sourceEnd, invoke, key);
      if (writer !== undefined) {
        const why = `${say(writer)} had replaced ${old} before it began`;
        return { ...blamed, together: [writer], anomaly: 'stale', why };
      }

      // The only write of a value has taken effect once a read has returned that value.
      const first = isOnlySource ? firstReads.get(key) : undefined;
      const isProved = first !== undefined && history[first]!.return < sourceEnd;
      const since = isProved ? history[first]!.return : sourceEnd;
      const proof = isProved ? [first] : [];
      const later = written.between(since, invoke, key);
      if (later !== undefined) {
        const why = `${say(later)} had replaced ${old} before it began`;
        return { ...blamed, together: [...proof, later], anomaly: 'stale', why };
      }
      const reader = read.between(since, invoke, key);
      if (reader !== undefined) {
        const why = `${say(reader)} had seen a newer value before it began`;
        const others = [...blamed.others, ...firstWriteSeenBy(history[reader]!, register, writes)];
        const together = [...proof, reader];
        return { ...blamed, others, together, anomaly: 'a non-monotonic read', why };
      }
      if (!firstReads.has(key)) firstReads.set(key, index);
    }
  }
  return undefined;
}

const byReturn = (a: Operation, b: Operation) => (a.return === b.return ? 0 : a.return - b.return);

function firstWriteSeenBy<Input, Output>(
  { input, output }: Operation<Input, Output>,
  register: Register<Input, Output>,
  writes: ReadonlyMap<unknown, Writes>,
): number[] {
  const [value] = register.needs(input, (output ?? null) as Output);
  const indices = writes.get(mapKey(value))?.indices ?? [];
  return indices.length === 1 ? indices : [];
}

function writesByValue<Input, Output>(
  history: History<Input, Output>,
  register: Register<Input, Output>,
): Map<unknown, Writes> {
  const writes = new Map<unknown, Writes>();
  const none = new Float64Array();
  for (const [index, { input, output, outcome }] of history.entries()) {
    if (outcome === 'fail') continue;
    for (const value of register.brings(input, output)) {
      const key = mapKey(value ?? null);
      if (!writes.has(key)) writes.set(key, { indices: [], invokes: none, last: [] });
      writes.get(key)!.indices.push(index);
    }
  }
  for (const own of writes.values()) {
    own.indices.sort((a, b) => history[a]!.invoke - history[b]!.invoke);
    own.invokes = Float64Array.from(own.indices, (index) => history[index]!.invoke);
    for (const index of own.indices) {
      const last = own.last.at(-1) ?? index;
      own.last.push(history[index]!.return > history[last]!.return ? index : last);
    }
  }
  return writes;
}

/**
 * The completed writes, and the completed reads. A read takes effect no earlier than the first
 * write of its value begins.
 */
function witnessesOf<Input, Output>(
  history: History<Input, Output>,
  register: Register<Input, Output>,
  writes: ReadonlyMap<unknown, Writes>,
): [Witnesses, Witnesses] {
  const written: Witness[] = [];
  const read: Witness[] = [];
  for (const [index, { input, output, outcome, invoke, return: to }] of history.entries()) {
    if (outcome !== 'ok') continue;
    for (const value of register.brings(input, output))
      written.push({ index, key: mapKey(value ?? null), from: invoke, to });
    for (const value of register.needs(input, (output ?? null) as Output)) {
      const key = mapKey(value);
      const first = register.isInitial(value, input) ? undefined : writes.get(key)?.invokes[0];
      read.push({ index, key, from: Math.max(invoke, first ?? invoke), to });
    }
  }
  return [new Witnesses(written), new Witnesses(read)];
}

class Witnesses {
  readonly #froms: Float64Array;
  /**
   * For each suffix in the order of `from`: the witness that ends first, and the first to end that
   * has another value.
   */
  readonly #first: (Witness | undefined)[];
  readonly #second: (Witness | undefined)[];

  constructor(witnesses: Witness[]) {
    witnesses.sort((a, b) => a.from - b.from);
    this.#froms = Float64Array.from(witnesses, ({ from }) => from);
    this.#first = new Array(witnesses.length);
    this.#second = new Array(witnesses.length);
    let first: Witness | undefined;
    let second: Witness | undefined;
    for (let at = witnesses.length - 1; at >= 0; at--) {
      const one = witnesses[at]!;
      if (first === undefined || one.to < first.to) {
        if (first?.key !== one.key) second = first;
        first = one;
      } else if (one.key !== first.key && one.to < (second?.to ?? Infinity)) second = one;
      this.#first[at] = first;
      this.#second[at] = second;
    }
  }

  /** An operation that shows a value other than `key` strictly between two positions. */
  between(after: number, before: number, key: unknown): number | undefined {
    const at = countUpTo(this.#froms, after, true);
    const found = this.#first[at]?.key === key ? this.#second[at] : this.#first[at];
    return found !== undefined && found.to < before ? found.index : undefined;
  }
}
