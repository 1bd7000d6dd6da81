/**
 * A harm that no check states: in a bug's demonstration, a client gets another answer than the
 * correct code gives.
 */
import type { Finding } from '../../harness/conformance/mapping/finding.ts';
import type { Model } from '../../harness/conformance/model/model.ts';
import type { Run } from '../../harness/conformance/run/run.ts';
import { settle } from '../../harness/simulation/settle.ts';
import { historyOf } from './history.ts';

/** The correct code may need further events for its answer. */
const eventsMax = 100;
/** In longer answers a reader would have to search for the difference. */
const charactersMax = 48;

/** The first such answer, with the index of its step. */
export function wrongAnswer(
  faulty: Run,
  correct: Run,
  { lesson, object }: Model,
): { readonly index: number; readonly kind: 'clients'; readonly found: Finding } | undefined {
  const isWaiting = correct.world.history.some(({ outcome }) => outcome === undefined);
  const { world } = isWaiting ? settle(correct.world, { eventsMax }) : correct;
  const expected = historyOf(world, lesson);
  for (const [call, { client, operation, outcome }] of historyOf(faulty.world, lesson).entries()) {
    const right = expected[call];
    if (right?.client !== client || right.operation !== operation) return undefined;
    // The model's object has accepted this result.
    if (object && faulty.world.history[call]?.outcome?.type === 'ok') continue;
    const isReadable = (text: string): boolean => text !== '' && text.length <= charactersMax;
    if (outcome === right.outcome || ![outcome, right.outcome].every(isReadable)) continue;
    const message = `${client} gets “${outcome}”, where the correct code answers “${right.outcome}”`;
    return {
      index: faulty.steps.findIndex(({ after }) => after.history[call]?.outcome !== undefined),
      kind: 'clients',
      found: { kind: 'scenario', name: client, class: `${operation}|${message}`, message },
    };
  }
  return undefined;
}
