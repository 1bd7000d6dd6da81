/** What a report tells its reader to do. */
import { beforeAll, describe, expect, test } from 'vitest';
import { isInstalled, startPostgres } from '../../../scripts/dev/bench/databases.ts';
import { serve } from '../../concurrent/servers.ts';
import { fixture, newDatabase, race, workingFolder } from './support.ts';

describe.skipIf(!isInstalled('postgres'))('the report of lockstep race', () => {
  serve(startPostgres);
  const folder = workingFolder();
  let report = '';
  const findingOf = (name: string) =>
    report.split('[violation] ').find((text) => text.startsWith(`${name}: `)) ?? '';

  beforeAll(async () => {
    report = (await race(folder, await newDatabase(), fixture('advice'))).stdout;
  }, 200_000);

  test('takes a 500 for a refusal', () => {
    expect(findingOf('POST /reset')).toContain('the second request is refused with 500');
  });

  test('keeps a race with a further write apart from an earlier race', () => {
    expect(report).toMatch(/violation +POST \/refresh \+ POST \/revoke/);
  });

  test('advises no index if the decision rests on a row that exists', () => {
    expect(findingOf('POST /refresh')).toContain('Put the check and the change in one statement');
  });

  test('advises an index against a duplicate, even if another table is wrong too', () => {
    expect(findingOf('POST /signup')).toContain('A unique index on users usually');
  });

  test('shows a row once if it differs only in a hidden value', () => {
    expect(findingOf('POST /signup').match(/\S+ visits \{.*/g)).toEqual([
      '~1 visits {session: "***"}',
    ]);
  });

  test('doubts its lines only under a coverage tool, and masks a time with its zone', async () => {
    const { stdout } = await race(folder, await newDatabase(), fixture('instrumented'));
    expect.soft(stdout).toContain('so the lines in a finding may be wrong');
    expect.soft(stdout).toContain('+1 users {created: "*"}');
    expect(report).not.toContain('may be wrong');
  });
});
