/**
 * A finding: the structured description of what failed in a run. Two findings are the same failure
 * if their classes are equal. Shrinking compares only classes, so a class names what failed (action
 * and conjunct, invariant, condition), never where or with which values.
 */

import type { History } from '../../consistency/history.ts';
import type { Violation } from '../../consistency/linearizability/linearizability.ts';
import type { AnyObject } from '../../consistency/linearizability/steps.ts';
import { truncated } from '../../lib/text.ts';
import type { Falsehood, Spec, State } from '../../tla/spec.ts';
import { show } from '../../tla/values/print.ts';
import { placesIn } from '../lib/stack-places.ts';
import { describeFalsehood } from './allowed-steps.ts';
import type { Comparison } from './comparison.ts';
import { type NamedAction, showAction } from './dictionary.ts';
import { type Difference, differences, differingVariables, withoutCommon } from './difference.ts';
import type { Forbidden } from './explained.ts';
import { whyNotBetween } from './named-steps.ts';
import { ownConjunct } from './own-conjunct.ts';

export type Finding = AnyFinding & {
  /** Set if a further mapping found it: its index in `Model.mappings`, and its module. */
  readonly further?: { readonly index: number; readonly module: string };
  /**
   * Lines on what to change in the model. They belong here and in no other text of a finding,
   * because a reader of the study site cannot edit the model.
   */
  readonly advice?: readonly string[] | undefined;
};

type Thrower = 'implementation' | 'mapping' | 'model' | 'specification';

/** Describes a refused step by how it differs from the actions that come closest. */
interface StepDescription {
  readonly summary: string;
  readonly lines: readonly string[];
  /** Set if the model has caused the refusal: the reason for blaming it. */
  readonly mistake?: string;
  /** The action at fault, if it belongs to an earlier step or was interrupted. */
  readonly action?: string;
  /** Set if a crash has lost state that the specification keeps, or would lose it. */
  readonly losesState?: true;
  /** Set if the actions allow the step, but only with a message that its node cannot know. */
  readonly isUnknowable?: true;
}

export type StepFinding = Extract<Finding, { kind: 'step' }>;

type AnyFinding =
  /** A step of the code that the spec does not allow under its name. */
  | {
      readonly kind: 'step';
      readonly name: string;
      readonly class: string;
      readonly forbidden: Forbidden;
      readonly falsehood: Falsehood | undefined;
      /**
       * The conjunct as the action states it, such as `DecisionSent(rm2)`. Set only if `falsehood`
       * lies inside a definition that the action calls.
       */
      readonly conjunct?: string | undefined;
      /**
       * With hidden variables: the number of candidate states, and the result of each step that was
       * tried.
       */
      readonly tried?: { readonly states: number; readonly attempts: readonly string[] };
      /** Set if the step is described by its differences from the nearest actions. */
      readonly nearest?: StepDescription | undefined;
      /** Further lines for the report, which follow the values. */
      readonly remarks?: readonly string[];
      /** With a mapping by name: the means to explain the step better, and remarks to keep. */
      readonly followed?: {
        readonly comparisons: readonly Comparison[];
        readonly remarks: readonly string[];
      };
    }
  | {
      readonly kind: 'initial';
      readonly name: string;
      readonly class: string;
      readonly state: State;
    }
  | {
      readonly kind: 'invariant';
      /** The formula is an action property, `[][A]_v`, and `state` is the state after the step. */
      readonly isOfSteps?: true;
      readonly name: string;
      readonly class: string;
      readonly state: State;
      readonly falsehood: Falsehood | undefined;
    }
  /**
   * A property of the code that is checked without the specification. `details` are lines of the
   * report.
   */
  | {
      readonly kind: 'property';
      readonly name: string;
      readonly class: string;
      readonly summary: string;
      readonly details: readonly string[];
    }
  | {
      readonly kind: 'consistency';
      readonly name: string;
      readonly class: string;
      readonly history: History;
      readonly verdict: Violation;
      readonly object: AnyObject;
    }
  | {
      readonly kind: 'condition';
      readonly name: string;
      readonly class: string;
      readonly broken: string;
      readonly words: string;
    }
  | {
      readonly kind: 'settled';
      readonly name: string;
      readonly class: string;
      readonly message: string;
    }
  | {
      readonly kind: 'scenario';
      readonly name: string;
      readonly class: string;
      readonly message: string;
      /** A move or the assertion threw, because of a bug in it or in code that it calls. */
      readonly hasThrown?: true;
      /** What the code or the model has thrown, if anything. */
      readonly error?: Error;
    }
  /** `thrower` is the side whose code threw. */
  | {
      readonly kind: 'exception';
      readonly name: string;
      readonly class: string;
      readonly error: Error;
      readonly thrower: Thrower;
    };

/** A step the spec does not allow. The class holds the actions' names and the conjunct at fault. */
export function forbiddenStep(spec: Spec, forbidden: Forbidden): Finding {
  const found = describeForbidden(spec, forbidden);
  if (forbidden.failureNote === undefined || found.kind !== 'step') return found;
  const { remarks, advice } = forbidden.failureNote;
  return { ...found, remarks, advice, followed: { comparisons: [], remarks } };
}

function describeForbidden(spec: Spec, forbidden: Forbidden): Finding {
  const { actions, failing, from, before, after, to, broken } = forbidden;
  if (broken !== undefined) return violatedStepProperty(spec, broken.name, from, broken.to);
  const action = actions[failing];
  if (action === undefined) {
    const changed = differingVariables(spec, before, after).join(', ');
    return {
      kind: 'step',
      name: forbidden.isInferred ? 'Next' : 'stutter',
      class: `step|stutter|${changed}`,
      forbidden,
      falsehood: undefined,
    };
  }
  // The result of the failing action is known if `to` gives it, or if the action ends the step.
  const mustReachTo = to !== undefined || failing === actions.length - 1;
  const falsehood = whyNotBetween(spec, action, { from, to: to ?? after, mustReachTo });
  const names = actions.map(({ name }) => name).join(';');
  const description = describeIfConjunctMisleads(spec, forbidden, falsehood);
  if (description !== undefined) {
    const wrongVariables = differingVariables(spec, forbidden.nearestResult ?? after, after);
    return {
      kind: 'step',
      name: action.name,
      class: `step|${names}|${wrongVariables}`,
      forbidden,
      nearest: description,
      falsehood: undefined,
    };
  }
  const falseFormula = falsehood?.text.replace(/\s+/g, ' ') ?? '';
  return {
    kind: 'step',
    name: action.name,
    class: `step|${names}|${falseFormula}`,
    forbidden,
    falsehood,
    conjunct: falsehood && ownConjunct(spec, falsehood, action.name),
  };
}

/**
 * An action may have several branches, and the engine reports a false conjunct of only one branch.
 * The code may have meant another branch, whose result is wrong in other variables. The conjunct
 * would then mislead, so the step is described by those variables instead. Returns undefined if the
 * conjunct should be reported.
 */
function describeIfConjunctMisleads(
  spec: Spec,
  { actions, failing, nearestResult, after }: Forbidden,
  falsehood: Falsehood | undefined,
): StepDescription | undefined {
  const wrongPlaces =
    nearestResult === undefined ? [] : differences(spec, [nearestResult, after], withoutCommon);
  const [first] = wrongPlaces;
  const words = falsehood?.text.split(/\W+/) ?? [];
  // A conjunct that names no variable, such as `UNCHANGED vars`, may still concern the wrong ones.
  const namesAnyVariable = spec.variables.some((name) => words.includes(name));
  if (first === undefined || !namesAnyVariable) return undefined;
  const namesWrongVariable = wrongPlaces.some(({ variable }) => words.includes(variable));
  if (namesWrongVariable) return undefined;
  const action = inShort(actions[failing] as NamedAction);
  return {
    summary: `the specification does not allow this step as ${action} or as any other action: ${first.path} differs`,
    lines: wrongPlaces.map(disagreementLine),
  };
}

/** The difference must have the specification's value first, and the code's value second. */
export function disagreementLine({ path, values: [bySpec, byCode] }: Difference): string {
  return `${path} is ${bySpec} in the specification, and ${byCode} in the code`;
}

export function violatedInvariant(spec: Spec, name: string, state: State): Finding {
  const falsehood = spec.explainInvariant(name, state);
  return { kind: 'invariant', name, class: `invariant|${name}`, state, falsehood };
}

export function violatedStepProperty(spec: Spec, name: string, from: State, to: State): Finding {
  const falsehood = spec.explainStepProperty(name, from, to);
  const about = { name, class: `invariant|${name}`, state: to, falsehood };
  return { kind: 'invariant', isOfSteps: true, ...about };
}

/**
 * The conjuncts of a PROPERTY about the first state, such as the `Init` of a specification that is
 * refined.
 */
export function violatedInitially(spec: Spec, state: State): Finding | undefined {
  const name = spec.violatedInitially(state);
  if (name === undefined) return undefined;
  return { kind: 'invariant', name, class: `invariant|${name}`, state, falsehood: undefined };
}

export function violatedProperty(
  name: string,
  summary: string,
  details: readonly string[] = [],
): Finding {
  return { kind: 'property', name, class: `property|${name}`, summary, details };
}

export function thrown(error: Error, thrower: Thrower): Finding {
  const [first] = error.message.split('\n');
  return {
    kind: 'exception',
    name: error.name,
    class: `exception|${error.name}|${first}`,
    error,
    thrower,
  };
}

/** One sentence, with the names of the action and of the property. */
export function summaryOf(finding: Finding): string {
  const summary = plainSummaryOf(finding);
  return finding.further === undefined ? summary : `in ${finding.further.module}, ${summary}`;
}

function plainSummaryOf(finding: Finding): string {
  switch (finding.kind) {
    case 'step':
      return stepSummary(finding);
    case 'initial':
      return 'the initial state of the code is not an initial state of the specification';
    case 'invariant':
      return finding.isOfSteps
        ? `property ${finding.name} is false for a step that the code takes`
        : `invariant ${finding.name} is false in a state that the code reaches`;
    case 'property':
      return finding.summary;
    case 'consistency':
      return `the client history is not linearizable as a ${finding.name}`;
    case 'condition':
      return `the client history violates the condition "${finding.broken}"`;
    case 'settled':
      return `after the faults stopped: ${finding.message}`;
    case 'scenario':
      return `in the scenario '${finding.name}': ${finding.message}`;
    case 'exception':
      return `the ${finding.thrower} threw ${finding.error.name}: ${finding.error.message.split('\n')[0]}${placeOfCause(finding.error)}`;
  }
}

function stepSummary({ forbidden, falsehood, conjunct, nearest }: StepFinding): string {
  if (nearest !== undefined) return nearest.summary;
  const action = forbidden.actions[forbidden.failing];
  if (action === undefined) {
    if (forbidden.failureNote) return 'only a failure action makes the change of this step';
    if (forbidden.isInferred) return 'no action of the specification makes the change of this step';
    return 'the mapping declares the event a stuttering step, but it changes the abstract state';
  }
  const why = falsehood && falseClause(falsehood, action.name, conjunct);
  return `${refusalText(forbidden)}${why === undefined ? '' : `: ${why}`}`;
}

/** `conjunct` is the result of `ownConjunct`, which says more than the innermost formula. */
export function falseClause(falsehood: Falsehood, action: string, conjunct?: string): string {
  return conjunct === undefined ? describeFalsehood(falsehood, action) : `${conjunct} is false`;
}

/** The start of a summary, which names the failing action. */
export function refusalText({ actions, failing, isInferred }: Forbidden): string {
  const action = inShort(actions[failing] as NamedAction);
  const sequence =
    actions.length > 1
      ? ` (action ${failing + 1} of ${actions.map(({ name }) => name).join(', ')})`
      : '';
  const others = isInferred ? ' or as any other action' : '';
  return `the specification does not allow this step as ${action}${sequence}${others}`;
}

/** Truncates long arguments for the summary. The report shows them in full. */
export function inShort(action: Pick<NamedAction, 'name' | 'args' | 'open'>): string {
  const args = (action.open ?? action.args).map((value) =>
    value === undefined ? '?' : show(value),
  );
  const short = args.map((text) => truncated(text, 30));
  return args.length === 0 ? action.name : `${action.name}(${short.join(', ')})`;
}

export function showSequence(actions: readonly NamedAction[]): string {
  return actions.map(showAction).join(', then ');
}

/** The location at which a program threw, if the stack trace has one. */
function placeOfCause({ cause }: Error): string {
  const [place] = cause instanceof Error ? placesIn(cause) : [];
  return place !== undefined && /\.[mc]?ts:/.test(place) ? ` at ${place}` : '';
}
