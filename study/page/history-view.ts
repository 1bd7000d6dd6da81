/**
 * The client history: a bar for each operation, from its call to its return. The axis keeps the
 * order of events, not their distance.
 */
import { type Markup, markup } from '../../harness/conformance/report/markup.ts';
import type { ClientOperation } from '../player/history.ts';
import { valueMarkup } from './text.ts';

const operationsMax = 5;
const positionsMin = 5;

/**
 * Shows the operations that conflict, then those whose outcome is not the same in `others`, then
 * the latest.
 */
export function historyView(
  all: readonly ClientOperation[],
  others?: readonly ClientOperation[],
): Markup | undefined {
  const rows = all
    .map((each, i) => ({ ...each, differs: !!others && others[i]?.outcome !== each.outcome }))
    .sort((a, b) => +a.isConflicting - +b.isConflicting || +a.differs - +b.differs)
    .slice(-operationsMax)
    .sort((a, b) => a.from - b.from);
  if (rows.length === 0) return undefined;
  const times = [...new Set(rows.flatMap(({ from, to = Infinity }) => [from, to]))];
  times.sort((a, b) => a - b);
  const percent = (time: number): number =>
    Math.round((100 * times.indexOf(time)) / Math.max(positionsMin, times.length - 1));
  const bars = rows.map(({ client, operation, outcome, from, to, isConflicting, differs }) => {
    const kind = isConflicting ? 'conflict' : differs && 'lit';
    return markup`<li class="${kind}${to === undefined && ' open'}" style="--from:${percent(from)}%;--to:${percent(to ?? Infinity)}%"><b>${client}</b><div><span>${valueMarkup(operation)} → ${
      outcome === '' ? markup`<i>waiting</i>` : markup`<strong>${valueMarkup(outcome)}</strong>`
    }${isConflicting && markup`<span class="sr">, in conflict</span>`}</span></div></li>`;
  });
  const omitted = all.length > rows.length && ` (${rows.length} of ${all.length} operations)`;
  return markup`<section class="widget calls"><header>What clients see${omitted}</header><ul class="clients">${bars}</ul></section>`;
}
