/** An option that selects a variant by its name refuses any other name, in every protocol. */
import { expect, test } from 'vitest';
import { planOf, type SoakedModel } from '../../harness/conformance/soak/plan.ts';
import { isRecord, optionsOf } from '../../harness/conformance/soak/stress/options.ts';
import { builderOf } from '../../harness/conformance/soak/stress/stress-plan.ts';
import { models } from './models.ts';

/** The options that take any text, besides the names of nodes. */
const freeTexts = /^(secret|seed|files\..*)$|^progressive-rollout first$/;

interface Misspelling {
  readonly path: readonly string[];
  readonly text: string;
  readonly value: unknown;
}

/** The value with one of its texts misspelt, for each text. */
function misspellings(value: unknown): readonly Misspelling[] {
  if (typeof value === 'string') return [{ path: [], text: value, value: `${value}x` }];
  if (!isRecord(value)) return [];
  return Object.entries(value).flatMap(([field, inner]) =>
    misspellings(inner).map((one) => ({
      text: one.text,
      path: [field, ...one.path],
      value: { ...value, [field]: one.value },
    })),
  );
}

test.each(models.filter(({ soak }) => soak?.stress?.build))('$name', (model) => {
  const plan = planOf(model as SoakedModel, { seed: 1, run: 0, scale: 1 });
  for (const { path, text, value } of misspellings(optionsOf(plan.protocol))) {
    const option = path.join('.');
    const isFree = freeTexts.test(option) || freeTexts.test(`${model.name} ${option}`);
    if (isFree || plan.protocol.nodes.includes(text) || !isRecord(value)) continue;
    expect(() => builderOf(plan).build(value), option).toThrow(RangeError);
  }
});
