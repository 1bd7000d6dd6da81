/** Checks the properties of nodes in simulated runs: invariants, step properties and compaction. */

import type { NodeId } from '../../../impl/protocol.ts';
import { supervised } from '../../lib/supervised.ts';
import type { Applied } from '../../simulation/apply.ts';
import { showValue } from '../../simulation/describe.ts';
import { filesOf } from '../../simulation/disk.ts';
import { frozenArray } from '../../simulation/long-lists.ts';
import type { World } from '../../simulation/world.ts';
import { dataDifferences } from '../lib/data-difference.ts';
import { cut } from '../lib/text.ts';
import { callModel, wrapped } from '../mapping/dictionary.ts';
import { type Finding, violatedProperty } from '../mapping/finding.ts';
import { failureOf, problemOf } from '../model/check-results.ts';
import { type CompactionRule, compactionProblem } from '../model/compaction.ts';
import { comparisonLines, forgetComparison } from '../model/compared.ts';
import type { Model } from '../model/model.ts';
import type { NodeStep } from '../model/step-property.ts';

type Properties = Pick<Model, 'invariants' | 'stepProperties'>;

/** Called with each property that applied. */
type OnApplied = ((property: object) => void) | undefined;

export function hasNodeProperties({ invariants = [], stepProperties = [] }: Properties): boolean {
  return invariants.length + stepProperties.length > 0;
}

/**
 * The first violated invariant of any node or of the cluster. Throws ModelError if an invariant
 * throws.
 */
export function checkNodes(
  model: Properties,
  world: World,
  onApplied?: OnApplied,
): Finding | undefined {
  const subjects = [...world.nodes.keys(), undefined];
  return firstOf(subjects, (node) => checkState(model, world, node, onApplied));
}

const handlerEvents: readonly string[] = ['deliver', 'timer', 'sync', 'call', 'input'];

/** Checks a step, and the state that it leads to. Throws ModelError if a property throws. */
export function checkNodeStep(
  model: Properties,
  step: Applied,
  onApplied?: OnApplied,
): Finding | undefined {
  return (
    checkStepOfNode(model, step, onApplied) ?? checkState(model, step.after, undefined, onApplied)
  );
}

function checkStepOfNode(
  model: Properties,
  { node, event, effects, before, after }: Applied,
  onApplied?: OnApplied,
): Finding | undefined {
  const nodeAfter = after.nodes.get(node);
  if (nodeAfter?.up !== true) return undefined;
  if (event.type === 'restart') return checkState(model, after, node, onApplied);
  if (!handlerEvents.includes(event.type)) return undefined;
  const step: NodeStep = {
    node,
    event,
    effects,
    before: before.nodes.get(node)?.state,
    after: nodeAfter.state,
    world: after,
  };
  for (const property of model.stepProperties ?? []) {
    const { name, appliesTo, holds } = property;
    try {
      if (!supervised(() => appliesTo(step))) continue;
      onApplied?.(property);
      forgetComparison();
      const result = supervised(() => holds(step));
      if (failureOf(result, name) === undefined) continue;
      const why = typeof result === 'string' && result !== '' ? `: ${result}` : '';
      const compared = comparisonLines();
      const details = compared.length > 0 || why !== '' ? compared : changeLines(step);
      return violatedProperty(name, `a step of ${node} violates '${name}'${why}`, details);
    } catch (error) {
      throw wrapped(error, `the step property '${name}'`);
    }
  }
  return checkState(model, after, node, onApplied);
}

const changesMax = 4;
const valueMax = 30;

/** For a property that gives no reason: the first changes of the node's state. */
function changeLines({ before, after }: NodeStep): readonly string[] {
  const lines: string[] = [];
  for (const { path, values } of dataDifferences(before, after, 'state')) {
    if (lines.length === changesMax) break;
    const [was, is] = values.map((value) =>
      value === undefined ? 'absent' : cut(showValue(value), valueMax),
    );
    lines.push(`${path}: ${was} before, ${is} after`);
  }
  return lines.length === 0 ? ['The state did not change.'] : lines;
}

/** The invariants of one node, or without a node those of the cluster. */
function checkState(
  { invariants = [] }: Properties,
  world: World,
  node: NodeId | undefined,
  onApplied: OnApplied,
): Finding | undefined {
  const isCluster = node === undefined;
  if (!isCluster && world.nodes.get(node)?.up !== true) return undefined;
  const state = isCluster ? world : world.nodes.get(node)?.state;
  const subject = node ?? 'the cluster';
  for (const property of invariants) {
    const { name, appliesTo, violation, ofCluster = false } = property;
    try {
      if (ofCluster !== isCluster) continue;
      if (appliesTo && supervised(() => appliesTo(state, subject)) === false) continue;
      onApplied?.(property);
      forgetComparison();
      const problem = problemOf(
        supervised(() => violation(state, subject)),
        name,
      );
      if (problem === undefined) continue;
      return violatedProperty(
        name,
        `the state of ${subject} violates '${name}': ${problem}`,
        comparisonLines(),
      );
    } catch (error) {
      throw wrapped(error, `the invariant '${name}'`);
    }
  }
  return undefined;
}

/**
 * Checks the compaction of these nodes' records. Throws ModelError if the model's normaliser
 * throws.
 */
export function checkCompaction(
  { compaction }: Pick<Model, 'compaction'>,
  world: World,
  nodes: Iterable<NodeId>,
): Finding | undefined {
  const rule: CompactionRule | undefined = compaction && {
    why: compaction.why,
    normalise: (state, node) =>
      callModel('compaction.normalise', () => compaction.normalise(state, node)),
    normaliseEffect: (effect) =>
      callModel('compaction.normaliseEffect', () => compaction.normaliseEffect?.(effect)),
  };
  return firstOf(nodes, (node) => {
    const nodeWorld = world.nodes.get(node);
    if (nodeWorld === undefined || nodeWorld.records.length === 0) return undefined;
    const program = world.protocol.program(node);
    if (program.compacted === undefined) return undefined;
    const stored = { records: frozenArray(nodeWorld.records), files: filesOf(nodeWorld.disk) };
    const [summary, ...details] = compactionProblem(program, node, stored, rule) ?? [];
    return summary === undefined ? undefined : violatedProperty('compaction', summary, details);
  });
}

function firstOf<T>(items: Iterable<T>, check: (item: T) => Finding | undefined) {
  for (const item of items) {
    const found = check(item);
    if (found !== undefined) return found;
  }
  return undefined;
}
