/**
 * Tells the first use of what a fault broke from a failure that lasts. After the run, a call that
 * failed without an overlapping fault is repeated, with growing pauses, so that a pool can replace
 * its connections and a circuit breaker can close. Nothing else of these repetitions is judged.
 */
import { copy, showCall, wordingOf } from '../data.ts';
import { violation } from '../finding.ts';
import type { Hooks } from './hooks.ts';
import { statusWording } from './outcomes.ts';
import type { Ended, Failure, Recording } from './recording.ts';
import type { Requests, RunParts } from './requests.ts';

/** The pauses double, and last a day together. */
const [repetitions, firstPauseMillis] = [20, 165];

export const lasting = `${repetitions} more times within a day`;

interface Setting {
  readonly parts: RunParts;
  readonly hooks: Hooks;
  readonly requests: Requests;
  readonly subject: object;
}

/** The last call of each method, if its failure may be due to an earlier fault or delay. */
function suspectsOf({ history, hasFault, hasDelayed, hasOverlap }: Recording): Ended[] {
  const isSuspect = ({ kind }: Failure): boolean =>
    kind === 'excused' ? hasFault || hasDelayed : hasFault && (kind !== 'refusal' || !hasOverlap);
  const last = new Map(history.map((call) => [call.input.type, call]));
  return [...last.values()].filter(({ failure }) => failure !== undefined && isSuspect(failure));
}

/** The recording must be closed. Returns whether it has made any call. */
export async function checkRecovery(setting: Setting): Promise<boolean> {
  const { recording } = setting.parts;
  const suspects = suspectsOf(recording);
  for (const call of suspects) {
    if (!(await failsAlways(setting, call))) continue;
    const failure = call.failure!;
    failure.isLasting = true;
    const text = showCall(call.input.type, recording.argumentsOf.get(call.input)!);
    if (failure.kind === 'excused' && recording.hasFault)
      recording.finding ??= violation(
        'no recovery',
        `No recovery: after the faults had ended, ${text} of ${call.process} threw, and did so ${lasting}: ${failure.text.split('\n')[0]}\n` +
          'If the code is meant to stay failed, match that error with indeterminate.',
      );
    else if (failure.kind === 'excused' || failure.kind === 'declared')
      recording.remarks.push(
        `After a fault or a delay had ended, ${call.input.type} threw ${failure.wording}, and did so ${lasting}. That counted as indeterminate.`,
      );
  }
  return suspects.length > 0;
}

async function failsAlways(setting: Setting, { input, failure, id }: Ended): Promise<boolean> {
  const { parts, hooks, requests, subject } = setting;
  const { control, recording, scheduler } = parts;
  const args = recording.argumentsOf.get(input)!;
  for (let round = 0; round < repetitions; round++) {
    if (round > 0) {
      const end = control.time.elapsed + firstPauseMillis * 2 ** (round - 1);
      const stage = hooks.calmStage(() => control.time.elapsed >= end);
      await scheduler.play({ ...stage, stallMillis: end - control.time.elapsed });
    }
    requests.statuses.delete(id!);
    const call = (): unknown => Reflect.get(subject, input.type).apply(subject, copy(args));
    const task = hooks.call(() => control.enter({ call: id! }, call));
    await scheduler.play(hooks.calmStage(() => task.isDone));
    const wording = task.failure
      ? wordingOf(task.failure.error)
      : statusWording(requests.statuses.get(id!));
    if (wording !== failure!.wording) return false;
  }
  return true;
}
