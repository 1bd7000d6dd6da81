/**
 * Explains a refused crash by the state that it has lost. The crash is only where the bug shows.
 * The bug is in the earlier step that wrote the value and did not store it, or that let a message
 * leave before its record was stored. So the report names the action and the function of that step.
 */
import type { Effect, NodeId } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';
import { showValue } from '../../simulation/describe.ts';
import { sameData } from '../../simulation/same.ts';
import type { World } from '../../simulation/world.ts';
import { mistakenSteps } from '../../tla/mistaken-steps.ts';
import type { Spec, State, Successor } from '../../tla/spec.ts';
import { show } from '../../tla/values/print.ts';
import {
  argumentAt,
  type FunctionValue,
  imagesOf,
  isFunction,
  type Value,
} from '../../tla/values/value.ts';
import { comparedLines, cut } from '../lib/text.ts';
import { isInterrupted, type NamedAction } from '../mapping/dictionary.ts';
import {
  type Difference,
  differences,
  selectorText,
  withoutCommon,
} from '../mapping/difference.ts';
import type { Forbidden } from '../mapping/explained.ts';
import { type StepFinding, summaryOf } from '../mapping/finding.ts';
import { isFailureName, isRestartName } from '../mapping/following/failure-actions.ts';
import { isOrdinary } from '../mapping/inferred-steps.ts';
import { stepsOf } from '../mapping/named-steps.ts';
import type { Session } from '../mapping/session.ts';
import type { Run } from '../run/run.ts';
import { actionsWithoutCrash, withoutCrash } from './interrupted-steps.ts';
import { ifDefined } from './search-violation.ts';
import { networkVariables, valueIfAny } from './whole-state-comparison.ts';

/** Undefined unless the last step of the run has lost state, or would lose it in a crash. */
export function lostState(session: Session, run: Run, found: StepFinding): StepFinding | undefined {
  const last = run.steps.at(-1) as Applied;
  if (isOrdinary(last))
    return sentBeforeStored(session, last, found) ?? lostInMemory(session, run, found);
  const crash = run.steps.findLast(
    ({ before, after }) => before.nodes.get(last.node)?.up && !after.nodes.get(last.node)?.up,
  );
  if (crash === undefined) return undefined;
  const cutOff = interruptedWrite(session, crash, found.forbidden);
  const kept = withFailureActions(
    session,
    found.forbidden,
    cutOff?.state ?? found.forbidden.before,
  );
  const lost = lostPlaces(session, kept.state, found.forbidden.after);
  const [loss] = lost.flatMap((place) => {
    const isCutOff = cutOff?.places.some((other) => overlap(place, other));
    const write = isCutOff ? cutOff : lastWrite(session.spec, run, place);
    const isReset = kept.changed.some((other) => overlap(place, other));
    // An interrupted handler may have stored a wrong value, which is then new and not lost.
    const isNew = isInterrupted(last.event) && !hasHadValue(session.spec, run, found, place);
    return write === undefined || isReset || isNew ? [] : [{ place, write }];
  });
  if (loss === undefined) return undefined;
  const { place, write } = loss;
  const [was = ''] = place.values;
  const value = `${place.path} = ${cut(was, valueMax)}`;
  const writer = `${write.action ?? 'the node'} wrote in event ${write.step.before.time}`;
  const early = write.step === crash ? earlyMessage(crash.effects, crash.skipped) : undefined;
  const summary =
    early === undefined
      ? `the crash lost ${value}, which ${writer}`
      : `${early} left before its record was stored, so the crash lost ${value}, which ${writer}`;
  const keeper = kept.action === undefined ? '' : ` (${kept.action} leaves it unchanged)`;
  const storage = storageOf(run, write, place.variable);
  const lines = [
    `The specification keeps ${place.variable} in a crash${keeper}.`,
    early === undefined ? storage.text : reorderAdvice,
    ...lost.flatMap(({ path, values: [before = '', after = ''] }) =>
      comparedLines(path, [
        ['before the crash', before],
        ['after it', after],
      ]),
    ),
  ];
  const culprit = storage.isStored ? (kept.action ?? write.action) : write.action;
  return described(found, culprit, { summary, lines });
}

/** Longer values are cut in the summary. */
const valueMax = 40;
const reorderAdvice = 'Effects run in order, so the record must come first.';

function described(
  { forbidden, followed, name, advice }: StepFinding,
  action: string | undefined,
  description: { readonly summary: string; readonly lines: readonly string[] },
): StepFinding {
  // An inferred action of a refused crash is only the nearest one, and may be any handler's.
  const isOfCrash = !forbidden.isInferred || forbidden.actions.every(isFailure);
  return {
    kind: 'step',
    name: action ?? name,
    class: '',
    forbidden: isOfCrash ? forbidden : { ...forbidden, actions: [], failing: 0 },
    falsehood: undefined,
    nearest: { ...description, ...(action && { action }), losesState: true },
    remarks: followed?.remarks ?? [],
    advice,
  };
}

function isFailure({ name }: Pick<NamedAction, 'name'>): boolean {
  return isFailureName(name) || isRestartName(name);
}

/** Describes a message or an answer that has left before some later effect stores a record. */
function earlyMessage(effects: readonly Effect[], later: readonly Effect[]): string | undefined {
  if (!later.some(({ kind }) => kind === 'persist')) return undefined;
  const sent = effects.find((effect) => effect.kind === 'send');
  if (sent !== undefined) return `the message ${sent.message.type}`;
  return effects.some(({ kind }) => kind === 'complete') ? 'the answer to the call' : undefined;
}

/**
 * A mapping may recognise an action by the step's first effect. It then names no action for a step
 * that sends before it stores, and the step is refused even without a crash.
 */
function sentBeforeStored(
  session: Session,
  step: Applied,
  found: StepFinding,
): StepFinding | undefined {
  const { effects } = step;
  const at = effects.findIndex(({ kind }) => kind === 'persist');
  const early = at < 0 ? undefined : earlyMessage(effects.slice(0, at), effects.slice(at));
  if (early === undefined || found.forbidden.isInferred || found.forbidden.actions.length > 0)
    return undefined;
  const reordered = { ...step, effects: [effects[at] as Effect, ...effects.toSpliced(at, 1)] };
  const answer = session.explains(reordered);
  const action = answer.kind === 'actions' ? answer.actions.at(-1)?.name : undefined;
  if (action === undefined) return undefined;
  const summary = `${early} leaves before its record is stored, so a crash between the two would lose what ${action} writes`;
  return described(found, action, { summary, lines: [reorderAdvice] });
}

/** A step in which an action has written something. */
interface Write {
  readonly step: Applied;
  readonly action: string | undefined;
  /** The world after the handler's whole step. */
  readonly after: World;
}

/**
 * What the handler has written in a step that the crash has interrupted. It counts only if
 * something was stored or has left, because otherwise the step need not have happened at all.
 */
function interruptedWrite(
  session: Session,
  step: Applied,
  { before, actions }: Forbidden,
): (Write & { readonly state: State; readonly places: readonly Difference[] }) | undefined {
  const isSeen = step.effects.some(({ kind }) => ['persist', 'send', 'complete'].includes(kind));
  if (!isInterrupted(step.event) || !isSeen) return undefined;
  const whole = withoutCrash(step);
  if (whole === undefined) return undefined;
  const { spec, correspondence } = session;
  if (session.infers && correspondence === undefined) return undefined;
  const [from, state] = [step.before, whole.after].map(
    (world) =>
      correspondence?.withObserved(correspondence.observe(world), before) ?? session.stateOf(world),
  ) as [State, State];
  const places = differences(spec, [from, state]);
  const named = correspondence === undefined ? actionsWithoutCrash(session, step) : actions;
  const written = places.map(({ variable }) => spec.variables.indexOf(variable));
  const writer = named.findLast(
    (action) =>
      !isFailure(action) &&
      spec.actions
        .get(action.name)
        ?.writes()
        .some((at) => written.includes(at)),
  );
  return { step, action: writer?.name, after: whole.after, state, places };
}

/** The specification's state after a crash, with what its failure actions have changed. */
interface Kept {
  readonly state: State;
  readonly changed: readonly Difference[];
  readonly action?: string;
}

/** Takes the actions for the crash and the restart that come closest to the code's state. */
function withFailureActions(session: Session, forbidden: Forbidden, from: State): Kept {
  const { spec } = session;
  const wrong = (state: State): readonly string[] =>
    lostPlaces(session, state, forbidden.after).map(({ path }) => path);
  const stepsFrom = failureSteps(spec, forbidden);
  let [state, action]: [State, string | undefined] = [from, undefined];
  for (let count = 0; count < 2; count++) {
    const now = wrong(state);
    // A failure action may have any name, but then it must repair some places and spoil none.
    const isPlausible = (step: Successor, places: readonly string[]): boolean =>
      isFailure({ name: step.action })
        ? action === undefined || places.length < now.length
        : places.length < now.length && places.every((path) => now.includes(path));
    const [nearest] = stepsFrom(state)
      .map((step) => ({ step, places: wrong(step.state) }))
      .filter(({ step, places }) => isPlausible(step, places))
      .sort((a, b) => a.places.length - b.places.length);
    if (nearest === undefined || nearest.places.length > now.length) break;
    state = nearest.step.state;
    if (isFailure({ name: nearest.step.action })) action = nearest.step.action;
  }
  return { state, changed: differences(spec, [from, state]), ...(action && { action }) };
}

/** The steps of the actions that the mapping names for the crash, or else those of all actions. */
function failureSteps(
  spec: Spec,
  { isInferred, actions }: Forbidden,
): (state: State) => readonly Successor[] {
  if (!isInferred)
    return (from) =>
      actions.flatMap((named) =>
        (ifDefined(() => stepsOf(spec, named, from)) ?? []).map(({ action, state }) => ({
          action: action.name,
          args: action.args,
          state,
        })),
      );
  const stepsFrom = mistakenSteps(spec, { integers: [], others: [], isWanted: () => true });
  return (from) =>
    stepsFrom(from)
      .filter(({ mistake }) => mistake === undefined)
      .map((step) => ({ ...step, action: step.names.find(isFailureName) ?? step.action }));
}

/** The places outside the network in which the code differs from this state. */
function lostPlaces(session: Session, state: State, after: State): readonly Difference[] {
  const { spec, mapping } = session;
  const network = networkVariables(session);
  return differences(spec, [state, after], withoutCommon).filter(({ variable }) => {
    const at = spec.variables.indexOf(variable);
    const kind = mapping.origins?.[at]?.kind;
    return !network.includes(at) && kind !== 'hidden' && kind !== 'downNodes';
  });
}

function overlap({ path: one }: Difference, { path: other }: Difference): boolean {
  const [short, long] = one.length < other.length ? [one, other] : [other, one];
  return long.startsWith(short) && /^($|[.[])/.test(long.slice(short.length));
}

/** Whether the place has had the code's value before the refused step. */
function hasHadValue(
  spec: Spec,
  { explained }: Run,
  { forbidden: { before, after } }: StepFinding,
  place: Difference,
): boolean {
  const earlier = explained.flatMap((answer) => (answer.kind === 'actions' ? answer.path : []));
  return [...earlier, before, ...spec.initialStates(undefined, 1)].some(
    (state) => !differences(spec, [state, after], () => []).some((other) => overlap(place, other)),
  );
}

/** The last allowed action that has changed the place. */
function lastWrite(spec: Spec, { steps, explained }: Run, place: Difference): Write | undefined {
  const writes = steps.flatMap((step, index) => {
    const answer = explained[index];
    if (answer?.kind !== 'actions') return [];
    return answer.actions.flatMap(({ name }, at) => {
      const changes = differences(spec, answer.path.slice(at, at + 2), () => []);
      return changes.some((other) => overlap(place, other)) ? [{ step, action: name }] : [];
    });
  });
  const last = writes.at(-1);
  return last && { ...last, after: (withoutCrash(last.step) ?? last.step).after };
}

/** Tells a value that was never stored from one that the restart does not read. */
function storageOf(
  { steps, world }: Run,
  write: Write,
  field: string,
): { readonly text: string; readonly isStored?: true } {
  const { node, before } = write.step;
  const since = steps.slice(steps.indexOf(write.step)).filter((step) => step.node === node);
  const effects = since.flatMap((step) => step.effects);
  if (!effects.some(({ kind }) => kind === 'persist' || kind === 'write'))
    return { text: `${node} has stored nothing in event ${before.time} or since.` };
  const record = Object(world.nodes.get(node)?.records.at(-1));
  const state = fieldsIn(write.after, node);
  if (!(field in record && field in state))
    return { text: `Either the records of ${node} lack this value, or its restart ignores it.` };
  return sameData(record[field], state[field])
    ? {
        text: `The last record of ${node} has this value, but its restart ignores it.`,
        isStored: true,
      }
    : { text: `The last record of ${node} has another ${field}, so this value was not stored.` };
}

function fieldsIn({ nodes }: World, node: NodeId): Readonly<Record<string, unknown>> {
  return Object(nodes.get(node)?.state);
}

/**
 * A mapping may read a variable from a node's records. It then accepts a restart that ignores them,
 * and refuses only a later step, which the node takes with the wrong field.
 */
function lostInMemory(session: Session, run: Run, found: StepFinding): StepFinding | undefined {
  const { spec } = session;
  const { node, before: now } = run.steps.at(-1) as Applied;
  const restart = run.steps.findLast((step) => step.node === node && step.event.type === 'restart');
  if (restart === undefined || session.infers) return undefined;
  const earlier = { ...run, steps: run.steps.slice(0, run.steps.indexOf(restart)) };
  const toValue = (plain: unknown) => valueIfAny((each) => spec.toValue(each), plain);
  for (const [at, variable] of spec.variables.entries()) {
    const whole = found.forbidden.before[at] as Value;
    const images = isFunction(whole) ? imagesOf(whole) : [];
    const own = images.findIndex((_, i) => argumentAt(whole as FunctionValue, i) === toValue(node));
    const value = images[own] ?? whole;
    const path = own < 0 ? variable : `${variable}${selectorText(whole, own)}`;
    const write = lastWrite(spec, earlier, { variable, path, values: [] });
    if (write?.step.node !== node) continue;
    const [written, restarted, current] = [write.after, restart.after, now].map(
      (world) => fieldsIn(world, node)[variable],
    );
    const isLost = toValue(written) === value && !sameData(written, current);
    if (!isLost || !sameData(restarted, current)) continue;
    const summary = `the crash lost ${path} = ${cut(show(value), valueMax)}, which ${write.action} wrote in event ${write.step.before.time}`;
    const lines = [
      `The specification keeps ${variable} in a crash, but ${node} restarts in event ${restart.before.time} with ${cut(showValue(restarted), valueMax)}.`,
      `So ${summaryOf(found)}.`,
    ];
    return described(found, write.action, { summary, lines });
  }
  return undefined;
}
