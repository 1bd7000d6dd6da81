/**
 * Explains a refused step by the mistake that the code has probably made. The check itself has only
 * a rough description, which must be cheap because shrinking computes it for every candidate. This
 * runs once for a report, after the verdict and the shrinking, and changes neither.
 */
import type { Applied } from '../../simulation/apply.ts';
import type { IgnoredCondition } from '../../tla/explore/ignored-condition.ts';
import { type Candidates, mistakenSteps } from '../../tla/mistaken-steps.ts';
import { openRelation } from '../../tla/open-relation.ts';
import type { Spec, State } from '../../tla/spec.ts';
import { imagesOf, isFunction, ModelValue, Tag, type Value } from '../../tla/values/value.ts';
import { activate } from '../../tla/variants.ts';
import { cut, oneLine } from '../lib/text.ts';
import type { Comparison } from '../mapping/comparison.ts';
import { describeThrow, isInterrupted } from '../mapping/dictionary.ts';
import { differences, withoutCommon } from '../mapping/difference.ts';
import { haveSameDomain } from '../mapping/distance.ts';
import { type Explained, type Forbidden, namesAt } from '../mapping/explained.ts';
import {
  disagreementLine,
  type Finding,
  forbiddenStep,
  refusalText,
  type StepFinding,
} from '../mapping/finding.ts';
import { isInteger, partsOf } from '../mapping/following/step-goal.ts';
import { actionOf, isSameState } from '../mapping/inferred-goal.ts';
import { isOrdinary } from '../mapping/inferred-steps.ts';
import type { Session } from '../mapping/session.ts';
import type { Variation } from '../model/settings.ts';
import type { Run } from '../run/run.ts';
import {
  type Evidence,
  hasMistake,
  type IntendedStep,
  intendedActions,
  isAmong,
  oneMistakeCostMax,
  type Sequence,
  writesOf,
} from './intended-actions.ts';
import { lostState } from './lost-state.ts';
import { type CallsIn, type RunningActions, runningActions } from './running-actions.ts';
import { ifDefined } from './search-violation.ts';
import {
  networkVariables,
  valueIfAny,
  wholeStateComparison,
  withoutResembling,
} from './whole-state-comparison.ts';

type Failing = Run & { readonly found: Finding; readonly remark?: string | undefined };

/**
 * The same run, with the best explanation of its refused step, if it has one. An error must not
 * hide the failure, so the run then keeps its rough description, and `remark` shows the error.
 */
export function withExplainedRefusal<R extends Failing>(
  session: Session,
  run: R,
  callsIn: CallsIn = () => [],
): R {
  activate(session.spec);
  const { variation } = session.scope as { readonly variation?: Variation };
  const runningIn: RunningIn = (step, actions) =>
    runningActions(callsIn(step, variation), actions, session.mapping.module);
  try {
    return explained(session, run, runningIn);
  } catch (error) {
    const remark = describeThrow('The explanation of the step', error);
    return { ...run, remark: [run.remark ?? [], remark].flat().join('\n') };
  }
}

/** Those of these actions whose functions have run in the step. */
type RunningIn = (step: Applied, actions: readonly string[]) => RunningActions;

function explained<R extends Failing>(session: Session, given: R, runningIn: RunningIn): R {
  const labelled = given.explained.map((each, at) =>
    withLabels(session, namedAfterFunctions(each, given.steps[at] as Applied, runningIn)),
  );
  const run = { ...given, explained: labelled };
  const { found } = run;
  const step = run.steps.at(-1);
  if (found.kind !== 'step' || found.nearest?.isUnknowable || step === undefined) return run;
  const better =
    lostState(session, run, found) ??
    (found.forbidden.isInferred
      ? byIntendedActions(session, step, found, runningIn)
      : byNamedAction(session, step, found));
  if (better === undefined) return run;
  return {
    ...run,
    found: { ...better, class: found.class, ...(found.further && { further: found.further }) },
    explained: run.explained.with(-1, better.forbidden),
  };
}

/** If several actions make the same change, the step is named after the one whose function ran. */
function namedAfterFunctions(answer: Explained, step: Applied, runningIn: RunningIn): Explained {
  if (answer.kind !== 'actions') return answer;
  const actions = answer.actions.map((action, at) => {
    const equivalents = answer.equivalents?.[at] ?? [];
    if (equivalents.length < 2) return action;
    const { seen } = runningIn(step, namesAt(answer, at));
    return equivalents.find(({ name }) => name === seen[0]) ?? action;
  });
  return { ...answer, actions };
}

/** Renames an inferred action such as `Next` after the disjunct that it has taken. */
function withLabels({ spec, infers }: Session, answer: Explained): Explained {
  if (infers || answer.kind !== 'actions' || answer.equivalents === undefined) return answer;
  const relation = openRelation(spec);
  if (relation.steps.every((name) => spec.steps.includes(name))) return answer;
  const actions = answer.actions.map((action, at) => {
    const [from, to] = answer.path.slice(at) as [State, State];
    const steps = ifDefined(() => relation.stepper()(from, [])) ?? [];
    const same = steps.filter(({ state }) => isSameState(state, to));
    const isKept = same.some((step) => step.action === action.name);
    return same[0] === undefined || isKept ? action : actionOf(same[0]);
  });
  return { ...answer, actions };
}

/**
 * The mapping names the action, and its false conjunct is a wrong result. The cause may still be a
 * condition inside the action, or a guard that is false for the arguments of the code.
 */
function byNamedAction(
  session: Session,
  step: Applied,
  found: StepFinding,
): StepFinding | undefined {
  const { forbidden } = found;
  const { actions, failing, from, after, to = after } = forbidden;
  const named = actions[failing];
  if (named === undefined || (!isUpdate(found) && named.open === undefined)) return undefined;
  const stepsFrom = mistakenSteps(session.spec, {
    ...candidatesOf(step, wholeStateComparison(session, step, forbidden), to),
    isWanted: (names) => names.includes(named.name),
  });
  const hasArguments = ({ action, args }: IntendedStep): boolean =>
    action !== named.name ||
    (named.open ?? named.args).every((value, at) => value === undefined || value === args[at]);
  const meant = stepsFrom(from).find(
    (each) => each.mistake !== undefined && isSameState(each.state, to) && hasArguments(each),
  );
  const ignored = meant?.ignored();
  if (meant === undefined || ignored === undefined) return undefined;
  const action = meant.action === named.name ? actionOf(meant) : named;
  return byIgnoredCondition({ ...forbidden, actions: actions.with(failing, action) }, ignored);
}

function byIntendedActions(
  session: Session,
  step: Applied,
  found: StepFinding,
  runningIn: RunningIn,
): StepFinding | undefined {
  const { spec, correspondence } = session;
  const comparisons =
    correspondence === undefined
      ? [wholeStateComparison(session, step, found.forbidden)]
      : (found.followed?.comparisons ?? []);
  const [comparison] = comparisons;
  // A crash or a restart alone has run no handler, so its own action is at fault.
  const hasHandler = isOrdinary(step) || isInterrupted(step.event);
  if (comparison === undefined || !hasHandler) return undefined;
  const { excluded = [], after } = found.forbidden;
  const unwanted = isOrdinary(step) ? (correspondence?.failures ?? excluded) : excluded;
  const relation = openRelation(spec);
  const actions = [...new Set([...relation.steps, ...relation.branches])];
  const mentioned = [step.node, ...partsOf(step.event)];
  const evidence: Evidence = {
    spec,
    stepsFrom: mistakenSteps(spec, {
      ...candidatesOf(step, comparison, after),
      isWanted: (names) => !names.some((name) => unwanted.includes(name)),
    }),
    running: runningIn(step, actions),
    mentioned: new Set(mentioned.map((each) => valueIfAny(comparison.toValue, each))),
  };
  let sequence = intendedActions(comparisons, evidence);
  let { forbidden } = found;
  const cost = sequence?.cost ?? Infinity;
  const hasSeveral =
    cost > oneMistakeCostMax || sequence?.steps.filter(hasMistake)[1] !== undefined;
  if (correspondence === undefined && hasSeveral) {
    const repeated = withoutResembling(session, forbidden);
    const other = intendedActions([wholeStateComparison(session, step, repeated)], evidence);
    if (other !== undefined && other.cost < Math.min(cost, oneMistakeCostMax))
      [sequence, forbidden] = [other, repeated];
  }
  const better = sequence && bySequence(session, forbidden, sequence, evidence);
  const remarks = [...(found.followed?.remarks ?? []), ...(better?.remarks ?? [])];
  return better && { ...better, remarks, advice: found.advice };
}

/** The plain values in the step's event, its effects and its changes, and the nodes. */
function candidatesOf(
  { event, effects, before }: Applied,
  { start, toValue }: Comparison,
  after: State,
): Omit<Candidates, 'isWanted'> {
  const written = after.flatMap((value, at) => newAtoms(value, start[at]));
  const ofCode = [...partsOf([event, effects])].filter(isInteger);
  const integers = [...new Set([...ofCode, ...written.filter(isInteger)])];
  const nodes = [...before.nodes.keys()].flatMap((node) => valueIfAny(toValue, node) ?? []);
  const names = written.filter((value) => typeof value === 'object' && !nodes.includes(value));
  const isModelValue = (value: Value): boolean => value instanceof ModelValue;
  const strings = names.filter((value) => !isModelValue(value));
  return { integers, others: [nodes, names.filter(isModelValue), strings] };
}

/** The numbers and names in the parts of a value that differ from the old one. */
function newAtoms(value: Value, old?: Value): readonly Value[] {
  if (value === old) return [];
  if (isFunction(value)) {
    const oldImages = old !== undefined && haveSameDomain(old, value) ? imagesOf(old) : [];
    return imagesOf(value).flatMap((image, at) => newAtoms(image, oldImages[at]));
  }
  if (typeof value !== 'object' || value.tag !== Tag.set) return [value];
  const oldItems = typeof old === 'object' && old.tag === Tag.set ? old.items : [];
  return value.items.flatMap((item) => (oldItems.includes(item) ? [] : newAtoms(item)));
}

function bySequence(
  session: Session,
  refused: Forbidden,
  sequence: Sequence,
  evidence: Evidence,
): StepFinding | undefined {
  const { comparison, steps } = sequence;
  const failing = faultyIndex(sequence, evidence);
  const faulty = steps[failing] as IntendedStep;
  const forbidden: Forbidden = {
    kind: 'forbidden',
    isInferred: true,
    excluded: refused.excluded ?? [],
    actions: steps.map(actionOf),
    failing,
    before: comparison.start,
    from: steps[failing - 1]?.state ?? comparison.start,
    after: session.infers ? comparison.withCodeValues(sequence.state) : refused.after,
  };
  if (faulty.mistake === undefined) return byWrongResult(session, forbidden, sequence);
  const ignored = faulty.ignored();
  return ignored && byIgnoredCondition({ ...forbidden, to: faulty.state }, ignored);
}

/**
 * The first action that has a mistake, or that writes or sends something wrong: a wrong value may
 * open a later guard. If the code only does more than the actions, the last function is blamed.
 */
function faultyIndex({ comparison, steps, state }: Sequence, { spec, running }: Evidence): number {
  const byCode = comparison.withCodeValues(state);
  const lastWriters = state.flatMap((value, at) =>
    value === byCode[at] ? [] : [steps.findLastIndex((step) => writesOf(spec, step).includes(at))],
  );
  const wrongMessages = (after: State): number =>
    comparison.messageDisagreements(after).filter(({ kind }) => kind !== 'unexplained').length;
  const sender =
    wrongMessages(state) > 0 ? steps.findIndex((step) => wrongMessages(step.state) > 0) : -1;
  const suspects = [steps.findIndex(hasMistake), sender, ...lastWriters].filter((at) => at >= 0);
  if (suspects.length > 0) return Math.min(...suspects);
  const stepping = steps.findLastIndex((step) => isAmong(step, running.stepping.flat()));
  return stepping < 0 ? steps.length - 1 : stepping;
}

/** A longer conjunct is cut in the summary. */
const conjunctMax = 120;

function byIgnoredCondition(
  forbidden: Forbidden,
  { falsehood, conjunct, branch }: IgnoredCondition,
): StepFinding {
  const name = forbidden.actions[forbidden.failing]?.name as string;
  const finding = { kind: 'step', name, class: '', forbidden, falsehood } as const;
  const stated = conjunct && cut(oneLine(conjunct), conjunctMax);
  if (branch === undefined) return { ...finding, conjunct: stated };
  const condition = cut(oneLine(branch.text), conjunctMax);
  const remarks = [`The code acts as if ${condition} were ${!branch.holds}.`];
  if (!branch.holds) return { ...finding, conjunct: stated, remarks };
  const summary = `${refusalText(forbidden)}: ${condition} is true`;
  return { ...finding, nearest: { summary, lines: [] }, remarks };
}

/** The action is enabled, but the code has another value or another message. */
function byWrongResult(session: Session, forbidden: Forbidden, sequence: Sequence): StepFinding {
  const { spec } = session;
  const { comparison, steps } = sequence;
  const faulty = steps[forbidden.failing] as IntendedStep;
  const { correct = faulty.state } = faulty;
  const to =
    faulty.correct === undefined ? resultByCode(session, forbidden, sequence) : faulty.state;
  const name = faulty.action;
  if (isEvaluable(spec, faulty) && !isSameState(correct, to)) {
    const single = { ...forbidden, to, after: to, nearestResult: correct };
    const found = ifDefined(() => forbiddenStep(spec, single));
    if (found?.kind === 'step' && found.falsehood !== undefined && isUpdate(found))
      return { ...found, forbidden: { ...forbidden, to } };
  }
  const ofVariables = differences(spec, [correct, to], withoutCommon)
    .filter(({ variable }) => !networkVariables(session).includes(spec.variables.indexOf(variable)))
    .map((each) => ({ brief: `${each.path} differs`, lines: [disagreementLine(each)] }));
  const all = [...ofVariables, ...comparison.messageDisagreements(sequence.state)];
  const summary = `${refusalText(forbidden)}: ${all[0]?.brief ?? 'its result differs'}`;
  const nearest = { summary, lines: all.flatMap(({ lines }) => lines) };
  return { kind: 'step', name, class: '', forbidden, falsehood: undefined, nearest };
}

function isEvaluable({ actions }: Spec, { action, args }: IntendedStep): boolean {
  return actions.get(action)?.parameters.length === args.length;
}

/** A false guard of an enabled action belongs to another of its branches, and would mislead. */
function isUpdate({ falsehood }: StepFinding): boolean {
  return /'|^UNCHANGED/.test(falsehood?.text ?? '');
}

/** The result of the failing action according to the code, without the changes of later actions. */
function resultByCode(
  session: Session,
  { failing, after }: Forbidden,
  { steps, state: end }: Sequence,
): State {
  const { spec } = session;
  const network = networkVariables(session);
  return (steps[failing] as IntendedStep).state.map((value, at) => {
    const bySpec = end[at] as Value;
    const byCode = after[at] as Value;
    if (value === bySpec) return byCode;
    const sets = [value, bySpec, byCode].flatMap((each) =>
      typeof each === 'object' && each.tag === Tag.set ? [each.items] : [],
    );
    const [own, ofSpec, ofCode] = sets;
    if (!network.includes(at) || !own || !ofSpec || !ofCode) return value;
    return spec.toValue(
      new Set(ofCode.filter((item) => own.includes(item) || !ofSpec.includes(item))),
    );
  });
}
