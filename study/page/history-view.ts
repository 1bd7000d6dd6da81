/**
 * The client history: a bar for each operation, from its call to its return. The axis keeps the
 * order of events, not their distance.
 */
import { type Markup, markup } from '../../harness/lib/markup.ts';
import type { ClientOperation } from '../player/history.ts';
import { valueMarkup } from './text.ts';

const operationsMax = 5;

/** The axis has room for at least this many events, so that a first bar does not fill it. */
const positionsMin = 5;

interface ShownOperation extends ClientOperation {
  /** Its outcome is not the same in the compared history. */
  readonly differs: boolean;
}

/** `compared` is the history of the same events with or without a bug, if there is one. */
export function historyView(
  history: readonly ClientOperation[],
  compared?: readonly ClientOperation[],
): Markup | undefined {
  const shown = mostImportant(history, compared);
  if (shown.length === 0) return undefined;
  const times = [...new Set(shown.flatMap(({ from, to = Infinity }) => [from, to]))];
  times.sort((a, b) => a - b);
  const percentOf = (time: number): number =>
    Math.round((100 * times.indexOf(time)) / Math.max(positionsMin, times.length - 1));
  const bars = shown.map((operation) => barView(operation, percentOf));
  const count =
    history.length > shown.length && ` (${shown.length} of ${history.length} operations)`;
  return markup`<section class="widget calls"><header>What clients see${count}</header><ul class="clients">${bars}</ul></section>`;
}

/**
 * The operations that get a bar, in the order of their calls. Operations that conflict are chosen
 * first, then operations whose outcome differs, and then the latest operations.
 */
function mostImportant(
  history: readonly ClientOperation[],
  compared: readonly ClientOperation[] | undefined,
): readonly ShownOperation[] {
  const importance = ({ isConflicting, differs }: ShownOperation): number =>
    (isConflicting ? 2 : 0) + (differs ? 1 : 0);
  return history
    .map((operation, index) => ({
      ...operation,
      differs: compared !== undefined && compared[index]?.outcome !== operation.outcome,
    }))
    .sort((a, b) => importance(a) - importance(b))
    .slice(-operationsMax)
    .sort((a, b) => a.from - b.from);
}

/** The bar of an operation that has not returned is open, and reaches past the last event. */
function barView(
  { client, operation, outcome, from, to, isConflicting, differs }: ShownOperation,
  percentOf: (time: number) => number,
): Markup {
  const kind = isConflicting ? 'conflict' : differs && 'lit';
  const style = `--from:${percentOf(from)}%;--to:${percentOf(to ?? Infinity)}%`;
  const result =
    outcome === '' ? markup`<i>waiting</i>` : markup`<strong>${valueMarkup(outcome)}</strong>`;
  const spoken = isConflicting && markup`<span class="sr">, in conflict</span>`;
  return markup`<li class="${kind}${to === undefined && ' open'}" style="${style}"><b>${client}</b><div><span>${valueMarkup(operation)} → ${result}${spoken}</span></div></li>`;
}
