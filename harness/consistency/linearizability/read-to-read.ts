/**
 * Looks for a linearization of a counter or a bank (`additive` in history.ts). Their updates
 * commute and a read shows the whole state, so the search goes from one read to the next: it finds
 * a set of updates that adds up to the difference (subset-sums.ts), and lets the general search
 * order that small set. The general search alone would try every subset of the indeterminate
 * updates at each dead end. Here they have a price, and the cheapest explanation is continued
 * first.
 *
 * A wrong choice among such updates may show only many reads later. So a search that stalls starts
 * again from an earlier read, and for a counter with another aim (drift.ts).
 *
 * Every order that is returned has been executed on the object. The search is not complete, so it
 * never finds a violation.
 */
import type { Budget } from '../budget.ts';
import type { Amounts, History, Operation } from '../history.ts';
import { contentKey } from '../plain.ts';
import { byInvocation } from '../validate.ts';
import { amountOf, DriftGuide } from './drift.ts';
import { search } from './search.ts';
import { type AnyObject, startingFrom } from './steps.ts';
import { type Problem, subsetsWithSum, type Update } from './subset-sums.ts';

/**
 * The number of reads that the search goes back before it assumes that one more indeterminate
 * update took effect. A counter's restarts vary their aim, and a bank's this price.
 */
const counterPrice = 3;
const bankPrices = [4, 8, 16];
/**
 * The steps without progress after which the search starts again, at first, and how often it does
 * so at one place.
 */
const stallSteps = 16_000;
const restartsMax = 60;
/** A step of the search for a sum takes about as long as this many of the general search. */
const stepsPerSubset = 8;

interface Entry extends Update {
  readonly index: number;
  readonly shows: Amounts | undefined;
}

/** A partial linearization that ends with a read. */
interface Prefix {
  readonly parent?: Prefix;
  /** The operations since the parent, in order. */
  readonly order: readonly Entry[];
  readonly state: unknown;
  readonly reads: number;
  /**
   * The determinate operations that are not placed: these, and all from the position `called` on.
   */
  readonly open: readonly Entry[];
  readonly called: number;
  /** The indeterminate updates that took effect. */
  readonly used: ReadonlySet<Entry>;
  /** How many of them were assumed only because nothing else fitted. */
  readonly paid: number;
  /** For a counter: their sum. */
  readonly drift: number;
}

/**
 * The ways to extend a prefix with `count` more indeterminate updates. They are computed on demand.
 */
interface Task {
  readonly prefix: Prefix;
  readonly count: number;
  /** Returns whether a larger `count` is worth a try. */
  readonly extensions: Iterator<Prefix, boolean>;
}

/**
 * Returns indices into `history`, or `undefined` if no order was found within half of the budget.
 */
export function searchByReads(
  history: History,
  object: AnyObject,
  budget: Budget,
): readonly number[] | undefined {
  return object.additive === undefined ? undefined : new ReadSearch(history, object, budget).run();
}

class ReadSearch {
  readonly #history: History;
  readonly #object: AnyObject;
  readonly #budget: Budget;
  /** The step of the budget at which the general search takes over. */
  readonly #endsAt: number;
  /** Both in invocation order. */
  readonly #known: Entry[] = [];
  readonly #unknown: Entry[] = [];
  /**
   * Prefixes that differ only in their indeterminate updates count as one: the sum of those is the
   * same.
   */
  readonly #visited = new Set<string>();
  /** Stacks of tasks by their cost. */
  readonly #tasks = new Map<number, Task[]>();
  /** Absent unless the object has one amount, as a counter does. */
  readonly #guide: DriftGuide<Entry> | undefined;
  #cheapest = 0;
  #price = counterPrice;
  /** The step of the budget at which the current attempt counts as stalled. */
  #stallsAt = 0;

  constructor(history: History, object: AnyObject, budget: Budget) {
    this.#history = history;
    this.#object = object;
    this.#budget = budget;
    this.#endsAt = budget.steps + budget.stepsLeft / 2;
    for (const index of byInvocation(history)) {
      const { input, output, outcome, invoke, return: returned } = history[index]!;
      if (outcome === 'fail') continue;
      const adds = Object.entries(object.additive!.adds(input, output)).filter(
        ([, one]) => one !== 0,
      );
      const shows = outcome === 'ok' ? object.additive!.shows(input, output) : undefined;
      const entry = { index, invoke, return: returned, adds, kind: contentKey(adds), shows };
      if (outcome === 'ok') this.#known.push(entry);
      else if (adds.length > 0) this.#unknown.push({ ...entry, return: Infinity });
    }
    const initial = Object.values(object.additive!.amounts(object.initial) ?? {});
    this.#guide =
      initial.length === 1 ? new DriftGuide(this.#known, this.#unknown, initial[0]!) : undefined;
  }

  run(): readonly number[] | undefined {
    if (!this.#known.some(({ shows }) => shows !== undefined)) return undefined;
    const state = this.#object.initial;
    let longest: Prefix = {
      order: [],
      state,
      reads: 0,
      open: [],
      called: 0,
      used: new Set(),
      paid: 0,
      drift: 0,
    };
    for (let restarts = 0, failures = 0; failures <= restartsMax; restarts++, failures++) {
      if (this.#guide !== undefined) this.#guide.restarts = restarts;
      else this.#price = bankPrices[restarts % bankPrices.length]!;
      let from = longest;
      for (let back = failures * (3 + 3 * (restarts % 5)); back > 0; back--)
        from = from.parent ?? from;
      const reached = this.#attempt(from, stallSteps * (1 + failures / 8));
      if (this.#isComplete(reached)) return orderOf(reached);
      const isExhausted = from.parent === undefined && this.#budget.steps < this.#stallsAt;
      if (isExhausted && (this.#guide === undefined || this.#unknown.length === 0)) break;
      if (this.#budget.exhausted !== undefined || this.#budget.steps >= this.#endsAt) break;
      if (reached.reads > longest.reads) failures = 0;
      if (reached.reads >= longest.reads) longest = reached;
    }
    return undefined;
  }

  #isComplete({ open, called }: Prefix): boolean {
    return open.length === 0 && called === this.#known.length;
  }

  #mayContinue(): boolean {
    const { steps } = this.#budget;
    return steps < this.#stallsAt && steps < this.#endsAt && this.#budget.spendMany(stepsPerSubset);
  }

  /**
   * Extends the prefix until it makes no progress for so many steps. Returns the longest extension.
   */
  #attempt(from: Prefix, idleStepsMax: number): Prefix {
    let longest = from;
    this.#visited.clear();
    this.#tasks.clear();
    this.#cheapest = Infinity;
    this.#stallsAt = this.#budget.steps + idleStepsMax;
    this.#add(from, 0);
    while (this.#tasks.size > 0 && this.#mayContinue()) {
      while (!this.#tasks.has(this.#cheapest)) this.#cheapest++;
      const stack = this.#tasks.get(this.#cheapest)!;
      const { prefix, count, extensions } = stack.at(-1)!;
      const { done, value } = extensions.next();
      if (done) {
        if (stack.pop() && stack.length === 0) this.#tasks.delete(this.#cheapest);
        if (value) this.#add(prefix, count + 1);
        continue;
      }
      if (this.#isComplete(value)) return value;
      this.#add(value, 0);
      if (value.reads <= longest.reads) continue;
      longest = value;
      this.#stallsAt = this.#budget.steps + idleStepsMax;
    }
    return longest;
  }

  #add(prefix: Prefix, count: number): void {
    const cost = this.#price * (prefix.paid + count) - prefix.reads;
    const task = { prefix, count, extensions: this.#extensions(prefix, count) };
    this.#tasks.get(cost)?.push(task) ?? this.#tasks.set(cost, [task]);
    this.#cheapest = Math.min(this.#cheapest, cost);
  }

  *#extensions(from: Prefix, count: number): Task['extensions'] {
    const { prefix, horizon } = this.#opened(from);
    const available = () =>
      this.#unknown.filter((one) => one.invoke <= horizon && !prefix.used.has(one));
    const guide = this.#guide;
    const open = prefix.open.filter(({ shows }) => shows !== undefined);
    const reads = guide?.nextReads(open) ?? open;
    if (reads.length === 0) {
      const last = this.#extended(prefix, [...prefix.open, ...available()]);
      if (last !== undefined) yield last;
      return false;
    }
    const known = prefix.open.filter(({ shows }) => shows === undefined);
    const unknown = count === 0 ? [] : firstOfEachKind(available(), count);
    const amounts = this.#object.additive!.amounts(prefix.state);
    if (count > unknown.length || (count > 0 && amounts === undefined)) return false;
    const firsts = guide?.firsts(firstOfEachKind(available(), 1), {
      read: reads[0]!,
      drift: prefix.drift,
      isNeeded: count > 0,
    }) ?? [undefined];
    for (const first of firsts) {
      for (const read of reads) {
        const difference = amounts && minus(read.shows!, amounts);
        const problem = {
          known,
          due: read.invoke,
          unknown,
          count: first ? Math.max(count, 1) : count,
          first,
          difference,
        };
        const fitsAtOnce = yield* this.#extensionsTo(read, prefix, problem, count);
        // A read that fits at once loses nothing by going first.
        if (fitsAtOnce) return false;
      }
    }
    return true;
  }

  /**
   * Yields the extensions that end with this read, one for each solution of the problem. Each pays
   * for `count` indeterminate updates. Returns true if the read needs no update before it.
   */
  *#extensionsTo(
    read: Entry,
    prefix: Prefix,
    problem: Problem<Entry>,
    count: number,
  ): Generator<Prefix, boolean> {
    for (const updates of subsetsWithSum(problem, () => this.#mayContinue())) {
      const changesNothing = updates.size === 0 && read.adds.length === 0;
      const next = this.#withRefusals(prefix, [...updates], read);
      if (next !== undefined && !this.#guide?.overshoots(read, prefix.drift, next.drift))
        yield { ...next, paid: next.paid + count };
      if (changesNothing && problem.difference !== undefined) return true;
    }
    return false;
  }

  /**
   * Opens the operations that may precede every read that is left. `horizon` is the first return of
   * those reads.
   */
  #opened(prefix: Prefix): { readonly prefix: Prefix; readonly horizon: number } {
    const open = [...prefix.open];
    let { called } = prefix;
    let horizon = open.find(({ shows }) => shows !== undefined)?.return ?? Infinity;
    for (
      let next = this.#known[called];
      next && next.invoke <= horizon;
      next = this.#known[++called]
    ) {
      open.push(next);
      if (next.shows !== undefined) horizon = Math.min(horizon, next.return);
    }
    open.sort((a, b) => a.return - b.return);
    return { prefix: { ...prefix, open, called }, horizon };
  }

  /**
   * An update that adds nothing, such as a refused transfer, is in no sum. It is placed as early as
   * it fits.
   */
  #withRefusals(prefix: Prefix, chosen: Entry[], read: Entry): Prefix | undefined {
    const gap = new Set(chosen);
    const left = prefix.open.filter((one) => one !== read && !gap.has(one));
    const key = `${prefix.called} ${left.map(({ index }) => index)}`;
    if (this.#visited.has(key)) return undefined;
    let next = this.#extended(prefix, chosen, read);
    if (next === undefined) return undefined;
    this.#visited.add(key);
    for (const refusal of left.filter(({ adds, shows }) => adds.length === 0 && !shows)) {
      if (next.open.some((other) => other.return < refusal.invoke)) continue;
      next = this.#extended(prefix, [...next.order.slice(0, -1), refusal], read) ?? next;
    }
    return next;
  }

  /**
   * The prefix, then the operations in some order, and then the read; `undefined` if the object
   * allows no such order.
   */
  #extended(parent: Prefix, gap: readonly Entry[], read?: Entry): Prefix | undefined {
    const operations: Operation[] = gap.map(({ index }) => this.#history[index]!);
    if (read !== undefined) {
      const last = Number.MAX_VALUE;
      operations.push({ ...this.#history[read.index]!, invoke: last, return: last });
    }
    const object = startingFrom(this.#object, parent.state);
    const found = search(operations, object, this.#budget, { deadEndsMax: 0 });
    if (found.type !== 'order') return undefined;
    const order = found.order.map((at) => gap[at] ?? read!);
    const placed = new Set(order);
    const taken = order.filter((one) => one.return === Infinity);
    return {
      parent,
      order,
      state: found.state,
      reads: parent.reads + 1,
      open: parent.open.filter((one) => !placed.has(one)),
      called: parent.called,
      used: taken.length === 0 ? parent.used : new Set([...parent.used, ...taken]),
      paid: parent.paid,
      drift: taken.reduce((sum, one) => sum + amountOf(one), parent.drift),
    };
  }
}

/** Indeterminate updates of one kind are interchangeable once they are invoked. */
function firstOfEachKind(entries: readonly Entry[], count: number): readonly Entry[] {
  const seen = new Map<string, number>();
  return entries.filter(
    ({ kind }) => seen.set(kind, (seen.get(kind) ?? 0) + 1).get(kind)! <= count,
  );
}

function minus(later: Amounts, earlier: Amounts): ReadonlyMap<string, number> {
  const result = new Map(Object.entries(later));
  for (const [name, amount] of Object.entries(earlier))
    result.set(name, (result.get(name) ?? 0) - amount);
  return result;
}

function orderOf(last: Prefix): number[] {
  const pieces: (readonly Entry[])[] = [];
  for (let at: Prefix | undefined = last; at !== undefined; at = at.parent) pieces.push(at.order);
  return pieces.reverse().flatMap((piece) => piece.map(({ index }) => index));
}
