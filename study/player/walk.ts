/**
 * A walk through a specification by hand: the state after a list of choices, and the steps that
 * are enabled in it. It evaluates the reader's text, so a page runs it in a worker.
 */
import { messageChartOf } from '../../harness/conformance/explain/message-chart/message-chart.ts';
import type { MessageChart } from '../../harness/conformance/result/message-chart.ts';
import { remarksOnAssignments } from '../../harness/tla/assignments/assignments.ts';
import { EvaluationError, evaluationFailure, orError } from '../../harness/tla/diagnostic.ts';
import type { LoadedSpec } from '../../harness/tla/engine.ts';
import { explainDeadlock } from '../../harness/tla/explore/deadlock.ts';
import { explainViolation, sceneOf } from '../../harness/tla/explore/violation.ts';
import type { State, Successor } from '../../harness/tla/spec.ts';
import { codeOf } from '../../harness/tla/values/intern.ts';
import { show } from '../../harness/tla/values/print.ts';
import { callText } from './call-text.ts';
import { changesIn } from './changes.ts';
import { named } from './counterexample.ts';
import type { ProtocolData } from './data.ts';
import { evaluationText, thrownText } from './error-text.ts';
import { whyNotEnabled } from './false-conjuncts.ts';
import { falseInvariants } from './observe.ts';
import type { Lamp, Verdict } from './playback.ts';
import type { Player } from './player.ts';
import { type StateTable, stateTables } from './state-tables.ts';
import { violationOf, wordsOfProperty } from './verdicts.ts';
import { sentence, strong, value, type Words } from './words.ts';

export interface WalkPlan {
  readonly config: string;
  /** The keys of the choices, from the initial state on. They are followed as far as they apply. */
  readonly path: readonly string[];
}

/** An initial state, or a step. */
export interface Choice {
  /** The action, its arguments and its rank among its outcomes, which most edits leave the same. */
  readonly key: string;
  readonly title: string;
  /** What a step changes, or how an initial state differs from the others. */
  readonly changes: readonly Words[];
}

export interface Position {
  /** Empty while there are several initial states to choose from. */
  readonly taken: readonly Choice[];
  /** The same steps, drawn. */
  readonly chart?: MessageChart;
  readonly canUndo: boolean;
  readonly choices: readonly Choice[];
  readonly disabled: readonly { readonly action: string; readonly why: Words }[];
  readonly tables: readonly StateTable[];
  readonly lamps: readonly Lamp[];
  readonly verdicts: readonly Verdict[];
  readonly remarks: readonly string[];
  /** Why the text cannot be loaded, or the choices cannot be computed. */
  readonly error?: string;
}

interface Step extends Successor {
  readonly key: string;
}

interface Steps {
  readonly steps: readonly Step[];
  readonly isPartial?: boolean;
  readonly error?: string;
}

export const choicesMax = 200;
/** The engine generates a step once for each way to derive it. */
const generatedMax = 20 * choicesMax;

const nowhere: Position = {
  taken: [],
  canUndo: false,
  choices: [],
  disabled: [],
  tables: [],
  lamps: [],
  verdicts: [],
  remarks: [],
};

export function walk(player: Player, { config, path }: WalkPlan): Position {
  try {
    return positionAfter(player.data, player.spec(config), path);
  } catch (error) {
    return { ...nowhere, error: thrownText(player.data, error) };
  }
}

function positionAfter(data: ProtocolData, spec: LoadedSpec, path: readonly string[]): Position {
  if (spec.specification.next === undefined)
    return { ...nowhere, error: 'The configuration needs a SPECIFICATION, or INIT and NEXT.' };
  let next = stepsFrom(spec, undefined);
  const initial = next.steps;
  const keys = initial.length === 1 ? [initial[0]?.key, ...path.slice(1)] : path;
  const run: Step[] = [];
  for (const key of keys) {
    const step = next.steps.find((each) => each.key === key);
    if (step === undefined) break;
    run.push(step);
    next = stepsFrom(spec, step.state);
  }
  const state = run.at(-1)?.state;
  const choiceOf = (step: Step, before: State | undefined): Choice =>
    before ? stepChoice(spec, step, before) : initialChoice(spec, step, initial);
  return {
    ...nowhere,
    ...(state && describeState(data, spec, state, run.at(-2)?.state)),
    taken: run.map((step, index) => choiceOf(step, run[index - 1]?.state)),
    ...(state && { chart: messageChartOf(spec.specification, { steps: run, skipped: 0 }) }),
    canUndo: run.length > (initial.length === 1 ? 1 : 0),
    choices: next.steps.map((step) => choiceOf(step, state)),
    disabled: state && !next.error ? disabledIn(spec, state, next.steps) : [],
    remarks: [
      run.length < path.length && 'The rest of your run is no longer possible, so it ends here.',
      ...remarksOn(spec, state, next),
      ...remarksOnAssignments(spec.specification).map((remark) => `${sentence(remark)}.`),
    ].filter((each) => each !== false),
    ...(next.error && { error: next.error }),
  };
}

function remarksOn(spec: LoadedSpec, state: State | undefined, { steps, isPartial, error }: Steps) {
  const isOutside = state !== undefined && orError(() => spec.withinConstraints(state)) === false;
  return [
    isOutside && 'This state is outside the CONSTRAINT, so the model checker goes no further.',
    isPartial === true && `Only the first ${steps.length} choices are shown.`,
    steps.length === 0 &&
      error === undefined &&
      (state ? 'No action is enabled: a deadlock, or the end.' : 'There is no initial state.'),
  ];
}

/** By state. Each request repeats the whole path, and a state must keep its random choices. */
const known = new WeakMap<LoadedSpec, Map<string, Steps>>();

const identityOf = (state: State): string => state.map(codeOf).join();

/** Without a state: the initial states. */
function stepsFrom(spec: LoadedSpec, state: State | undefined): Steps {
  const byState = known.get(spec) ?? new Map<string, Steps>();
  known.set(spec, byState);
  const identity = state === undefined ? 'none' : identityOf(state);
  const steps = byState.get(identity) ?? generate(spec, state);
  byState.set(identity, steps);
  return steps;
}

function generate(spec: LoadedSpec, before: State | undefined): Steps {
  const callOf = ({ action, args }: Successor): string => `${action}(${args.map(show)})`;
  try {
    const all = before
      ? spec.successors(before, generatedMax)
      : spec
          .initialStates(undefined, generatedMax)
          .map((state): Successor => ({ action: '', args: [], state }));
    const distinct = new Map(all.map((each) => [callOf(each) + identityOf(each.state), each]));
    const shown = [...distinct.values()]
      .slice(0, choicesMax)
      .map((each) => named(spec, each, before));
    const calls = shown.map(callOf);
    const steps = shown.map((step, index) => {
      const rank = calls.slice(0, index).filter((call) => call === calls[index]).length;
      return { ...step, key: `${calls[index]} ${rank}` };
    });
    return { steps, isPartial: distinct.size > choicesMax || all.length === generatedMax };
  } catch (error) {
    return { steps: [], error: locatedText(spec, evaluationFailure(error), before) };
  }
}

function locatedText(
  { specification, variables }: LoadedSpec,
  error: EvaluationError,
  before: State | undefined,
): string {
  const located = explainViolation(specification, {
    violation: {
      kind: 'evaluation',
      error,
      phase: before ? 'step' : 'initial',
      atStart: before === undefined,
      target: new Int32Array(variables.length),
    },
    trace: before ? [Int32Array.from(before, codeOf)] : [],
  });
  return evaluationText(specification, located);
}

function stepChoice({ variables }: LoadedSpec, step: Step, before: State): Choice {
  const rows = changesIn({ variables, before, after: step.state }, new Map());
  const title = callText(step.action, step.args);
  const shortened = step.args.map(show).filter((text) => !title.includes(text));
  const changes = [
    ...shortened.map((text) => ['with ', value(text)]),
    ...(rows[0]?.spec ?? [['nothing changes']]),
  ];
  return { key: step.key, title, changes };
}

function initialChoice({ variables }: LoadedSpec, step: Step, all: readonly Step[]): Choice {
  const changes = step.state.flatMap((each, index): Words[] =>
    all.every(({ state }) => state[index] === each)
      ? []
      : [[strong(variables[index] ?? ''), ' = ', value(show(each))]],
  );
  const title = all.length === 1 ? 'The initial state' : `Initial state ${all.indexOf(step) + 1}`;
  return { key: step.key, title, changes };
}

function describeState(
  { properties }: ProtocolData,
  spec: LoadedSpec,
  after: State,
  before: State | undefined,
): Pick<Position, 'tables' | 'lamps' | 'verdicts'> {
  const broken = falseInvariants(spec, after);
  const property = orError(() =>
    before ? spec.violatedStep(before, after) : spec.violatedInitially(after),
  );
  const verdicts = broken.map((name) => {
    const why = orError(() => spec.explainInvariant(name, after));
    return why instanceof EvaluationError
      ? undefinedIn(name, why)
      : violationOf(name, why, properties);
  });
  if (property instanceof EvaluationError) verdicts.push(undefinedIn('A property', property));
  else if (property !== undefined) verdicts.push(violationOf(property, undefined, properties));
  return {
    tables: stateTables({ variables: spec.variables, before, after }, []),
    lamps: spec.invariants.map((name) => ({
      name,
      words: wordsOfProperty(name, properties),
      isBroken: broken.includes(name),
    })),
    verdicts,
  };
}

function undefinedIn(name: string, { message }: EvaluationError): Verdict {
  return { kind: 'invariant', title: `${name} cannot be evaluated:`, words: [message] };
}

/** The actions without a step, each with the guard at which it gets furthest. */
function disabledIn(
  { specification }: LoadedSpec,
  state: State,
  steps: readonly Step[],
): Position['disabled'] {
  const { next } = specification;
  const row = Int32Array.from(state, codeOf);
  const all =
    next && orError(() => explainDeadlock(next, sceneOf(specification, row, row, 'current')));
  const enabled = new Set(steps.map(({ action }) => action));
  return (Array.isArray(all) ? all : []).flatMap(({ action, guard }) =>
    guard === undefined || enabled.has(action) ? [] : { action, why: whyNotEnabled(guard, action) },
  );
}
