/** The random histories of replay, for the searches that build on them. */
import fc from 'fast-check';
import type { Session } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import { defaultSeed } from '../run/rounds.ts';
import { checksOf, type Run, unchecked } from '../run/run.ts';
import { Coverage } from './coverage.ts';
import { plans } from './plan.ts';
import { play } from './play.ts';
import { type Staged, variedCount, variedHistories } from './varied-histories.ts';

/**
 * Yields the histories of `replay` in the fixed scope, for callers that record what the code
 * executes. They are checked only with `judged`.
 */
export function* histories(
  model: Model,
  session: Session,
  options: {
    readonly seed?: number | undefined;
    readonly histories: number;
    readonly judged?: boolean;
  },
): Generator<Run> {
  const { seed = defaultSeed, judged = false } = options;
  const checks = judged ? checksOf(model) : unchecked(checksOf(model));
  const coverage = new Coverage();
  const all = plans(session.scope, model.replay.eventsMax);
  for (const plan of fc.sample(all, { seed, numRuns: options.histories }))
    yield play(session, checks, { plan, coverage }, true);
}

/**
 * Yields the histories of `replay` that the mapping describes, each with its stage: all but those
 * with two settings.
 */
export function* allHistories(
  model: Model,
  session: Session,
  options: Parameters<typeof histories>[2],
): Generator<Staged> {
  const { seed = defaultSeed, judged = false } = options;
  const checks = judged ? checksOf(model) : unchecked(checksOf(model));
  for (const run of histories(model, session, options)) yield { session, checks, run };
  const count = variedCount(model, options.histories);
  const stages = { spec: session.spec, fixed: session };
  for (const staged of variedHistories(model, stages, { seed, count, judged })) {
    if (staged.checks.model.replay.variation?.restartSetting !== undefined) return;
    yield staged;
  }
}
