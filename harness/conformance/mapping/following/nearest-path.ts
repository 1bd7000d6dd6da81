/**
 * Finds the actions that come closest to a refused step, and lists where the code differs from
 * them. This only describes a step that is already refused.
 */
import type { Envelope } from '../../../../impl/protocol.ts';
import { showValue } from '../../../simulation/describe.ts';
import { sameData } from '../../../simulation/same.ts';
import { EvaluationError, orError } from '../../../tla/diagnostic.ts';
import type { State } from '../../../tla/spec.ts';
import { show } from '../../../tla/values/print.ts';
import { pathTo, type Reached } from '../action-search.ts';
import { differences, withoutCommon } from '../difference.ts';
import { disagreementLine } from '../finding.ts';
import { runningAction } from '../running-action.ts';
import type { Correspondence } from './correspondence.ts';
import type { Entry } from './network.ts';
import { type Step, type StepSearch, stepsTo } from './step-search.ts';

/** One way in which the code differs from some actions. */
export interface Disagreement {
  /** The variable or the type of message. Shrinking keeps it the same. */
  readonly subject: string;
  /** A clause for the summary. */
  readonly brief: string;
  /** Set for a message that has no counterpart, which says less than a wrong field does. */
  readonly isUnpaired?: true;
  readonly lines: readonly string[];
}

export interface NearestPath {
  readonly search: StepSearch;
  readonly steps: readonly Step[];
  readonly start: State;
  /** The states before and after the last action. */
  readonly from: State;
  readonly state: State;
  /** Whether a guard forbids the last action. */
  readonly isDisabled: boolean;
  readonly disagreements: readonly Disagreement[];
}

/** The states of a failed search from which one further action is tried. */
const suspectsMax = 12;
/** The failed searches that are examined. There is one for each group of candidate states. */
const searchesMax = 4;

export function nearestPath(
  correspondence: Correspondence,
  searches: readonly StepSearch[],
): NearestPath {
  const paths = searches.slice(0, searchesMax).flatMap((search) => {
    const usable = search.visited.filter((reached) => !discardsDelivered(search, reached));
    const byDistance = usable.toSorted((a, b) => a.distance - b.distance || a.depth - b.depth);
    const suspects = new Set([...usable.slice(0, 1), ...byDistance.slice(0, suspectsMax)]);
    return [...suspects].flatMap((reached) => pathsFrom(correspondence, search, reached));
  });
  const step = searches[0]?.goal.step;
  const running = step && runningAction(step, correspondence.relation.branches);
  // An action that changes nothing at all, or that would explain the step, shows no cause.
  const informative = paths.filter(
    ({ isDisabled, disagreements }) => isDisabled || disagreements[0],
  );
  const cheapest = (among: readonly NearestPath[]): NearestPath =>
    among.reduce((a, b) => (costOf(b, running) < costOf(a, running) ? b : a));
  const nearest = cheapest(informative.length > 0 ? informative : paths);
  // If the same action is enabled with another choice, then its effect is wrong, and not its guard.
  const enabled = informative.filter((path) => !path.isDisabled && endAlike(path, nearest));
  return nearest.isDisabled && enabled.length > 0 ? cheapest(enabled) : nearest;
}

/** What each trait of a path adds to its cost, in units of one mistake of the code. */
const costs = { disabled: 0.5, noAction: 0.25, unpaired: 0.1, action: 0.02, ofHandler: -0.75 };

/** The code most likely meant the cheapest path. `running` is the action of its handler. */
function costOf(path: NearestPath, running: string | undefined): number {
  const { steps, isDisabled, disagreements } = path;
  // A broadcast with a wrong field is one mistake, however many messages it has.
  let cost = new Set(disagreements.map(({ brief }) => brief)).size + steps.length * costs.action;
  if (isDisabled) cost += costs.disabled;
  if (steps.length === 0) cost += costs.noAction;
  if (disagreements.some(({ isUnpaired }) => isUnpaired)) cost += costs.unpaired;
  const hasRun = running !== undefined && steps.at(-1)?.action === running;
  return hasRun || takesDelivered(path) ? cost + costs.ofHandler : cost;
}

/** An action that takes the delivered message is probably the one that the handler stands for. */
function takesDelivered({ search, start, state, isDisabled }: NearestPath): boolean {
  return search.goal.isDelivery && !isDisabled && search.change.takesOnlyOwn(start, state);
}

/** Whether both paths end with the same action in the same state. */
function endAlike(enabled: NearestPath, disabled: NearestPath): boolean {
  const taken = enabled.steps.at(-1);
  const refused = disabled.steps.at(-1);
  if (taken === undefined || taken.action !== refused?.action) return false;
  // The label of an enabled step omits computed arguments.
  return enabled.from === disabled.from && taken.args.every((arg) => refused.args.includes(arg));
}

/** Any delivery could be called a loss, which says nothing about what the node did. */
function discardsDelivered(search: StepSearch, reached: Reached<Step>): boolean {
  const isLoss = ({ previous, state, by }: Reached<Step>): boolean =>
    previous !== undefined &&
    /drop|los[es]/i.test(by?.action ?? '') &&
    search.onlyDiscards(previous.state, state);
  return search.goal.isDelivery && pathTo(reached).some(isLoss);
}

/**
 * The path to this state, and its extensions by one action, with and without that action's guards.
 */
function pathsFrom(
  correspondence: Correspondence,
  search: StepSearch,
  reached: Reached<Step>,
): readonly NearestPath[] {
  const { relation, network, failures } = correspondence;
  const earlier = stepsTo(reached);
  const start = pathTo(reached)[0]?.state as State;
  const path = (steps: readonly Step[], from: State, isDisabled: boolean): NearestPath => {
    const state = steps.at(-1)?.state ?? start;
    const disagreements = disagreementsOf(correspondence, search, state);
    return { search, steps, start, from, state, isDisabled, disagreements };
  };
  const from = reached.state;
  const without = search.goal.failures === 'any' ? [] : failures;
  const further = [false, true].flatMap((isUnguarded) => {
    const stepper = relation.stepper({ without, isUnguarded });
    const steps = orError(() => stepper(from, search.goal.integers()));
    return (steps instanceof EvaluationError ? [] : steps)
      .filter(({ state }) => search.changesCompared(from, state) || network.isChanged(from, state))
      .filter(({ state }) => search.isOwn(from, state) && !search.onlyDiscards(from, state))
      .map((step) => path([...earlier, step], from, isUnguarded));
  });
  return [path(earlier, reached.previous?.state ?? from, false), ...further];
}

function disagreementsOf(
  correspondence: Correspondence,
  search: StepSearch,
  state: State,
): readonly Disagreement[] {
  const { spec } = correspondence;
  const observed = correspondence.withObserved(search.goal.observation, state);
  const ofVariables = differences(spec, [state, observed], withoutCommon).map(
    (difference): Disagreement => ({
      subject: difference.variable,
      brief: `${difference.path} differs`,
      lines: [disagreementLine(difference)],
    }),
  );
  const all = [...ofVariables, ...messageDisagreements(correspondence, search, state)];
  const misordered = all.length === 0 ? search.change.misordered(state) : undefined;
  if (misordered === undefined) return all;
  const brief = `${containerText(misordered)} has its messages in another order than the code`;
  return [{ subject: 'order', brief, lines: [] }];
}

/**
 * Pairs each message that only the specification sends with the most similar message that only the
 * code sends. The code's remaining messages follow, and then those that were taken too early.
 */
function messageDisagreements(
  { network }: Correspondence,
  { change }: StepSearch,
  state: State,
): readonly Disagreement[] {
  let unsent = change.unsent(state);
  const added = change.unexpected(state).map((entry): Disagreement => {
    const bySpec = `the specification sends ${entryText(entry)}`;
    const [closest] = unsent
      .map((message) => ({ message, mismatches: network.mismatches(message, entry) }))
      .filter(
        ({ mismatches }) => !mismatches.some(({ kind }) => ['type', 'variable'].includes(kind)),
      )
      .sort((a, b) => a.mismatches.length - b.mismatches.length);
    const subject = entry.type ?? entry.variable.name;
    if (closest === undefined)
      return {
        subject,
        brief: `the code does not send ${entry.type ?? 'its message'}`,
        lines: [bySpec],
      };
    // An entry without an addressee stands for all messages of a broadcast.
    const isCopy = (message: Envelope): boolean =>
      sameData({ ...message, dest: '' }, { ...closest.message, dest: '' }) &&
      sameData(network.mismatches(message, entry), closest.mismatches);
    unsent = unsent.filter((message) => !isCopy(message));
    const fields = closest.mismatches.map(({ field }) => field || 'the channel').join(' and ');
    const brief = `${closest.message.type} differs in ${fields}`;
    return { subject, brief, lines: [bySpec, `the code sends ${messageText(closest.message)}`] };
  });
  return [
    ...added,
    ...unsent.map((message) => ({
      subject: message.type,
      isUnpaired: true as const,
      brief: `only the code sends ${message.type}`,
      lines: [`the code sends ${messageText(message)}`],
    })),
    ...change.removedEarly(state).map((entry) => ({
      subject: entry.variable.name,
      brief: 'it takes a message that was not delivered',
      lines: [`the specification takes ${entryText(entry)}, which is still in flight`],
    })),
  ];
}

export function containerText({ variable, channel }: Entry): string {
  return `${variable.name}${channel.map((key) => `[${show(key)}]`).join('')}`;
}

export function entryText(entry: Entry): string {
  return `${show(entry.message)} in ${containerText(entry)}`;
}

function messageText({ type, source, dest, ...rest }: Envelope): string {
  return `${type} from ${source} to ${dest} ${showValue(rest)}`;
}
