/**
 * Decides which stress conditions apply to a model, and turns the plan of an ordinary run into that
 * of a stress run.
 */
import { inheritSetup } from '../../model/setup.ts';
import {
  extendedRuns,
  type StressCondition,
  type StressRun,
  stressRuns,
} from '../../model/stress-scope.ts';
import { defaultRuns, type Plan, planOf, resolved, type SoakedModel } from '../plan.ts';
import { withOddNames } from './odd-names.ts';
import { type Builder, defaultOptions, isRecord, type Options } from './options.ts';

const needsBuild: readonly StressCondition[] = [
  'odd names',
  'default options',
  'other options',
  'extreme options',
];

/** Why the soak leaves the condition out; undefined if it does not. */
export function whyLeftOut({ soak }: SoakedModel, condition: StressCondition): string | undefined {
  const { stress } = soak;
  if (stress === undefined) return 'the soak does not state `stress`';
  if (stress.extended !== true && extendedRuns.some((run) => run === condition))
    return '`stress` does not state `extended`';
  const lacksBuild = stress.build === undefined && needsBuild.includes(condition);
  return stress.waived?.[condition] ?? (lacksBuild ? '`stress` has no `build`' : undefined);
}

function stressRunsOf(model: SoakedModel): readonly StressRun[] {
  const applies: Partial<Record<StressRun, boolean>> = {
    'clock error': model.replay.protocol.readsClock === true,
    'skewed load': model.soak.load !== undefined,
    'unequal distances': model.soak.load !== undefined,
    'repeated input': model.soak.operator !== undefined,
    'late input': model.soak.operator !== undefined,
  };
  return stressRuns.filter((run) => applies[run] !== false && !whyLeftOut(model, run));
}

export function builderOf({ model, setting, protocol }: Plan): Builder {
  const { build = () => protocol, keptOptions = {} } = model.soak.stress ?? {};
  return {
    build: (options) => inheritSetup(build(options, setting), protocol),
    isKept: (option) => option.split('.').some((name) => Object.hasOwn(keptOptions, name)),
  };
}

/** A round has the ordinary runs, and then the stress runs. */
export function runsPerRound(model: SoakedModel): number {
  return defaultRuns(model.soak) + stressRunsOf(model).length;
}

export function planInRounds(model: SoakedModel, which: Parameters<typeof planOf>[1]): Plan {
  const round = runsPerRound(model);
  const conditions = stressRunsOf(model);
  const stress = conditions[(which.run % round) - defaultRuns(model.soak)];
  if (stress !== undefined) return stressPlan(planOf(model, which), stress);
  const earlierStressRuns = Math.floor(which.run / round) * conditions.length;
  return { ...planOf(model, { ...which, run: which.run - earlierStressRuns }), run: which.run };
}

function stressPlan(ordinary: Plan, stress: StressRun): Plan {
  const plan = { ...ordinary, stress, lasting: undefined };
  if (stress === 'late input') return plan;
  if (stress === 'odd names')
    return { ...withoutChecks(plan), protocol: withOddNames(plan.protocol, builderOf(plan)) };
  if (stress === 'default options')
    return planWith(plan, defaultOptions(plan.protocol, builderOf(plan)));
  return { ...plan, transient: [] };
}

/**
 * These checks describe the nodes with the names and options of the setting. What the clients
 * observe is still checked.
 */
export function withoutChecks(plan: Plan): Plan {
  const none = { invariants: [], stepProperties: [], timed: [], checks: [] };
  const settleTicks = resolved(plan.model.soak.settleTicks, plan.setting) ?? plan.ticks;
  return { ...plan, model: { ...plan.model, soak: { ...plan.model.soak, ...none, settleTicks } } };
}

/**
 * The plan for a cluster with other options. A field of the setting follows the option of its name.
 */
export function planWith(plan: Plan, options: Options): Plan {
  const follow = ([name, value]: [string, unknown]) =>
    [name, typeof options[name] === typeof value ? options[name] : value] as const;
  const setting = isRecord(plan.setting)
    ? Object.fromEntries(Object.entries(plan.setting).map(follow))
    : plan.setting;
  const protocol = builderOf({ ...plan, setting }).build(options);
  return { ...withoutChecks(plan), setting, protocol, transient: [] };
}
