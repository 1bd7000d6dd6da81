/**
 * Decides what node invariants, step properties and timed properties look at. They return little
 * more than true, so the fields that they read are observed with proxies. Messages and timers are
 * renamed instead, because a property that selects one type reads the type of all.
 */
import type { Effect, NodeId } from '../../../impl/protocol.ts';
import type { Applied } from '../../simulation/apply.ts';
import type { Event } from '../../simulation/event.ts';
import type { World } from '../../simulation/world.ts';
import type { Model } from '../model/model.ts';
import type { TimedProperty } from '../model/timed/timed-property.ts';
import { planOf, resolved } from '../soak/plan.ts';
import { differs, type Occurrence, type SampledRun, spread, timerKind } from './sample.ts';
import { roleOf } from './state-fields.ts';
import { ignoringErrors, watch, withStates } from './watched-state.ts';

type Properties = Required<Pick<Model, 'invariants' | 'stepProperties' | 'timed'>>;

const known = new WeakMap<Model, Properties>();

/** The model's properties, and those that only its soak has. */
function propertiesOf(model: Model): Properties {
  const { soak } = model;
  let all = known.get(model);
  if (all !== undefined) return all;
  const { setting } = soak ? planOf({ ...model, soak }, { seed: 0, run: 0, scale: 1 }) : {};
  const both = <T>(own: readonly T[] = [], soaked: readonly T[] = []) => [
    ...new Set([...own, ...soaked]),
  ];
  all = {
    invariants: both(model.invariants, resolved(soak?.invariants, setting)),
    stepProperties: both(model.stepProperties, resolved(soak?.stepProperties, setting)),
    timed: both(model.timed, resolved(soak?.timed, setting)),
  };
  known.set(model, all);
  return all;
}

/**
 * The fields that were read, by role. `whole` has those that were enumerated, as a comparison or a
 * copy does.
 */
export type Reads = Map<string, { readonly named: Set<string>; readonly whole: Set<string> }>;

/**
 * The steps of a run after which the invariants are watched. One that reads a whole state is slow
 * through a proxy.
 */
const invariantStepsMax = 150;

/** Runs all properties on the steps of a run, and adds what they read. */
export function addReads(reads: Reads, { model, initial, steps }: SampledRun): void {
  const { invariants, stepProperties, timed } = propertiesOf(model);
  const watched = (world: World, node: NodeId): unknown => {
    const role = roleOf(initial.nodes.get(node)?.state);
    const own = reads.get(role) ?? { named: new Set(), whole: new Set() };
    reads.set(role, own);
    return watch(world.nodes.get(node)?.state, '', { ...own, nodes: initial.protocol.nodes });
  };
  const observers = timed.map(({ observe }) => observe(new Map(), { reportsDisturbances: true }));
  const sampled = new Set(spread(steps, invariantStepsMax));
  for (const step of steps) {
    const { node, event, effects, before, after } = step;
    if (!after.nodes.has(node)) continue;
    const view = () => ({
      node,
      event,
      effects,
      at: 0,
      before: watched(before, node),
      after: watched(after, node),
      get world(): World {
        return withStates(after, (id) => watched(after, id));
      },
    });
    for (const observer of observers) ignoringErrors(() => observer.step(view()));
    if (after.nodes.get(node)?.up !== true) continue;
    for (const { violation, ofCluster } of sampled.has(step) ? invariants : [])
      ignoringErrors(() => violation(ofCluster ? view().world : watched(after, node), node));
    if (!isHandled(step)) continue;
    for (const { appliesTo, holds } of stepProperties)
      ignoringErrors(() => appliesTo(view()) && holds(view()));
  }
}

function isHandled({ event, after, node }: Applied): boolean {
  const handled = ['deliver', 'timer', 'sync', 'call', 'input'];
  return handled.includes(event.type) && after.nodes.get(node)?.up === true;
}

/** A type of message or a kind of timer. */
export type Subject = { readonly message: string } | { readonly timer: string };

/** Whether a step property selects or judges the step otherwise if the subject has another name. */
export function stepPropertyUses(subject: Subject, { run, step }: Occurrence): boolean {
  if (!isHandled(step)) return false;
  return propertiesOf(run.model).stepProperties.some(({ appliesTo, holds }) => {
    const judge = (each: Applied) => {
      const view = { ...stepOfNode(each), world: each.after };
      return appliesTo(view) ? holds(view) === true : 'does not apply';
    };
    return differs(judge, step, renamed(step, subject));
  });
}

/**
 * Whether the subject's delivery or timeout decides an obligation, or another name changes the
 * obligations.
 */
export function timedPropertyUses(subject: Subject, run: SampledRun): boolean {
  const steps = run.steps.filter(({ node, after }) => after.nodes.has(node));
  const altered = steps.map((step) => renamed(step, subject));
  return propertiesOf(run.model).timed.some((property) => {
    const counts = (each: readonly Applied[]) => countsAlong(property, each);
    if (differs(counts, steps, altered)) return true;
    let decides = false;
    ignoringErrors(() => {
      const decided = counts(steps).map((each) => each?.decided ?? 0);
      decides = steps.some(
        ({ event }, i) => event !== altered[i]?.event && (decided[i] ?? 0) > (decided[i - 1] ?? 0),
      );
    });
    return decides;
  });
}

/** No time passes, because only the opening and closing of obligations matter here. */
function countsAlong({ observe }: TimedProperty, steps: readonly Applied[]) {
  const observer = observe(new Map(), { reportsDisturbances: true });
  return steps.map((step) => {
    const problem = observer.step({ ...stepOfNode(step), at: 0 });
    return { ...observer.counts?.(), problem };
  });
}

function stepOfNode({ node, event, effects, before, after }: Applied) {
  const [was, is] = [before, after].map(({ nodes }) => nodes.get(node)?.state);
  return { node, event, effects, before: was, after: is };
}

function renamed(step: Applied, subject: Subject): Applied {
  const rename = <T extends Event | Effect>(item: T): T => {
    if ('message' in subject)
      return 'message' in item && item.message.type === subject.message
        ? { ...item, message: { ...item.message, type: '' } }
        : item;
    const { nodes } = step.after.protocol;
    return 'timer' in item && timerKind(item.timer, nodes) === subject.timer
      ? { ...item, timer: '' }
      : item;
  };
  return { ...step, event: rename(step.event), effects: step.effects.map(rename) };
}
