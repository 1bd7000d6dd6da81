/**
 * Assigns blame for a step that the specification allows and the code cannot take. See
 * decide-blame.ts.
 */
import type { Session } from '../mapping/session.ts';
import type { Model } from '../model/model.ts';
import type { Edge } from '../refine/edges.ts';
import { describeConsequence, findInSeparateRun } from './consequence.ts';
import { type Blame, type Means, undecided } from './decide-blame.ts';
import { ifDefined, searchViolation, statesMax } from './search-violation.ts';
import { findSpecProblem } from './spec-self-check.ts';

/**
 * Either the specification allows too much, or the code omits something. `uncovered` counts the
 * edges of its action, if they are known.
 */
export function blameUncovered(
  session: Session,
  model: Model,
  { source, target, action, uncovered }: Edge & { readonly uncovered?: number | undefined },
  { check, investigation }: Means,
): Blame {
  const { spec } = session;
  const property = ifDefined(() => spec.violatedStep(source, target));
  if (property !== undefined) {
    const reason = `the step violates the specification's own property ${property}, so the specification allows too much`;
    return { party: 'specification', reason };
  }
  const broken = ifDefined(() => spec.violatedInvariant(target));
  const within =
    broken === undefined
      ? searchViolation(spec, target, statesMax, investigation.begin('nearbySteps'))
      : undefined;
  const violated = broken ?? within?.broken;
  if (violated !== undefined) {
    return {
      party: 'specification',
      reason: `the step leads to a violation of the specification's own ${violated}${
        within === undefined ? '' : ` at depth ${within.depth}`
      }, so the specification allows too much`,
    };
  }
  const consequence = findInSeparateRun(session, model, investigation.begin('consequence'));
  if (consequence !== undefined) {
    return { party: 'implementation', reason: describeConsequence(consequence), consequence };
  }
  const fault = findSpecProblem(model.configs, check, investigation.begin('last'));
  if (fault?.broken === true) return { party: 'specification', reason: fault.reason };
  const waiver = `add \`waived: { ${action}: { edges: ${uncovered ?? '...'}, why: '...' } }\` to the scope of ${model.refine.config}`;
  const [reason, advice] =
    model.requiredSteps === 'fair'
      ? [
          'fairness requires the step, so check the code',
          `If only the bounds of the scope prevent it, ${waiver}`,
        ]
      : [
          'no property forbids or requires the step. If the code should take it, check the code and the workload',
          `If it is only allowed, ${waiver}, or \`requiredSteps: 'fair'\` to the model`,
        ];
  return { ...undecided(reason, fault), advice };
}
