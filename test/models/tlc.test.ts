import { basename } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { Model } from '../../harness/conformance/model/model.ts';
import { hasSpecification } from '../../harness/conformance/model/no-specification.ts';
import { withExpectation } from '../../harness/conformance/result/expectation.ts';
import type { CheckResult } from '../../harness/conformance/result/result.ts';
import { checkTarget } from '../../scripts/check/check-target.ts';
import { modelTargets, type Target } from '../../scripts/engine/target.ts';
import { protocolOf, specFolder } from '../../scripts/repository.ts';
import { disagreements } from '../../scripts/tlc/compare.ts';
import { runTlc } from '../../scripts/tlc/run.ts';
import { isWhole } from '../effort.ts';
import { availableTlc } from './available-tlc.ts';
import { models, textbooks } from './models.ts';
import { TlcRecords } from './tlc-records.ts';

const found = await availableTlc();
const { TLC } = process.env;

const isLarge = ({ config }: Pick<Target, 'config'>): boolean => config.endsWith('Large.cfg');

/** The configurations with an expected result, and those of the scopes of refinement. */
function targetsOf(model: Model): readonly Target[] {
  const folder = specFolder(model.name) ?? '';
  const versions = [model, ...textbooks.filter(({ name }) => protocolOf(name) === model.name)];
  const all = versions.flatMap((version) => [
    ...modelTargets(version, folder),
    ...[version.refine, ...(version.refineAlso ?? [])]
      .filter(hasSpecification)
      .flatMap(({ config }) => modelTargets(version, folder, { config })),
  ]);
  return [...new Map(all.map((target) => [target.config, target])).values()];
}

const cases = models.flatMap((model) => {
  const records = new TlcRecords(model.name);
  return targetsOf(model).map((target, index) => {
    // To find an answer means to hash its texts.
    const recorded = isWhole ? records.find(target.spec, target.config) : undefined;
    // TLC confirms the first record of each protocol.
    const isRepeated = TLC === 'all' || (index === 0 && !isLarge(target));
    const isAsked = found !== undefined && (recorded === undefined || isRepeated);
    return {
      ...target,
      records,
      recorded,
      isAsked,
      name: `${model.name}/${basename(target.config)}`,
    };
  });
});

async function ask({ spec, config }: Target): Promise<CheckResult> {
  if (found === undefined) throw new Error('there is no TLC to ask');
  return runTlc({ ...found, spec, config, small: !isLarge({ config }) });
}

describe.skipIf(!isWhole)('TLC and the engine agree', () => {
  test.concurrent.for(cases)('$name', async (target, { skip }) => {
    const { spec, config, expected, records, recorded, isAsked } = target;
    const job = { target: { spec, config }, options: {} };
    const { result: ours } = await checkTarget(job, { defersLiveness: true });
    expect(withExpectation(ours, expected).differences ?? []).toEqual([]);
    const theirs = isAsked ? await ask(target) : recorded;
    if (theirs === undefined) return skip('TLC was never asked, and is not here');
    if (recorded !== undefined) expect(disagreements(theirs, recorded)).toEqual([]);
    expect(withExpectation(theirs, expected).differences ?? []).toEqual([]);
    expect(disagreements(theirs, ours)).toEqual([]);
    if (isAsked && TLC === 'record') records.write(spec, config, theirs);
  });

  afterAll(() => {
    const asked = cases.filter(({ isAsked }) => isAsked).length;
    console.log(
      `TLC was asked about ${asked} of ${cases.length} configurations; the other answers are on record`,
    );
  });
});

test('there is a protocol to compare', () => {
  expect(cases.length).toBeGreaterThan(0);
});
