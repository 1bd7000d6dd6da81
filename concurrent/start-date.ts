/**
 * Chooses the date at which runs start. It is in 2030, so that a run can be repeated on any day.
 * But a database may have dates of the real present, such as a session that lasts a day, or this
 * year's partition. A failure may then be due to the date alone, so a check from the real date
 * decides.
 */
import type { Control } from './control/control.ts';
import type { Test } from './options.ts';
import { type Result, withRemark } from './result.ts';
import { fromToken } from './search/token.ts';
import { hasRealDates } from './services/services.ts';

const cause = 'The database has dates of the real present';
const advice = 'Create such data in reset, from now().';

export async function withFittingDate(
  test: Test,
  control: Control,
  check: (test: Test, startsToday: boolean) => Promise<Result>,
): Promise<Result> {
  if (test.replay !== undefined && fromToken(test, test.replay).program.startsToday)
    return check(test, true);
  const usual = check(test, false);
  // A reset or a `create` that fails throws.
  const first = await usual.catch(() => undefined);
  if (first?.verdict === 'unknown' || !(await hasRealDates(control))) return usual;
  if (first?.verdict === 'ok')
    return withRemark(first, `${cause}, and the virtual clock starts in 2030. ${advice}`);
  if (first?.token !== undefined) {
    const repeated = await check({ ...test, replay: first.token }, true);
    const { runs, steps, shrinkRuns = 0 } = first;
    if (repeated.verdict === 'violation') return { ...repeated, runs, steps, shrinkRuns };
    if (repeated.verdict !== 'ok') return first;
  }
  const second = await check(test, true);
  // A search that is undecided clears no violation.
  if (second.verdict !== 'ok') return second.verdict === 'violation' ? second : (first ?? second);
  return withRemark(
    second,
    `${cause}, and the test does not pass in 2030, so the virtual clock started today. ${advice}`,
  );
}
