/** Every recorded output of TLC, through the whole comparison with the engine. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isAsExpected, withExpectation } from '../../../harness/conformance/api.ts';
import { inputOfFiles } from '../../../scripts/engine/engine.ts';
import { withViolated } from '../../../scripts/tlc/compare.ts';
import { compareWithEngine } from '../../../scripts/tlc/engine-comparison.ts';
import { refuseFailedStart } from '../../../scripts/tlc/java.ts';
import { outcomeOf, type TlcResult } from '../../../scripts/tlc/outcome.ts';
import { recordedOutcome, recordings, specs } from './recordings.ts';

/** `name`: a recording, or a configuration of Lamp. */
function pathsOf(name: string): readonly [string, string] {
  const [module, config] = recordings[name] ?? ['Lamp', name];
  return [join(specs, `${module}.tla`), join(specs, `${config}.cfg`)];
}

function compared(tlc: TlcResult, name: string, workers = 1): ReturnType<typeof compareWithEngine> {
  const setting = { typed: { workers }, modules: { libraries: [] } };
  return compareWithEngine(tlc, inputOfFiles(...pathsOf(name)), setting, { compare: true });
}

// The command refuses a missing file before it starts TLC.
test.each(Object.keys(recordings).filter((name) => pathsOf(name).every(existsSync)))(
  'the engine agrees with the recording %s',
  async (name) => {
    const { engine, differences } = await compared(recordedOutcome(name), name);
    // For a missing module, the report only says how to give it to TLC.
    expect([differences, engine !== undefined]).toEqual([[], name !== 'unknown']);
  },
);

test.each([
  ['head-evaluation', 'Head to the empty sequence'],
  ['evaluation', 'Head to the empty sequence'],
  ['temporal-evaluation', 'out of domain'],
])('the error of %s has its cause', (name, cause) => {
  expect(recordedOutcome(name).error).toContain(cause);
});

test.each([
  ['head-evaluation', 'ok'],
  ['head-evaluation', 'invariant-evaluation'],
  ['start-evaluation', 'initial'],
])('the error of %s differs from the result for %s', async (recording, name) => {
  expect((await compared(recordedOutcome(recording), name)).differences).not.toEqual([]);
});

test.each([
  ['head-evaluation', 'LampTwin', 'invariant with the error: TLC HeadInv, engine TwinInv'],
  [
    'evaluation',
    'LampOutside',
    'error: TLC Head of an empty sequence, engine an argument outside the domain',
  ],
  ['evaluation', 'LampNextTwin', 'place of the error: TLC Lamp.tla:25:33, engine Lamp.tla:48:23'],
  ['evaluation', 'LampNextLater', 'states generated before the error: TLC 1, engine 2'],
])('the error of %s differs from that of %s at the same depth', async (recording, name, line) => {
  const tlc = recordedOutcome(recording);
  expect((await compared(tlc, name)).differences).toEqual([line]);
  // Which error several workers find first depends on timing.
  expect((await compared(tlc, name, 2)).differences).toEqual([]);
});

// TLC names the invariant in `Prop == []Inv`, and the engine names the property.
test.each([
  ['safety', 'LampAlwaysFew'],
  ['head-evaluation', 'LampAlwaysHead'],
])('the invariant of %s agrees with the property of %s', async (recording, name) => {
  expect((await compared(recordedOutcome(recording), name)).differences).toEqual([]);
});

test('a TLC without a verdict is no disagreement', async () => {
  const ended = (exitCode: number): TlcResult =>
    outcomeOf({ config: '', module: '', messages: [], lines: ['Bye'], exitCode, seconds: 0 });
  for (const tlc of [ended(0), ended(1), ended(255), recordedOutcome('broken')])
    expect(await compared(tlc, 'ok')).toEqual({
      differences: [],
      caveats: [{ remark: expect.stringContaining('TLC gave no verdict') }],
    });
});

test('an exception before TLC starts is a failure of Java', () => {
  const output = 'Exception in thread "main" java.lang.ExceptionInInitializerError';
  expect(() => refuseFailedStart(output, 'a.jar')).toThrow('Java could not start');
});

test.each([
  ['PROPERTY A', 'A', true],
  ['PROPERTY A', 'Inv', false],
  ['PROPERTY A B', 'B', true],
  ['PROPERTY A B', 'Inv', false],
])('with %s, a temporal violation without a name may be %s: %s', (config, violation, may) => {
  const named = withViolated(recordedOutcome('liveness'), undefined, config);
  expect(isAsExpected(withExpectation(named, { violation }))).toBe(may);
});
