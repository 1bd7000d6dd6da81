/**
 * A refusal is a result, if the class or a serial order can give it at all: it must then give it at
 * that point. Any other refusal, such as "busy" during another call, only has to have no effect.
 * Under `'serial'`, the same holds for an HTTP status that reports a conflict or an overload.
 */
import type { Finding } from '../finding.ts';
import type { RecordedCall, Recording } from '../run/recording.ts';
import { atOwnTimes, errorsOf, refused } from './class-object.ts';
import type { Serial } from './serial.ts';

const isRefused = ({ failure }: RecordedCall): boolean => failure?.kind === 'refusal';

const nameOf = ({ input, failure }: RecordedCall): string => `${input.type} ${failure?.wording}`;

/** The same run with another history. Its doubt is its own. */
function withHistory(
  recording: Recording,
  change: (call: RecordedCall) => RecordedCall,
): Recording {
  return Object.assign(Object.create(recording), { history: recording.history.map(change) });
}

/** Checks the refusals of a run whose other calls the class has accepted. */
export function checkRefusals(
  Class: new () => object,
  recording: Recording,
  check: (run: Recording) => Finding | undefined,
): Finding | undefined {
  const requiring = (isRequired: (call: RecordedCall) => boolean): Finding | undefined =>
    recording.history.some(isRequired)
      ? check(
          withHistory(recording, (call) =>
            isRequired(call) ? { ...call, outcome: 'ok', output: refused } : call,
          ),
        )
      : undefined;
  if (atOwnTimes(recording, () => requiring(isRefused)) === undefined) return undefined;
  const errors = errorsOf(Class, recording);
  for (const call of recording.history)
    if (isRefused(call) && !errors.has(nameOf(call))) {
      recording.uncheckedRefusals.add(call.input.type);
      // A class cannot refuse a call because another call is open.
      if (overlapsAnother(call, recording)) continue;
      const name = Class.name || 'the class';
      recording.remarks.push(
        `${call.input.type} refused with ${call.failure!.wording}, which ${name} never threw. To check whether such a refusal is due, let ${name} throw the same error.`,
      );
    }
  return requiring((call) => isRefused(call) && errors.has(nameOf(call)));
}

function lostRace({ input, failure }: RecordedCall): string {
  return `${input.type} failed with ${failure!.wording}, which no serial order gave. That is a bug, unless it is meant as the answer to a conflict. The other results and the data were right.`;
}

function overlapsAnother(call: RecordedCall, { history, times }: Recording): boolean {
  const hasEnded = (one: RecordedCall): boolean =>
    one.outcome === 'info'
      ? times.get(one.input)!.end < times.get(call.input)!.start
      : one.return < call.invoke;
  return history.some((one) => one !== call && !hasEnded(one) && one.invoke < call.return);
}

/** Whether another call, or the first use of what a fault broke, may have caused its status. */
function mayBeTransient(call: RecordedCall, recording: Recording): boolean {
  if (call.failure?.kind !== 'status' || call.failure.isLasting) return false;
  return recording.hasFault || (recording.tables !== undefined && overlapsAnother(call, recording));
}

export async function checkSerial(serial: Serial, actual: Recording): Promise<Finding | undefined> {
  const statuses = actual.history.filter((call) => mayBeTransient(call, actual));
  const refusals = actual.history.filter(isRefused);
  if (statuses.length + refusals.length === 0) return serial.check(actual);
  const strict = withHistory(actual, (call) => ({ ...call, isRequired: isRefused(call) }));
  const others = await serial.misfits(strict);
  if (others === undefined) {
    actual.tried.add('object');
    return serial.check(actual);
  }
  const given = new Set(others.map(nameOf));
  const waived = statuses.filter((call) => !given.has(nameOf(call)));
  const changed = (isStrict: boolean): Recording =>
    withHistory(actual, (call) =>
      waived.includes(call)
        ? { ...call, outcome: 'info', output: undefined }
        : { ...call, isRequired: isStrict && isRefused(call) && given.has(nameOf(call)) },
    );
  const check = async (isStrict: boolean): Promise<Finding | undefined> => {
    const run = changed(isStrict);
    const finding = await serial.check(run);
    actual.doubt ??= run.doubt;
    return finding;
  };
  const finding = await check(false);
  const unexplained = refusals.filter((call) => !given.has(nameOf(call)));
  actual.remarks.push(...[...waived, ...unexplained].map(lostRace));
  const isChecked = refusals.some((call) => given.has(nameOf(call)));
  return finding ?? (isChecked ? check(true) : undefined);
}
