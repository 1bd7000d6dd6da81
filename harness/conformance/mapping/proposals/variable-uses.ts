/**
 * Observes how the sampled steps of a specification use its variables. A step *needs* a variable if
 * the step is no longer possible when that variable has its initial value again. A receipt needs
 * the network, whereas a guard such as `m \notin used` does not need `used`.
 */
import { EvaluationError, orError } from '../../../tla/diagnostic.ts';
import type { LoadedSpec } from '../../../tla/engine.ts';
import { openRelation } from '../../../tla/open-relation.ts';
import type { Spec, State } from '../../../tla/spec.ts';
import { show } from '../../../tla/values/print.ts';
import type { Value } from '../../../tla/values/value.ts';
import { entriesOf, nameOfValue } from '../following/alignment.ts';
import { type SampledStep, sampleStates, sampleSteps } from '../following/samples.ts';
import { fieldsOf } from '../network-shape.ts';

/** A sampled step, with the indexes of the variables that it changes and that it needs. */
export interface Use extends SampledStep {
  readonly writes: readonly number[];
  readonly needs: readonly number[];
}

/** The steps that are examined of each action. Each costs an evaluation of Next per variable. */
const stepsMax = 6;
const successorsMax = 2000;

/** Steps count as one kind if they have the same action, and change the same variables. */
export function usesOf(spec: Spec): readonly Use[] {
  const indexes = spec.variables.map((_, index) => index);
  const usesByKind = new Map<string, Use[]>();
  for (const step of sampleSteps(spec)) {
    const writes = indexes.filter((index) => step.from[index] !== step.state[index]);
    const kind = `${step.action} ${writes}`;
    if (!usesByKind.has(kind)) usesByKind.set(kind, []);
    usesByKind.get(kind)?.push({ ...step, writes, needs: [] });
  }
  // Finding what a step needs is costly, so it is done for a few evenly spaced steps of each kind.
  return [...usesByKind.values()].flatMap((uses) =>
    uses.map((use, at) =>
      at % Math.ceil(uses.length / stepsMax) === 0
        ? { ...use, needs: indexes.filter((index) => needs(spec, use, index)) }
        : use,
    ),
  );
}

function needs(spec: Spec, use: Use, variable: number): boolean {
  const initial = use.initial[variable] as Value;
  if (use.from[variable] === initial) return false;
  const afterReset = use.from.map((value, index) => (index === variable ? initial : value));
  const steps = orError(() => openRelation(spec).stepper()(afterReset, [0, 1, 2], successorsMax));
  // An incomplete list of steps cannot show that this step is missing.
  if (steps instanceof EvaluationError || steps.length >= successorsMax) return false;
  const hasSameEffect = (state: State): boolean =>
    state.every((value, index) => index === variable || value === use.state[index]);
  return !steps.some(({ action, state }) => action === use.action && hasSameEffect(state));
}

export function nodeName(key: Value): string {
  return nameOfValue(key) ?? show(key);
}

/** The keys of a variable that may be a function of nodes. Empty for any other variable. */
export function nodesOf(spec: Spec, variable: number): readonly string[] {
  const value = sampleStates(spec)[0]?.[variable] as Value;
  const keys = entriesOf(value).map(([key]) => key);
  const areNames = keys.every((key) => typeof key === 'number' || nameOfValue(key) !== undefined);
  return areNames && !isWrittenAsRecord(spec, value) ? keys.map(nodeName) : [];
}

/** A function of strings equals a record, so only the text can tell nodes from fields. */
function isWrittenAsRecord(spec: Spec, value: Value): boolean {
  const texts = [...(spec as LoadedSpec).specification.texts.values()];
  // This finds `term` in `[term |-> 0]` and in `[term : Nat]`.
  const labels = texts.flatMap((text) => text.match(/(?<=[[,]\s*)\w+(?=\s*(\|->|↦|:))/g) ?? []);
  return [...(fieldsOf(value)?.keys() ?? [])].some((field) => labels.includes(field));
}

/** The keys of a function at which the step has changed it. */
export function changedKeys({ from, state }: SampledStep, variable: number): readonly string[] {
  const before = new Map(entriesOf(from[variable] as Value));
  return entriesOf(state[variable] as Value).flatMap(([key, image]) =>
    before.get(key) === image ? [] : nodeName(key),
  );
}

/**
 * Tells which node takes a step. Usually the step changes one entry of a function of nodes, such as
 * `vote[r1]`, and that names the node.
 *
 * A specification may also have nodes without a name, such as a coordinator that consists of the
 * variables `decision` and `prepared`. So the variables that are no functions of nodes are put into
 * *groups*: two variables are in one group if some step uses both. Each group may be one such node.
 */
export class Actors {
  /** The variables that are functions of nodes. */
  readonly #perNode: readonly number[];
  /** The index of PlusCal's `pc`, or -1. */
  readonly #pc: number;
  /** The group of each other variable. A group is named by the least index of its variables. */
  readonly #groups = new Map<number, number>();

  /** `ofNodes` are the variables that are known to be the state of nodes, unlike the network. */
  constructor(spec: Spec, uses: readonly Use[], ofNodes: readonly number[]) {
    this.#perNode = ofNodes.filter((index) => nodesOf(spec, index).length > 0);
    this.#pc = spec.variables.indexOf('pc');
    for (const index of ofNodes) if (!this.#perNode.includes(index)) this.#groups.set(index, index);
    for (const use of uses) {
      const joined = this.#groupsOf(use);
      for (const [index, group] of this.#groups)
        if (joined.includes(group)) this.#groups.set(index, Math.min(...joined));
    }
  }

  /** The node whose `pc` moves, or else the only node whose state changes. */
  nodeOf(use: Use): string | undefined {
    const written = this.#perNode.filter((index) => use.writes.includes(index));
    const decisive = written.includes(this.#pc) ? [this.#pc] : written;
    const [node, secondNode] = new Set(decisive.flatMap((index) => changedKeys(use, index)));
    return secondNode === undefined ? node : undefined;
  }

  /** A node's name, or the group of variables of a node that the specification does not name. */
  actorOf(use: Use): string | number | undefined {
    return this.nodeOf(use) ?? this.#groupsOf(use)[0];
  }

  groupOf(variable: number): number | undefined {
    return this.#groups.get(variable);
  }

  #groupsOf({ writes, needs }: Use): readonly number[] {
    return [...writes, ...needs].flatMap((index) => this.#groups.get(index) ?? []);
  }
}
