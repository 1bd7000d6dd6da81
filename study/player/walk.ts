/**
 * A walk through a specification by hand: the state after a list of choices, and the steps that
 * are enabled in it. It evaluates the reader's text, so a page runs it in a worker.
 */
import { messageChartOf } from '../../harness/conformance/explain/message-chart/message-chart.ts';
import { sentence } from '../../harness/conformance/lib/text.ts';
import { hash } from '../../harness/conformance/mutants/automatic/edit.ts';
import type { MessageChart } from '../../harness/conformance/result/message-chart.ts';
import { seededRandom } from '../../harness/lib/random.ts';
import { remarksOnAssignments } from '../../harness/tla/assignments/assignments.ts';
import { describeThrown } from '../../harness/tla/describe-diagnostics.ts';
import { EvaluationError, evaluationFailure, orError } from '../../harness/tla/diagnostic.ts';
import type { LoadedSpec } from '../../harness/tla/engine.ts';
import { explainDeadlock } from '../../harness/tla/explore/deadlock.ts';
import type { SearchViolation } from '../../harness/tla/explore/search-result.ts';
import { explainViolation, sceneOf, type Violation } from '../../harness/tla/explore/violation.ts';
import { withHost } from '../../harness/tla/modules/host.ts';
import { pluscalRemarks } from '../../harness/tla/pluscal/remarks.ts';
import { guardLines, violationLines } from '../../harness/tla/report.ts';
import type { State, Successor } from '../../harness/tla/spec.ts';
import { brokenAssumption } from '../../harness/tla/stateless-formulas.ts';
import { aliases } from '../../harness/tla/trace/label.ts';
import { namedStep } from '../../harness/tla/trace/step-names.ts';
import { codeOf, useVocabulary } from '../../harness/tla/values/intern.ts';
import { show } from '../../harness/tla/values/print.ts';
import { withValueLimit } from '../../harness/tla/values/value-budget.ts';
import { callText } from './call-text.ts';
import { changesIn } from './changes.ts';
import { valueBytesMax } from './check-edits.ts';
import { shownChange } from './counterexample.ts';
import type { ProtocolData } from './data.ts';
import { falseInvariants } from './observe.ts';
import type { Lamp, Verdict } from './playback.ts';
import type { Player } from './player.ts';
import { type StateTable, stateTables } from './state-tables.ts';
import { violationOf, wordsOfProperty } from './verdicts.ts';
import { strong, value, type Words } from './words.ts';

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
  readonly disabled: readonly { readonly action: string; readonly why: readonly string[] }[];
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
    return withValueLimit(valueBytesMax, () =>
      positionAfter(player.data, player.checkedSpec(config), path),
    );
  } catch (error) {
    return { ...nowhere, error: describeThrown(error, new Map(player.data.texts)) };
  }
}

function positionAfter(data: ProtocolData, spec: LoadedSpec, path: readonly string[]): Position {
  const { specification } = spec;
  useVocabulary(specification.vocabulary);
  const assumption = brokenAssumption(specification);
  if (assumption !== undefined)
    return { ...nowhere, verdicts: [verdictOf(data, spec, assumption)] };
  if (specification.next === undefined)
    return { ...nowhere, error: 'The configuration needs a SPECIFICATION, or INIT and NEXT.' };
  let next = stepsFrom(spec, undefined);
  const initial = next.steps;
  const keys = initial.length === 1 ? [initial[0]?.key, ...path.slice(1)] : path;
  const run: Step[] = [];
  for (const key of keys) {
    const step = stepOfKey(spec, next.steps, { key, before: run.at(-1)?.state });
    if (step === undefined) break;
    run.push(step);
    next = stepsFrom(spec, step.state);
  }
  const state = run.at(-1)?.state;
  const isStuck = next.steps.length === 0 && next.error === undefined;
  const choiceOf = (step: Step, before: State | undefined): Choice =>
    before ? stepChoice(spec, step, before) : initialChoice(spec, step, initial);
  return {
    ...nowhere,
    ...(state && describeState(data, spec, run, isStuck)),
    taken: run.map((step, index) => choiceOf(step, run[index - 1]?.state)),
    ...(state && { chart: messageChartOf(spec.specification, { steps: run, skipped: 0 }) }),
    canUndo: run.length > (initial.length === 1 ? 1 : 0),
    choices: next.steps.map((step) => choiceOf(step, state)),
    disabled: state && !next.error ? disabledIn(spec, state, next.steps) : [],
    remarks: [
      run.length < path.length && 'The rest of your run is no longer possible, so it ends here.',
      ...remarksOn(spec, state, next),
      ...[...pluscalRemarks(specification, {}), ...remarksOnAssignments(specification)].map(
        sentence,
      ),
    ].filter((each) => each !== false),
    ...(next.error && { error: next.error }),
  };
}

/**
 * A link may name a step after another action that also takes it, because the rules for the names
 * of steps have changed since the link was made.
 */
function stepOfKey(
  spec: LoadedSpec,
  steps: readonly Step[],
  { key = '', before }: { readonly key: string | undefined; readonly before: State | undefined },
): Step | undefined {
  const exact = steps.find((each) => each.key === key);
  const [, call, action = '', rank] = /^((\w+)\(.*\)) (\d+)$/s.exec(key) ?? [];
  const open = spec.actions.get(action)?.parameters.map(() => undefined);
  const isKnown = steps.some((each) => each.action === action);
  if (exact || isKnown || open === undefined || before === undefined) return exact;
  const all = orError(() => spec.inferredSuccessors(action, open, before));
  const taken = (Array.isArray(all) ? all : [])
    .filter(({ args }) => callOf({ action, args }) === call)
    .map(({ state }) => identityOf(state));
  return steps.filter(({ state }) => taken.includes(identityOf(state)))[Number(rank)];
}

const callOf = ({ action, args }: Omit<Successor, 'state'>): string =>
  `${action}(${args.map(show)})`;

function remarksOn(spec: LoadedSpec, state: State | undefined, { steps, isPartial, error }: Steps) {
  const isOutside = state !== undefined && orError(() => spec.withinConstraints(state)) === false;
  return [
    isOutside && 'This state is outside the CONSTRAINT, so the model checker goes no further.',
    isPartial === true && `Only the first ${steps.length} choices are shown.`,
    steps.length === 0 &&
      error === undefined &&
      (state ? 'No action is enabled.' : 'There is no initial state.'),
  ];
}

/** By state. Each request repeats the whole path. */
const known = new WeakMap<LoadedSpec, Map<string, Steps>>();

const identityOf = (state: State): string => state.map(codeOf).join();

/** Random choices depend on the state alone, so that a link's path leads to the same run. */
function randomIn(state: State = []): () => number {
  let random: (() => number) | undefined;
  return () => {
    random ??= seededRandom(Number.parseInt(hash(state.map(show).join()), 16));
    return random();
  };
}

/** Without a state: the initial states. */
function stepsFrom(spec: LoadedSpec, state: State | undefined): Steps {
  const byState = known.get(spec) ?? new Map<string, Steps>();
  known.set(spec, byState);
  const identity = state === undefined ? 'none' : identityOf(state);
  const steps =
    byState.get(identity) ?? withHost({ random: randomIn(state) }, () => generate(spec, state));
  byState.set(identity, steps);
  return steps;
}

function generate(spec: LoadedSpec, before: State | undefined): Steps {
  try {
    const all = before
      ? spec.successors(before, generatedMax)
      : spec
          .initialStates(undefined, generatedMax)
          .map((state): Successor => ({ action: '', args: [], state }));
    const distinct = new Map(all.map((each) => [callOf(each) + identityOf(each.state), each]));
    const shown = [...distinct.values()]
      .slice(0, choicesMax)
      .map((each) => namedStep(spec.specification, each, { before, level: 1 }));
    const calls = shown.map(callOf);
    const steps = shown.map((step, index) => {
      const rank = calls.slice(0, index).filter((call) => call === calls[index]).length;
      return { ...step, key: `${calls[index]} ${rank}` };
    });
    return { steps, isPartial: distinct.size > choicesMax || all.length === generatedMax };
  } catch (error) {
    return { steps: [], error: errorText(spec, evaluationFailure(error), before) };
  }
}

const rowOf = (state: State): Int32Array => Int32Array.from(state, codeOf);

/** As the model checker explains this violation at the end of a run through these states. */
function explained(
  { specification }: LoadedSpec,
  violation: SearchViolation,
  states: readonly State[],
): Violation {
  return explainViolation(specification, { violation, trace: states.map(rowOf) });
}

function errorText(spec: LoadedSpec, error: EvaluationError, before: State | undefined): string {
  const target = new Int32Array(spec.variables.length);
  const phase = before ? 'step' : 'initial';
  const found = { kind: 'evaluation', error, phase, atStart: !before, target } as const;
  const violation = explained(spec, found, before ? [before] : []);
  return [violation.message, ...violationLines(spec.specification, violation)].join('\n');
}

function verdictOf({ properties }: ProtocolData, spec: LoadedSpec, violation: Violation): Verdict {
  const lines = violationLines(spec.specification, violation);
  return { ...violationOf(violation, spec, properties), lines };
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

/** `run` is not empty. `isStuck`: its last state has no successor. */
function describeState(
  data: ProtocolData,
  spec: LoadedSpec,
  run: readonly Step[],
  isStuck: boolean,
): Pick<Position, 'tables' | 'lamps' | 'verdicts'> {
  const states = run.slice(-2).map(({ state }) => state);
  const after = states.at(-1) as State;
  const broken = falseInvariants(spec, after);
  const aliasOf = aliases(spec.specification);
  const shown = states.map((state, index) => {
    const alias = aliasOf?.(rowOf(state), rowOf(after), run.length - states.length + index + 1);
    return { state, ...(alias !== undefined && { alias }) };
  });
  const change = shownChange(spec.specification, shown.at(-2), shown.at(-1) ?? { state: after });
  // The model checker looks for the successors of a state only within the constraints.
  const isDeadlock =
    isStuck &&
    spec.specification.checkDeadlock &&
    orError(() => spec.withinConstraints(after)) === true;
  const deadlocks = isDeadlock ? [{ kind: 'deadlock' } as const] : [];
  return {
    tables: stateTables(change, []),
    lamps: spec.invariants.map((name) => ({
      name,
      words: wordsOfProperty(name, spec, data.properties),
      isBroken: broken.includes(name),
    })),
    verdicts: [...violationsAt(spec, states, broken), ...deadlocks].map((found) =>
      verdictOf(data, spec, explained(spec, found, states)),
    ),
  };
}

/** `states`: the last state, after its predecessor if it has one. */
function violationsAt(
  spec: LoadedSpec,
  states: readonly State[],
  broken: readonly string[],
): readonly SearchViolation[] {
  const before = states.at(-2);
  const after = states.at(-1) as State;
  const undefinedIn = (phase: 'invariant' | 'property', error: EvaluationError) =>
    ({ kind: 'evaluation', error, phase, atStart: !before, target: rowOf(after) }) as const;
  const error = orError(() => spec.violatedInvariant(after));
  const property = orError(() =>
    before ? spec.violatedStep(before, after) : spec.violatedInitially(after),
  );
  const found: SearchViolation[] =
    error instanceof EvaluationError
      ? [undefinedIn('invariant', error)]
      : broken.map((name) => ({ kind: 'invariant', name }));
  if (property instanceof EvaluationError) found.push(undefinedIn('property', property));
  else if (property !== undefined)
    found.push({ kind: before ? 'actionProperty' : 'initialProperty', name: property });
  return found;
}

/** The actions without a step, each with the guard at which it gets furthest. */
function disabledIn(
  { specification }: LoadedSpec,
  state: State,
  steps: readonly Step[],
): Position['disabled'] {
  const { next } = specification;
  const row = rowOf(state);
  const all =
    next && orError(() => explainDeadlock(next, sceneOf(specification, row, row, 'current')));
  const enabled = new Set(steps.map(({ action }) => action));
  return (Array.isArray(all) ? all : []).flatMap(({ action, guard }) =>
    guard === undefined || enabled.has(action) ? [] : { action, why: guardLines(guard) },
  );
}
