/**
 * Looks for one behaviour that explains a trace and keeps all invariants and properties. Coarse
 * timestamps allow far too many orders to try them all, and one is enough. The search is
 * depth-first, with the likeliest event first. It revises only its recent choices, so it can prove
 * that a trace is accepted but never that it is rejected.
 */
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import { nextEvents } from './event-order.ts';
import { type Candidate, type Fault, keyOf, type Moves } from './moves.ts';

export interface Attempt {
  /** The candidate that explains the most events: a witness if it explains them all. */
  readonly furthest: Candidate | undefined;
  /** The latest fault that made the search try another way. */
  readonly avoided: Fault | undefined;
  /** Whether every way was tried. */
  readonly isExhaustive: boolean;
}

/** The choice of the candidate at one position. */
interface Choice {
  /** The candidate at the position before. */
  readonly from: Candidate | undefined;
  /** The number of ways tried: each next event directly, and then each after unlogged steps. */
  ways: number;
  /** The candidates of the last way that are not tried yet, last first. */
  waiting: Candidate[];
  /** The keys of all candidates that were tried at this position. */
  readonly visited: Set<string>;
}

/** The search can revise at least this many choices. */
const choicesMin = 4096;

/**
 * Gives up when it has tried more than `moves.limit` times this many pairs without explaining
 * another event.
 */
const patience = 2;

export function searchWitness(moves: Moves, first: readonly Candidate[]): Attempt {
  const { counts } = moves;
  const total = moves.trace.events.length;
  // The choices above `top` were given up. Their visited pairs are dead ends, whatever way leads to
  // them.
  const choices: Choice[] = [
    { from: undefined, ways: 0, waiting: first.toReversed(), visited: new Set() },
  ];
  let furthest: Candidate | undefined;
  let avoided: Fault | undefined;
  const live = (): Candidate[] =>
    [furthest ?? [], ...choices.map(({ from, waiting }) => [from ?? [], waiting].flat())].flat();
  let top = 0;
  for (let idle = 0; top >= 0 && idle <= patience * moves.limit; ) {
    if (moves.renew(live)) for (const { visited } of choices) visited.clear();
    const choice = choices[top] as Choice;
    const candidate = nextCandidate(moves, choice);
    if (candidate === undefined) top--;
    else if (candidate.fault !== undefined) {
      if (candidate.fault.position >= (avoided?.position ?? 0)) avoided = candidate.fault;
    } else if (choice.visited.size < choice.visited.add(keyOf(candidate)).size) {
      candidate.from = [];
      counts.states++;
      counts.widest = Math.max(counts.widest, choice.visited.size);
      idle++;
      if (candidate.cut.size > (furthest?.cut.size ?? -1)) {
        [furthest, idle] = [candidate, 0];
        counts.explained = Math.max(counts.explained, candidate.cut.size);
      }
      if (candidate.cut.size === total) break;
      const visited = choices[++top]?.visited ?? new Set();
      choices[top] = { from: candidate, ways: 0, waiting: [], visited };
      if (top >= 2 * choicesMin) top -= choices.splice(0, choicesMin).length;
    }
  }
  return { furthest, avoided, isExhaustive: top < 0 && choices[0]?.from === undefined };
}

function nextCandidate(moves: Moves, choice: Choice): Candidate | undefined {
  const { from } = choice;
  if (choice.waiting.length > 0 || from === undefined) return choice.waiting.pop();
  const events = nextEvents(moves.trace, from.cut);
  const { unloggedMax, trace } = moves;
  // Where any action may be unlogged, each further step multiplies the work.
  const fewer = (trace.isObserved ? [0, 1, 2] : [0]).filter((steps) => steps < unloggedMax);
  const rounds = fewer.length + 1;
  while (choice.waiting.length === 0 && choice.ways < rounds * events.length) {
    const way = choice.ways++;
    const found = orError(() => {
      const steps = fewer[Math.floor(way / events.length)] ?? unloggedMax;
      const sources = steps === 0 ? [from] : moves.withUnlogged([from], steps).slice(1);
      return moves.after(sources, events[way % events.length]);
    });
    // An action need not have a value in an order that did not happen.
    if (!(found instanceof EvaluationError)) choice.waiting = found.toReversed();
  }
  return choice.waiting.pop();
}
