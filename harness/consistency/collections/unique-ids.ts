/**
 * Checks a generator of identifiers, as in Maelstrom's unique-ids workload: no two requests may get
 * the same one.
 */
import type { Fault } from '../faults.ts';
import type { History } from '../history.ts';
import { contentKey, mapKey } from '../plain.ts';
import type { Finding } from '../replicated/convergence.ts';
import { listOperations, shortened } from '../report-text.ts';

export function checkUniqueIds(history: History, faults: readonly Fault[] = []): Finding {
  const firsts = new Map<unknown, number>();
  const repeats: (readonly [number, number])[] = [];
  for (const [index, { input, outcome, output = null }] of history.entries()) {
    if (outcome !== 'ok') continue;
    const { key } = input as { readonly key?: unknown };
    const id = mapKey(key === undefined ? output : [key, output]);
    const first = firsts.get(id);
    if (first === undefined) firsts.set(id, index);
    else repeats.push([first, index]);
  }
  const [operations] = repeats;
  if (operations === undefined) return { verdict: 'ok' };
  const shown = operations.map((index) => history[index]!);
  const id = shortened(contentKey(shown[0]!.output ?? null));
  const lines = [
    `unique-ids: ${id} was given out twice. ${repeats.length} of ${firsts.size + repeats.length} identifiers repeat an earlier one.`,
    '',
    ...listOperations(shown, () => `generate -> ${id}`, faults),
  ];
  return { verdict: 'violation', words: lines.join('\n'), operations };
}
