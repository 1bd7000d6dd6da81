/**
 * The random histories of replay, in one series for each kind. A short search has time for only a
 * few histories, and would never reach the later kinds in replay's order.
 */
import type { Spec } from '../../tla/spec.ts';
import type { Model } from '../model/model.ts';
import type { Variation } from '../model/settings.ts';
import { histories } from '../replay/histories.ts';
import { type Staged, variedHistories } from '../replay/varied-histories.ts';
import type { Stage } from '../run/stage.ts';

/**
 * In the fixed scope; there, but always on a clock; in a drawn setting; with nodes that stay down.
 */
export type HistoryKind = 'histories' | 'timed' | 'drawn' | 'down';

/** The histories that share their coverage and caches. */
const batchSize = 32;

/** A batch of `down` may be empty, because each setting has its own `survives`. */
export function* batchOf(
  kind: HistoryKind,
  model: Model,
  from: { readonly spec: Spec; readonly stage: Stage; readonly seed: number },
): Generator<Staged> {
  const { spec, stage, seed } = from;
  const { session } = stage;
  if (kind === 'drawn' || kind === 'down') {
    const accepts = ({ down, restartSetting }: Variation): boolean =>
      restartSetting === undefined && (down !== undefined) === (kind === 'down');
    const options = { seed, count: batchSize, judged: true, accepts };
    return yield* variedHistories(model, { spec, fixed: session }, options);
  }
  const scope = { ...session.scope, clock: { ...session.scope.clock, share: 1 } };
  const options = { seed, histories: batchSize, judged: true };
  for (const run of histories(model, kind === 'timed' ? { ...session, scope } : session, options))
    yield { ...stage, run };
}
