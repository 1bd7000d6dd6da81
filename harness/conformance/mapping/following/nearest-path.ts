/**
 * Finds the actions that come closest to a refused step, and lists where the code differs from
 * them. This only describes a step that is already refused, and never changes a verdict.
 *
 * The failed search has visited some states. From the most promising of them, one further action is
 * tried, both with and without its guards. Each resulting path gets a cost, which is roughly the
 * number of mistakes that the code must have made if it meant that path. The cheapest path is
 * reported.
 */

import type { Envelope } from '../../../../impl/protocol.ts';
import { showValue } from '../../../simulation/describe.ts';
import { sameData } from '../../../simulation/same.ts';
import { EvaluationError, orError } from '../../../tla/diagnostic.ts';
import { successorsMax } from '../../../tla/fair-steps.ts';
import type { State } from '../../../tla/spec.ts';
import { show } from '../../../tla/values/print.ts';
import { pathTo, type Reached } from '../action-search.ts';
import type { Comparison, Disagreement } from '../comparison.ts';
import { differences, withoutCommon } from '../difference.ts';
import { disagreementLine } from '../finding.ts';
import { envelopeOf } from '../network-shape.ts';
import type { Correspondence } from './correspondence.ts';
import type { Entry, Mismatch, Network } from './network.ts';
import { type Step, type StepSearch, stepsTo } from './step-search.ts';

/** Some actions that the step may have been meant to be. */
export interface NearestPath {
  readonly search: StepSearch;
  readonly steps: readonly Step[];
  /** The state before the first action. */
  readonly start: State;
  /** The state before the last action. */
  readonly from: State;
  /** The state after the last action. */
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
  const paths = searches
    .slice(0, searchesMax)
    .flatMap((search) =>
      suspectsOf(search).flatMap((reached) => pathsFrom(correspondence, search, reached)),
    );
  const cheapest = (among: readonly NearestPath[]): NearestPath =>
    among.reduce((best, path) => (costOf(path) < costOf(best) ? path : best));
  const informative = paths.filter(showsCause);
  const nearest = cheapest(informative.length > 0 ? informative : paths);
  if (!nearest.isDisabled) return nearest;
  // If the same action is enabled with another choice, then its effect is wrong, and not its guard.
  const enabled = informative.filter(
    (path) => !path.isDisabled && haveSameLastAction(path, nearest),
  );
  return enabled.length > 0 ? cheapest(enabled) : nearest;
}

/** The comparisons of the step for a report, one for each of the first failed searches. */
export function comparisonsOf(
  correspondence: Correspondence,
  searches: readonly StepSearch[],
): readonly Comparison[] {
  const { network, conventions } = correspondence;
  return searches.slice(0, searchesMax).flatMap((search) => {
    const start = search.visited[0]?.state;
    if (start === undefined) return [];
    const { goal, change } = search;
    const own = goal.nodes.map((node) => conventions.valueOf(node));
    const nodes = [...(goal.step?.before.nodes.keys() ?? [])];
    const others = nodes.map((node) => conventions.valueOf(node)).filter((n) => !own.includes(n));
    const sendsForOther = (state: State): boolean =>
      change.unexpected(state).some((entry) => others.some((n) => n === envelopeOf(entry).source));
    return {
      start,
      // Any delivery could be called a loss, which says nothing about what the node did.
      isOwn: (from, to) =>
        search.isOwn(from, to) && !search.onlyDiscards(from, to) && !sendsForOther(to),
      withCodeValues: (state) => correspondence.withObserved(goal.observation, state),
      messageDisagreements: (state) => messageDisagreements(correspondence, search, state),
      isOtherMessage: (value) =>
        network
          .entriesIn(start)
          .some((entry) => entry.message === value && !change.touched().includes(entry)),
      toValue: (plain) => conventions.valueOf(plain),
    };
  });
}

/** The first state that the search has visited, and the states that came closest to its goal. */
function suspectsOf(search: StepSearch): readonly Reached<Step>[] {
  const visited = search.visited.filter((reached) => !discardsDelivered(search, reached));
  const byDistance = visited.toSorted((a, b) => a.distance - b.distance || a.depth - b.depth);
  return [...new Set([...visited.slice(0, 1), ...byDistance.slice(0, suspectsMax)])];
}

/** A path with no false guard and no difference from the code gives a report nothing to show. */
function showsCause({ isDisabled, disagreements }: NearestPath): boolean {
  return isDisabled || disagreements.length > 0;
}

/** What each trait of a path adds to its cost. One mistake of the code costs 1. */
const costs = {
  falseGuard: 0.5,
  noAction: 0.25,
  unpairedMessage: 0.1,
  eachAction: 0.02,
  takesDelivered: -0.75,
};

function costOf(path: NearestPath): number {
  const { steps, isDisabled, disagreements } = path;
  // A broadcast with a wrong field is one mistake, however many messages it has.
  const mistakes = new Set(disagreements.map(({ brief }) => brief)).size;
  let cost = mistakes + steps.length * costs.eachAction;
  if (isDisabled) cost += costs.falseGuard;
  if (steps.length === 0) cost += costs.noAction;
  if (disagreements.some(({ kind }) => kind === 'unexplained')) cost += costs.unpairedMessage;
  if (takesDelivered(path)) cost += costs.takesDelivered;
  return cost;
}

/** An action that takes the delivered message is probably the one that the handler stands for. */
function takesDelivered({ search, start, state, isDisabled }: NearestPath): boolean {
  return search.goal.isDelivery && !isDisabled && search.change.takesOnlyOwn(start, state);
}

/** Whether both paths end with the same action, taken from the same state. */
function haveSameLastAction(enabled: NearestPath, disabled: NearestPath): boolean {
  const taken = enabled.steps.at(-1);
  const refused = disabled.steps.at(-1);
  if (taken === undefined || taken.action !== refused?.action) return false;
  // The label of an enabled step omits computed arguments.
  return enabled.from === disabled.from && taken.args.every((arg) => refused.args.includes(arg));
}

/**
 * Whether the path treats the delivered message as lost. Any delivery could be called a loss, so
 * such a path says nothing about what the node did.
 */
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
  const toPath = (steps: readonly Step[], from: State, isDisabled: boolean): NearestPath => {
    const state = steps.at(-1)?.state ?? start;
    const disagreements = disagreementsOf(correspondence, search, state);
    return { search, steps, start, from, state, isDisabled, disagreements };
  };
  const from = reached.state;
  const isPlausible = ({ state }: Step): boolean => {
    const isVisible = search.changesCompared(from, state) || network.isChanged(from, state);
    return isVisible && search.isOwn(from, state) && !search.onlyDiscards(from, state);
  };
  const excludedActions = search.goal.failures === 'any' ? [] : failures;
  const extensions = [false, true].flatMap((isUnguarded) => {
    const stepper = relation.stepper({ without: excludedActions, isUnguarded });
    // An action may have no value once its guards are ignored.
    const steps = orError(() => stepper(from, search.goal.integers(), successorsMax));
    if (steps instanceof EvaluationError) return [];
    return steps.filter(isPlausible).map((step) => toPath([...earlier, step], from, isUnguarded));
  });
  return [toPath(earlier, reached.previous?.state ?? from, false), ...extensions];
}

/**
 * The wrong variables and messages of a state. Only if there are none is a queue's order blamed.
 */
function disagreementsOf(
  correspondence: Correspondence,
  search: StepSearch,
  state: State,
): readonly Disagreement[] {
  const { spec } = correspondence;
  const observed = correspondence.withObserved(search.goal.observation, state);
  const ofVariables = differences(spec, [state, observed], withoutCommon).map(
    (difference): Disagreement => ({
      kind: 'variable',
      subject: difference.variable,
      brief: `${difference.path} differs`,
      lines: [disagreementLine(difference)],
    }),
  );
  const all = [...ofVariables, ...messageDisagreements(correspondence, search, state)];
  const misordered = all.length === 0 ? search.change.misordered(state) : undefined;
  if (misordered === undefined) return all;
  const brief = `${containerText(misordered)} has its messages in another order than the code`;
  return [{ kind: 'field', subject: 'order', brief, lines: [] }];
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
  const disagreements: Disagreement[] = [];
  let onlyInCode = change.unsent(state);
  for (const entry of change.unexpected(state)) {
    const subject = entry.type ?? entry.variable.name;
    const bySpec = `the specification sends ${entryText(entry)}`;
    const pairing = mostSimilar(network, entry, onlyInCode);
    if (pairing === undefined) {
      const brief = `the code does not send ${entry.type ?? 'its message'}`;
      disagreements.push({ kind: 'unsent', subject, brief, lines: [bySpec] });
      continue;
    }
    onlyInCode = onlyInCode.filter((message) => !isSameBroadcast(network, entry, pairing, message));
    const fields = pairing.mismatches.map(({ field }) => field || 'the channel').join(' and ');
    const brief = `${pairing.message.type} differs in ${fields}`;
    const byCode = `the code sends ${messageText(pairing.message)}`;
    disagreements.push({ kind: 'field', subject, brief, lines: [bySpec, byCode] });
  }
  for (const message of onlyInCode)
    disagreements.push({
      kind: 'unexplained',
      subject: message.type,
      brief: `only the code sends ${message.type}`,
      lines: [`the code sends ${messageText(message)}`],
    });
  for (const entry of change.removedEarly(state))
    disagreements.push({
      kind: 'unsent',
      subject: entry.variable.name,
      brief: 'it takes a message that was not delivered',
      lines: [`the specification takes ${entryText(entry)}, which is still in flight`],
    });
  return disagreements;
}

/** A message of the code, and how it differs from an entry of the specification. */
interface Pairing {
  readonly message: Envelope;
  readonly mismatches: readonly Mismatch[];
}

/** Of the messages with the entry's type and variable, the one that differs from it least. */
function mostSimilar(
  network: Network,
  entry: Entry,
  messages: readonly Envelope[],
): Pairing | undefined {
  const isFundamental = ({ kind }: Mismatch): boolean => kind === 'type' || kind === 'variable';
  return messages
    .map((message) => ({ message, mismatches: network.mismatches(message, entry) }))
    .filter(({ mismatches }) => !mismatches.some(isFundamental))
    .sort((a, b) => a.mismatches.length - b.mismatches.length)[0];
}

/**
 * An entry without an addressee stands for all messages of a broadcast, so all are paired with it.
 */
function isSameBroadcast(
  network: Network,
  entry: Entry,
  pairing: Pairing,
  message: Envelope,
): boolean {
  return (
    sameData({ ...message, dest: '' }, { ...pairing.message, dest: '' }) &&
    sameData(network.mismatches(message, entry), pairing.mismatches)
  );
}

/** The container of an entry as TLA+ writes it, such as `inbox[n1]`. */
export function containerText({ variable, channel }: Entry): string {
  return `${variable.name}${channel.map((key) => `[${show(key)}]`).join('')}`;
}

export function entryText(entry: Entry): string {
  return `${show(entry.message)} in ${containerText(entry)}`;
}

function messageText({ type, source, dest, ...rest }: Envelope): string {
  return `${type} from ${source} to ${dest} ${showValue(rest)}`;
}
