/**
 * Validates the variation of a stored event list. `settings.scope` trusts its argument, so a
 * setting that the model cannot draw must not reach it. An arbitrary cannot list its values, so the
 * setting is compared with a large sample.
 */
import fc from 'fast-check';
import { MappingError } from '../mapping/dictionary.ts';
import type { Model } from '../model/model.ts';
import type { Variation } from '../model/settings.ts';
import { changedOptions } from './other-options.ts';
import { inVariation } from './variation.ts';

const samples = 2_000;
/** The sample is taken to contain every value of a field if each one occurs at least this often. */
const occurrencesMin = 10;

/** Describes why the model cannot run in this variation; undefined if it can. */
export function variationProblem(
  model: Model,
  { setting, restartSetting, down }: Variation,
): string | undefined {
  const { settings } = model.replay;
  if (setting !== undefined || restartSetting !== undefined) {
    if (settings === undefined) return `it has a setting, but ${model.name} has no replay.settings`;
    const drawn = fc.sample(fc.noBias(settings.draw(fc)), { seed: 1, numRuns: samples });
    const problem =
      mismatch(setting, drawn, 'setting') ??
      mismatch(restartSetting ?? setting, drawn, 'restartSetting');
    if (problem !== undefined) return problem;
  }
  try {
    const {
      survives = [],
      protocol,
      options,
    } = inVariation(model, { setting, restartSetting }).replay;
    if (options.restarted !== undefined && changedOptions(protocol, options.restarted).length === 0)
      return 'restartSetting must change some changeable options, and no others';
    if (down === undefined || survives.some((set) => down.every((node) => set.includes(node))))
      return undefined;
    return `it keeps ${down.join(', ')} down, which replay.survives does not allow`;
  } catch (error) {
    if (error instanceof MappingError) return error.message;
    throw error;
  }
}

/** Why `value` cannot be one of the values that the model has `drawn` for this path, if so. */
function mismatch(value: unknown, drawn: readonly unknown[], path: string): string | undefined {
  const ofSameType = drawn.filter((sample) => typeOf(sample) === typeOf(value));
  if (ofSameType.length === 0) {
    if (value === undefined) return `${path} is missing`;
    if (drawn.every((sample) => sample === undefined)) return `${path} is unknown to the model`;
    return `${path} must be of type ${[...new Set(drawn.map(typeOf))].join(' or ')}`;
  }
  if (typeof value !== 'object' || value === null) return outOfRange(value, ofSameType, path);
  const parts = Array.isArray(value)
    ? value.map((item, index) => mismatch(item, ofSameType.flat(), `${path}[${index}]`))
    : fieldMismatches(value as Fields, ofSameType as readonly Fields[], path);
  return parts.find((problem) => problem !== undefined);
}

type Fields = Readonly<Record<string, unknown>>;

function fieldMismatches(value: Fields, drawn: readonly Fields[], path: string) {
  const names = drawn.flatMap((sample) => Object.keys(sample));
  // A dictionary with drawn keys has no fixed fields.
  if (!isExhaustive(names)) return [];
  return [...new Set([...names, ...Object.keys(value)])].map((name) =>
    mismatch(
      value[name],
      drawn.map((sample) => sample[name]),
      `${path}.${name}`,
    ),
  );
}

function outOfRange(value: unknown, drawn: readonly unknown[], path: string): string | undefined {
  if (drawn.includes(value) || !isExhaustive(drawn)) return undefined;
  const known = [...new Set(drawn)].map((sample) => JSON.stringify(sample)).sort();
  return `${path} is ${JSON.stringify(value)}, but the model draws only ${known.join(', ')}`;
}

/** Whether the sample has every possible value. A rare value suggests that others were missed. */
function isExhaustive(values: readonly unknown[]): boolean {
  const counts = new Map<unknown, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts.values()].every((count) => count >= occurrencesMin);
}

function typeOf(value: unknown): string {
  return value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
}
