/** Checks the client history of a finished run against the sequential object and the condition. */
import { explainViolation } from '../../consistency/linearizability/explain.ts';
import { checkLinearizable } from '../../consistency/linearizability/linearizability.ts';
import type { World } from '../../simulation/world.ts';
import { conditionVerdict, triedObject } from '../model/check-results.ts';
import { toHistory } from '../run/operations.ts';
import { isWaiver, type Plan, resolved } from './plan.ts';
import { SoakError } from './soak-error.ts';

/** `skipped`: the soak leaves the property out. `unknown`: the checker could not decide. */
export interface HistoryVerdict {
  readonly name: string;
  readonly verdict: 'ok' | 'violation' | 'unknown' | 'skipped';
  /** The reason, or the explanation of a violation. It is computed only for reports. */
  readonly text?: () => string;
}

const stepsPerOperation = 500;

export function checkHistory(plan: Plan, world: World): readonly HistoryVerdict[] {
  return [checkObject(plan, world), checkCondition(plan, world)].filter((one) => one !== undefined);
}

export function checkObject({ model, setting }: Plan, world: World): HistoryVerdict | undefined {
  const name = 'linearizability';
  const object = resolved(model.soak.object, setting) ?? model.object;
  if (object === undefined) return undefined;
  if (isWaiver(object)) return { name, verdict: 'skipped', text: () => object.waived };
  const history = toHistory(world.history);
  const stepsMax = stepsPerOperation * Math.max(500, history.length);
  const result = checkLinearizable(history, triedObject(object, history), { stepsMax });
  if (result.verdict === 'ok') return { name, verdict: 'ok' };
  if (result.verdict === 'unknown') return { name, verdict: 'unknown', text: () => result.reason };
  return { name, verdict: 'violation', text: () => explainViolation(history, object, result) };
}

function checkCondition({ model, setting }: Plan, world: World): HistoryVerdict | undefined {
  const given = resolved(model.soak.condition, setting);
  if (given === undefined || isWaiver(given)) {
    if (model.condition === undefined) return undefined;
    const text = () => given?.waived ?? 'the soak does not state `condition`';
    return { name: model.condition.name, verdict: 'skipped', text };
  }
  const condition = given === true ? model.condition : given;
  if (condition === undefined)
    throw new SoakError('soak.condition is true, but the model has none');
  const { name } = condition;
  const needsSteps = new SoakError(
    `soak.condition: "${name}" reads steps, which a soak does not keep`,
  );
  if (condition.needsSteps === true) throw needsSteps;
  const result = conditionVerdict(condition, {
    world,
    get steps(): never {
      throw needsSteps;
    },
  });
  if (result.verdict === 'ok') return { name, verdict: 'ok' };
  const text = result.verdict === 'unknown' ? result.reason : `${result.broken}: ${result.words}`;
  return { name, verdict: result.verdict, text: () => text };
}
