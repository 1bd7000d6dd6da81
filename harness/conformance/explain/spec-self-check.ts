/**
 * Checks whether the specification still satisfies its own properties, by model-checking its small
 * configurations again. A bug in the code cannot affect them, so an unexpected result is the
 * specification's fault.
 */

import type { ModelConfig } from '../model/model.ts';
import { differencesFrom } from '../result/expectation.ts';
import type { CheckResult } from '../result/result.ts';
import { type IsOver, until } from '../shrink/investigation.ts';

/**
 * Checks one configuration of the model, up to `statesMax` states. Returns undefined if the file is
 * missing.
 */
export type CheckConfig = (config: string, statesMax: number) => CheckResult | undefined;

/**
 * `broken`: the specification violates a property, or cannot reach a required state. Otherwise only
 * its counts changed.
 */
export interface SpecProblem {
  readonly broken: boolean;
  readonly reason: string;
}

/**
 * The budget of all checks together, in generated states. Loading a configuration is charged as a
 * fixed number of them.
 */
const generatedMax = 120_000;
const generatedByLoading = 10_000;
/** The limit on distinct states of one check. A broken specification may be infinite. */
const statesMax = 20_000;

/**
 * Returns the first violated property, or else the first count that differs from the recorded one.
 */
export function findSpecProblem(
  configs: readonly ModelConfig[],
  check: CheckConfig | undefined,
  isOver: IsOver = () => false,
): SpecProblem | undefined {
  if (check === undefined) return undefined;
  let left = generatedMax;
  let changed: SpecProblem | undefined;
  for (const config of until(isOver, smallestFirst(configs))) {
    if (left < sizeOf(config)) continue;
    const result = check(config.file, statesMax);
    if (result === undefined) continue;
    left -= generatedByLoading + result.generated;
    const fault = faultIn(config, result);
    if (fault?.broken === true) return fault;
    changed ??= fault;
  }
  return changed;
}

/**
 * Skips `...Broken...` configurations, which contain a deliberate bug. A `...Debug...` one asserts
 * that a state is reachable.
 */
function smallestFirst(configs: readonly ModelConfig[]): readonly ModelConfig[] {
  const holding = configs.filter(
    ({ file, expect }) => !('violation' in expect || /Large/.test(file)),
  );
  const showing = configs.filter(({ file, expect }) => 'violation' in expect && /Debug/.test(file));
  return [...holding.sort((a, b) => sizeOf(a) - sizeOf(b)), ...showing];
}

function sizeOf({ expect }: ModelConfig): number {
  return 'violation' in expect ? 1 : expect.generated;
}

function faultIn({ file, expect }: ModelConfig, result: CheckResult): SpecProblem | undefined {
  const { verdict, violated, depth } = result;
  if ('violation' in expect) {
    // A search that stopped early has still seen every state up to its depth.
    const isPossible =
      verdict === 'violation' || (verdict !== 'ok' && depth <= (expect.states ?? depth));
    if (isPossible) return undefined;
    const reason = `the specification no longer reaches the state that ${file} expects: ${expect.violation} is not violated`;
    return { broken: true, reason };
  }
  if (verdict === 'violation') {
    return {
      broken: true,
      reason: `the specification alone ${wrongWith(violated)} in ${file}`,
    };
  }
  const [difference] =
    verdict === 'ok' && expect.distinct !== undefined ? differencesFrom(expect, result) : [];
  if (difference === undefined) return undefined;
  const reason = `the specification has changed since its counts were recorded (${file}: ${difference})`;
  return { broken: false, reason };
}

function wrongWith(violated: string | undefined): string {
  if (violated === undefined) return 'has an evaluation error';
  return violated === 'Deadlock' ? 'deadlocks' : `violates ${violated}`;
}
