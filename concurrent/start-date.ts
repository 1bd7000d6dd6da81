/**
 * Chooses the date at which the virtual clock starts. The usual date is in 2030, so that a run can
 * be repeated on any day. But a database may contain dates of the real present, such as a session
 * that lasts a day, or this year's partition. A failure may then be due to the date alone, so the
 * check is repeated from today's date, and that result counts.
 */
import type { Control } from './control/control.ts';
import type { Test } from './options.ts';
import { type Result, withRemark } from './result.ts';
import { fromToken } from './search/token.ts';
import { hasRealDates } from './services/services.ts';

const realDates =
  'The database has dates of the real present, which look years old to the virtual clock of 2030. Create such data in reset, from now().';

type Check = (test: Test, startsToday: boolean) => Promise<Result>;

export async function withFittingDate(test: Test, control: Control, check: Check): Promise<Result> {
  if (test.replay !== undefined && fromToken(test, test.replay).program.startsToday)
    return check(test, true);
  const checkIn2030 = check(test, false);
  // A check throws if a reset or `create` fails. The date may have caused that error too.
  const resultIn2030 = await checkIn2030.catch(() => undefined);
  if (resultIn2030?.verdict === 'unknown' || !(await hasRealDates(control))) return checkIn2030;
  if (resultIn2030?.verdict === 'ok') return withRemark(resultIn2030, realDates);
  return checkFromToday(test, check, resultIn2030);
}

/** `resultIn2030` is a violation or vacuous, or undefined if that check threw. */
async function checkFromToday(
  test: Test,
  check: Check,
  resultIn2030: Result | undefined,
): Promise<Result> {
  // A replay of the failing run is much cheaper than a new search, so it is tried first.
  if (resultIn2030?.token !== undefined) {
    const replayToday = await check({ ...test, replay: resultIn2030.token }, true);
    const { runs, steps, shrinkRuns = 0 } = resultIn2030;
    if (replayToday.verdict === 'violation') return { ...replayToday, runs, steps, shrinkRuns };
    if (replayToday.verdict !== 'ok') return resultIn2030;
  }
  const resultToday = await check(test, true);
  if (resultToday.verdict === 'violation') return resultToday;
  // A search that is undecided or vacuous is no reason to drop the earlier result.
  if (resultToday.verdict !== 'ok') return resultIn2030 ?? resultToday;
  return withRemark(resultToday, realDates);
}
