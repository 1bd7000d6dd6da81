/**
 * A first attempt to explain observed states beside hidden variables. It follows only the likely
 * unlogged steps: those that change no observed place but the ones that the next event changes. A
 * hidden step, such as a send, may show many events later. So when the search is stuck, it revises
 * all earlier positions in turn, each by its fewest steps. It can only prove that a trace is
 * accepted.
 */
import { EvaluationError, orError } from '../../tla/diagnostic.ts';
import { argumentAt, imagesOf, isFunction, type Value } from '../../tla/values/value.ts';
import { type Candidate, keyOf, type Moves } from './moves.ts';
import { valueAt } from './state-path.ts';
import type { TraceEvent } from './trace.ts';

/** The candidates after a number of events. */
interface Position {
  /** Those that are not expanded yet, by their total of unlogged steps. */
  readonly waiting: Waiting[][];
  /** For each key, the fewest unlogged steps in a row with which it was reached. */
  readonly known: Map<string, number>;
  /** The expansions since the search last got further. */
  work: number;
}

interface Waiting {
  readonly candidate: Candidate;
  /** The unlogged steps since the last event. */
  readonly inARow: number;
}

/** The expansions that the furthest position gets before any earlier one is revised. */
const headStart = 64;

export function searchFocused(moves: Moves, first: readonly Candidate[]): Candidate | undefined {
  const { events } = moves.trace;
  const positions: Position[] = [];
  let idle = 0;
  let witness: Candidate | undefined;
  const add = (candidate: Candidate, inARow: number): void => {
    if (candidate.fault !== undefined) return;
    const at = candidate.cut.size;
    if (at === positions.length) {
      for (const position of positions) position.work = 0;
      positions.push({ waiting: [], known: new Map(), work: -headStart });
      moves.counts.explained = at;
      idle = 0;
    }
    const { waiting, known } = positions[at] as Position;
    const key = keyOf(candidate);
    if ((known.get(key) ?? Infinity) <= inARow) return;
    known.set(key, inARow);
    idle++;
    candidate.from = [];
    waiting[candidate.unlogged] ??= [];
    waiting[candidate.unlogged]?.push({ candidate, inARow });
    if (at === events.length) witness ??= candidate;
  };
  for (const candidate of first) add(candidate, 0);
  while (witness === undefined && idle <= moves.limit) {
    const next = takeNext(positions);
    if (next === undefined) break;
    const { candidate, inARow } = next;
    for (const after of evaluable(() => moves.after([candidate]))) add(after, 0);
    if (inARow === moves.unloggedMax || witness !== undefined) continue;
    const event = events.at(candidate.cut.size) as TraceEvent;
    for (const other of evaluable(() => moves.afterUnlogged(candidate)))
      if (isTowards(event, candidate, other)) add(other, inARow + 1);
  }
  return witness;
}

/** The exhaustive search reports an error, if the trace depends on it. */
function evaluable(find: () => readonly Candidate[]): readonly Candidate[] {
  const found = orError(find);
  return found instanceof EvaluationError ? [] : found;
}

/** The position with the least work, and the furthest among equals. */
function takeNext(positions: readonly Position[]): Waiting | undefined {
  let best: Position | undefined;
  for (const position of positions)
    if (position.work <= (best?.work ?? Infinity) && position.waiting.some(hasItems))
      best = position;
  if (best === undefined) return undefined;
  best.work++;
  return best.waiting.find(hasItems)?.pop();
}

const hasItems = (list: readonly Waiting[] | undefined): boolean => (list?.length ?? 0) > 0;

function isTowards({ after }: TraceEvent, from: Candidate, to: Candidate): boolean {
  return after.every(
    (item) =>
      !('is' in item) ||
      keepsAgreement(valueAt(from.state, item.place), valueAt(to.state, item.place), item.is),
  );
}

/**
 * Whether a change of a value leaves alone what is already as wanted: all of it, or its entries.
 */
function keepsAgreement(old: Value | undefined, now: Value | undefined, wanted: Value): boolean {
  if (old === now) return true;
  if (old === wanted) return false;
  if (old === undefined || now === undefined) return true;
  if (!isFunction(old) || !isFunction(now) || !isFunction(wanted)) return true;
  return imagesOf(wanted).every((image, at) => {
    const place = { text: '', variable: 0, steps: [argumentAt(wanted, at)] };
    return keepsAgreement(valueAt([old], place), valueAt([now], place), image);
  });
}
