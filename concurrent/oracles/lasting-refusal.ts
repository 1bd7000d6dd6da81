/**
 * A refusal that lasts after a fault, such as that of a lock which stays busy. It may be right, as
 * "insufficient funds" is after a deposit that failed. So the same calls are made without faults,
 * with and without each indeterminate one, and the refusal counts only if none of that gives it.
 */
import type { Finding } from '../finding.ts';
import type { Chooser, Program } from '../run/events.ts';
import type { Recording } from '../run/recording.ts';
import { noRecovery } from '../run/recovery.ts';
import { inTurns } from '../search/choosers.ts';

/** Each doubles the number of runs. */
const optionalMax = 3;

export async function checkLastingRefusal(
  { program, recording: actual }: { readonly program: Program; readonly recording: Recording },
  run: (program: Program, chooser: Chooser) => Promise<Recording>,
): Promise<Finding | undefined> {
  const call = actual.history.find(
    ({ failure }) => failure?.kind === 'refusal' && failure.isLasting,
  );
  if (call === undefined) return undefined;
  const optional = actual.history.filter(({ isDisturbed }) => isDisturbed).map(({ id }) => id);
  if (optional.length === 0 || optional.length > optionalMax) return undefined;
  for (let subset = 0; subset < 2 ** optional.length; subset++) {
    const removed = optional.filter((_, at) => subset & (1 << at));
    const clients = program.clients.map((calls) => calls.filter(({ id }) => !removed.includes(id)));
    const { history, finding } = await run({ ...program, clients }, inTurns(actual.steps));
    // The final calls are numbered after the others, so they are found from the end.
    const isFinal = !program.clients.flat().some(({ id }) => id === call.id);
    const again = isFinal
      ? history.at(actual.history.indexOf(call) - actual.history.length)
      : history.find(({ id }) => id === call.id);
    if (finding !== undefined || again?.outcome !== 'ok') return undefined;
  }
  return noRecovery(actual, call);
}
