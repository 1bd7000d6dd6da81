/** Checks Maelstrom's echo workload: every reply must have the value of its request. */
import type { Fault } from '../faults.ts';
import type { History, Operation } from '../history.ts';
import { contentKey, sameContent } from '../plain.ts';
import type { Finding } from '../replicated/convergence.ts';
import { listOperations } from '../report-text.ts';

const sent = ({ input }: Operation): unknown => (input as { readonly value: unknown }).value;

/** Maelstrom records the whole reply. */
const received = ({ output = null }: Operation): unknown =>
  (output as { readonly echo?: unknown } | null)?.echo ?? output;

export function checkEchoes(history: History, faults: readonly Fault[] = []): Finding {
  const index = history.findIndex(
    (one) => one.outcome === 'ok' && !sameContent(sent(one), received(one)),
  );
  if (index < 0) return { verdict: 'ok' };
  const describe = (one: Operation) =>
    `echo ${contentKey(sent(one))} -> ${contentKey(received(one))}`;
  const lines = [
    'echo: a reply differs from its request.',
    '',
    ...listOperations([history[index]!], describe, faults),
  ];
  return { verdict: 'violation', words: lines.join('\n'), operations: [index] };
}
