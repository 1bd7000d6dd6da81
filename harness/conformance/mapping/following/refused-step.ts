/**
 * Finds the cause of a step that no actions explain. The model is examined first, because its
 * bounds, its links and its translation of messages can each refuse correct code.
 */
import { assumptionOf } from '../../../simulation/link.ts';
import { EvaluationError, orError } from '../../../tla/diagnostic.ts';
import type { Falsehood, State } from '../../../tla/spec.ts';
import { pathTo } from '../action-search.ts';
import { type NamedAction, showAction } from '../dictionary.ts';
import type { FailureNote, Forbidden } from '../explained.ts';
import { inShort, type StepFinding } from '../finding.ts';
import { actionOf } from '../inferred-goal.ts';
import type { Correspondence } from './correspondence.ts';
import { onlyFailureAdvice } from './failure-actions.ts';
import { messageProblems } from './message-problems.ts';
import {
  comparisonsOf,
  containerText,
  entryText,
  type NearestPath,
  nearestPath,
} from './nearest-path.ts';
import { linkText } from './proposal.ts';
import type { StepGoal } from './step-goal.ts';
import { explanationWith, type Starts, StepSearch, stepsTo } from './step-search.ts';

/**
 * `searches` are the failed searches for the step, and `starts` are the states that they began in.
 */
export function refusedStep(
  correspondence: Correspondence,
  starts: Starts,
  searches: readonly StepSearch[],
): StepFinding {
  const { goal } = searches[0] as StepSearch;
  if (goal.readings !== undefined) return refusedByRule(correspondence, starts, goal);
  const path = nearestPath(correspondence, searches);
  const { search, steps, start, from, state } = path;
  const actions = steps.map(actionOf);
  const forbidden: Forbidden = {
    kind: 'forbidden',
    actions,
    failing: Math.max(0, actions.length - 1),
    isInferred: true,
    from,
    before: start,
    after: correspondence.withObserved(search.goal.observation, state),
  };
  const falsehood = falseGuard(correspondence, path);
  const mistake = modelMistake(correspondence, path);
  const finding = { kind: 'step', name: actions.at(-1)?.name ?? 'Next', forbidden } as const;
  if (mistake !== undefined)
    return { ...finding, class: 'step|model', falsehood: undefined, nearest: mistake };
  const { subject, summary, lines } = describe(path, forbidden, falsehood);
  const { remarks = [], advice } = failureAdvice(correspondence, starts, search.goal) ?? {};
  const nearest = { summary, lines: [...remarks, ...lines] };
  const isPlain = subject === 'ignored' || subject === 'order';
  const followed = { comparisons: isPlain ? [] : comparisonsOf(correspondence, searches), remarks };
  return {
    ...finding,
    class: `step|${finding.name}|${subject}`,
    falsehood,
    nearest,
    followed,
    advice,
  };
}

/** The step is described as if it had no rule, unless only the rule has refused it. */
function refusedByRule(
  correspondence: Correspondence,
  starts: Starts,
  ruled: StepGoal,
): StepFinding {
  const goal = { ...ruled, readings: undefined };
  const searches = starts.map(
    (group) => new StepSearch(correspondence, group, goal, { patience: 16, isGreedy: true }),
  );
  const [reached] = searches.flatMap((search) => search.run().explanations);
  if (reached === undefined) return refusedStep(correspondence, starts, searches);
  const actions = ruled.readings?.[0] ?? [];
  const from = pathTo(reached)[0]?.state as State;
  const states = { from, before: from, after: reached.state };
  const forbidden: Forbidden = { kind: 'forbidden', actions, failing: 0, ...states };
  const textOf = (sequence: readonly NamedAction[]): string =>
    sequence.map(inShort).join(', then ') || 'a stuttering step';
  const nearest = {
    summary: `the specification does not allow this step as ${textOf(actions)}, which its rule names`,
    lines: [`It allows the step as ${textOf(stepsTo(reached).map(actionOf))}.`],
  };
  const name = actions[0]?.name ?? 'stutter';
  return {
    kind: 'step',
    name,
    class: `step|${name}|rule`,
    forbidden,
    falsehood: undefined,
    nearest,
  };
}

interface Description {
  /**
   * What is wrong, without values. It goes into the class of the finding, which shrinking keeps.
   */
  readonly subject: string;
  readonly summary: string;
  readonly lines: readonly string[];
}

/** Names an ignored message, or else a false guard, or else the first difference from the code. */
function describe(
  { search, disagreements, isDisabled }: NearestPath,
  { actions }: Forbidden,
  falsehood: Falsehood | undefined,
): Description {
  const what = search.goal.step === undefined ? 'what the nodes send at their start' : 'this step';
  const refused = `the specification does not allow ${what}`;
  const ignoredMessage = describeIgnoredMessage(search, refused);
  if (ignoredMessage !== undefined) return ignoredMessage;

  const whyDisabled = isDisabled ? describeFalseGuard(falsehood) : undefined;
  const why = whyDisabled ?? disagreements[0]?.brief ?? 'the order of its actions differs';
  const last = actions.at(-1);
  const asWhat =
    last === undefined ? 'as any action' : `as ${inShort(last)} or as any other action`;
  const sequence = actions.length > 1 ? [`Nearest: ${actions.map(inShort).join(', then ')}`] : [];
  return {
    subject: whyDisabled ?? disagreements[0]?.subject ?? '',
    summary: `${refused} ${asWhat}: ${why}`,
    lines: [...disagreements.flatMap(({ lines }) => lines), ...sequence],
  };
}

/** Undefined unless the step's only mistake is that it does not react to the delivered message. */
function describeIgnoredMessage(
  { reaction, change, visited }: StepSearch,
  refused: string,
): Description | undefined {
  // A distance of 1 means that the state fits the step, except that it still has the message.
  const fitsButForMessage = visited.some(
    ({ state, distance }) => distance === 1 && !change.isExact(state),
  );
  if (reaction === undefined || !fitsButForMessage) return undefined;
  const action = inShort({ name: reaction.action, args: reaction.args });
  return {
    subject: 'ignored',
    summary: `${refused}: the code consumes the message without the effect of ${action}`,
    lines: change.touched().map((entry) => `the specification reacts to ${entryText(entry)}`),
  };
}

function describeFalseGuard(falsehood: Falsehood | undefined): string {
  const guard = falsehood?.text.replace(/\s+/g, ' ');
  return guard ? `${guard} is false` : 'it is not enabled';
}

/** The guard that disables the path's last action, if the engine can evaluate that action alone. */
function falseGuard({ spec }: Correspondence, path: NearestPath): Falsehood | undefined {
  const last = path.steps.at(-1);
  if (!path.isDisabled || last === undefined) return undefined;
  if (spec.actions.get(last.action)?.parameters.length !== last.args.length) return undefined;
  const falsehood = orError(() => spec.explainStep(last.action, last.args, path.from, path.state));
  // A conjunct with a prime comes from another choice within the action, and is no guard.
  return falsehood instanceof EvaluationError || falsehood?.text.includes("'")
    ? undefined
    : falsehood;
}

/**
 * Advice for a crash that no failure action models, or for a step that only such an action
 * explains.
 */
function failureAdvice(
  correspondence: Correspondence,
  starts: Starts,
  goal: StepGoal,
): FailureNote | undefined {
  const { failures } = correspondence;
  if (goal.failures === 'any') {
    const hasCrashed = goal.step?.after.nodes.get(goal.step.node)?.up === false;
    if (!hasCrashed || failures.length > 0) return undefined;
    return {
      remarks: ['The specification has no failure action, so a crash must lose no variable.'],
      advice: ['If the specification does not model crashes, leave them out of `faults`.'],
    };
  }
  if (failures.length === 0) return undefined;
  // The step has no fault. The search is repeated as if it had one.
  const reached = explanationWith(correspondence, starts, goal, { allowsFailures: true });
  const steps = reached === undefined ? [] : stepsTo(reached);
  const step = steps.find(({ action }) => failures.includes(action)) ?? steps[0];
  if (step === undefined) return undefined;
  if (!failures.includes(step.action)) return unnamedFailureAdvice(correspondence);
  return onlyFailureAdvice({ name: step.action, text: showAction(actionOf(step)) }, failures);
}

/** A step may be named after Next, and then does not show which failure action it has taken. */
function unnamedFailureAdvice({ failures, byName }: Correspondence): FailureNote {
  return {
    remarks: [
      `Only a failure action (${failures.join(' or ')}) explains this step, but the step has no fault.`,
    ],
    advice:
      byName.failures === undefined
        ? ['If such an action is no failure, list only the real ones in `failures` of `mapByName`.']
        : [],
  };
}

/** A mistake of the model that explains the refusal. */
function modelMistake(correspondence: Correspondence, path: NearestPath): StepFinding['nearest'] {
  const { search, state } = path;
  const entries = search.change.unexpected(state);
  const [problem] = search.goal.traffic.sent
    .filter((message) => search.change.unsent(state).includes(message))
    .flatMap((message) => messageProblems(correspondence, message, entries));
  if (problem === undefined) return linkMistake(correspondence, path);
  const lines = problem.hides
    ? [`If it is not to be compared, add '${problem.hides}' to \`hidden\`.`]
    : [];
  const mistake = 'the model does not say how this message corresponds to the specification';
  return { summary: problem.text, lines, mistake };
}

/**
 * Recognises a delivery that the specification's network cannot make, because it no longer has the
 * message, or has it behind others in a queue. The model is blamed only if one message has
 * overtaken another. In the other cases the code may be at fault too.
 */
function linkMistake({ network }: Correspondence, path: NearestPath): StepFinding['nearest'] {
  const { goal, change } = path.search;
  const [message] = goal.traffic.taken;
  if (goal.step?.event.type !== 'deliver' || message === undefined) return undefined;
  const { before } = goal.step;
  const [entry] = change.touched();
  if (entry === undefined) {
    const summary = `${message.type} is delivered, but the specification's network no longer has it`;
    const lines = [
      "It has taken another copy, or a failure action has discarded it. Either the code must ignore such a message, or `faults` must leave out 'duplication' or the crashes.",
    ];
    return { summary, lines };
  }
  if (entry.variable.shape.container !== 'queue') return undefined;
  const queue = network
    .entriesIn(path.start)
    .filter(({ container }) => container === entry.container);
  const [head] = queue;
  if (head === undefined || head === entry) return undefined;
  const summary = `${message.type} is delivered, but it is not at the head of ${containerText(entry)}`;
  const isHeadOvertaken = before.network.inFlight.some((other) => network.matches(other, head));
  if (!isHeadOvertaken) {
    const lines = [
      `The specification still has ${entryText(head)}, which the code has lost or consumed.`,
      "If the specification cannot lose messages, leave 'loss' and the crashes out of `faults`.",
    ];
    return { summary, lines };
  }
  const link = linkText(
    [{ ...entry.variable, indexes: entry.channel.length }],
    assumptionOf(before, message).lossy,
  );
  const lines = [
    'It has overtaken an earlier message. For ordered links, add to `replay`:',
    `  ${link},`,
  ];
  return { summary, lines, mistake: "the model's network does more than the specification's" };
}
