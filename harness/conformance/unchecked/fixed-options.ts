/**
 * Finds options that never vary. A protocol does not declare its options, so this compares what its
 * nodes keep in their states. An option that only a closure holds cannot be seen.
 */
import fc from 'fast-check';
import type { Protocol } from '../../../impl/protocol.ts';
import { createWorld } from '../../simulation/start.ts';
import type { World } from '../../simulation/world.ts';
import type { Model } from '../model/model.ts';
import { inVariation } from '../run/variation.ts';
import { defaultRuns, planOf } from '../soak/plan.ts';
import type { Role } from './sample.ts';
import { fieldsOf, roleOf } from './state-fields.ts';

const settingsDrawn = 40;

/**
 * The initial worlds of replay, of drawn settings, of each refine scope and of each run of the
 * soak.
 */
export function initialWorlds(model: Model, seed: number): readonly World[] {
  const { replay, refine, refineAlso = [], soak } = model;
  const settings =
    replay.settings &&
    fc.sample(replay.settings.draw(fc), { seed, numRuns: settingsDrawn, unbiased: true });
  const drawn = (settings ?? []).map((setting) => inVariation(model, { setting }).replay);
  const protocols: Protocol[] = [replay, ...drawn, refine, ...refineAlso].map(
    ({ protocol }) => protocol,
  );
  for (let run = 0; soak !== undefined && run < defaultRuns(soak); run++)
    protocols.push(planOf({ ...model, soak }, { seed, run, scale: 1 }).protocol);
  return [...new Set(protocols)].map((protocol) => createWorld(protocol, {}));
}

/**
 * The numbers and booleans of a role that no sampled step changes, and that are the same in all
 * these worlds.
 */
export function fixedFields(
  key: string,
  { changes }: Role,
  worlds: readonly World[],
): Record<string, number | boolean> {
  const values = new Map<string, Set<unknown>>();
  for (const { nodes, protocol } of worlds) {
    const states = [...nodes.values()]
      .map(({ state }) => state)
      .filter((state) => roleOf(state) === key);
    for (const { path, value } of states.flatMap((state) => fieldsOf(state, protocol.nodes)))
      values.set(path, (values.get(path) ?? new Set()).add(value));
  }
  const fixed = [...values].flatMap(([path, [value, ...others]]) => {
    const isOption = typeof value === 'number' || typeof value === 'boolean';
    // JSON has no infinity.
    const isPlain = isOption && (typeof value === 'boolean' || Number.isFinite(value));
    return isPlain && others.length === 0 && !changes.has(path) ? [[path, value] as const] : [];
  });
  return Object.fromEntries(fixed);
}
