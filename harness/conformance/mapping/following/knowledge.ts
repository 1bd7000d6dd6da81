/**
 * Many specifications keep a set of all messages sent, and let any node read it. A node of the code
 * knows only the messages that it has sent or received. So each explained step is searched for once
 * more, from a state whose sets hold only those messages.
 *
 * A step that needs another message is no violation in itself, because the node may have learnt of
 * the message in another way. The exception is a phantom: a message in Init from a sender that the
 * code lacks, such as a faulty node's vote. A node that counts it has one real message too few.
 */
import type { Envelope, NodeId } from '../../../../impl/protocol.ts';
import type { State } from '../../../tla/spec.ts';
import { envelopeOf, envelopePartOf } from '../network-shape.ts';
import type { Correspondence } from './correspondence.ts';
import type { Entry } from './network.ts';
import type { StepGoal } from './step-goal.ts';
import { explanationWith } from './step-search.ts';

/** Says that a step can be explained only with a message that its node has not seen. */
export interface Reliance {
  /** Set if that message is a phantom. */
  readonly phantom?: Entry | undefined;
}

/** The entries of the specification's sets that each node has sent or received in one run. */
export class Knowledge {
  readonly #correspondence: Correspondence;
  readonly #known = new Map<NodeId, Set<Entry>>();
  /**
   * For each node, the phantoms that it could have miscounted, because it has received a real
   * message that differs only in its sender.
   */
  readonly #phantoms = new Map<NodeId, Set<Entry>>();
  /** The entries of Init whose sender is no node of the code. */
  #fromAbsentSenders: readonly Entry[] = [];

  constructor(correspondence: Correspondence) {
    this.#correspondence = correspondence;
  }

  /** `nodes` are the nodes of the code, and `state` is an initial state. */
  begin(nodes: readonly NodeId[], state: State): void {
    const nodeValues = nodes.map((node) => this.#correspondence.conventions.valueOf(node));
    this.#fromAbsentSenders = this.#entriesInSets(state).filter((entry) => {
      const { source } = envelopeOf(entry);
      return source !== undefined && !nodeValues.includes(source);
    });
  }

  /** Learns the messages of a step that has led from `start` to `end`. */
  add({ step, traffic }: StepGoal, start: State, end: State): void {
    const { network } = this.#correspondence;
    const entries = [...this.#entriesInSets(start), ...this.#entriesInSets(end)];
    const learn = (node: NodeId, message: Envelope): void => {
      for (const entry of entries)
        if (network.matches(message, entry)) setOf(this.#known, node).add(entry);
    };
    for (const message of [...traffic.sent, ...traffic.optional]) learn(message.source, message);
    if (step?.event.type !== 'deliver' || !network.isCompared(step.event.message)) return;
    const { message } = step.event;
    learn(step.node, message);
    const differsOnlyInSender = (entry: Entry): boolean =>
      network.mismatches(message, entry).every(({ field }) => envelopePartOf(field) === 'source');
    for (const entry of this.#fromAbsentSenders.filter(differsOnlyInSender))
      setOf(this.#phantoms, step.node).add(entry);
  }

  /** Undefined if the step can be explained by the messages that its node knows. */
  relianceOf(goal: StepGoal, start: State): Reliance | undefined {
    if (goal.step === undefined) return undefined;
    const { node } = goal.step;
    const unknown = this.#entriesInSets(start).filter(
      (entry) => !setOf(this.#known, node).has(entry),
    );
    if (!this.#needs(unknown, goal, start)) return undefined;
    const phantoms = unknown.filter((entry) => setOf(this.#phantoms, node).has(entry));
    if (!this.#needs(phantoms, goal, start)) return {};
    // If any one of several phantoms would do, none is needed by itself, and the first is named.
    return { phantom: phantoms.find((entry) => this.#needs([entry], goal, start)) ?? phantoms[0] };
  }

  /** Whether the step has no explanation once these entries are removed from the network. */
  #needs(entries: readonly Entry[], goal: StepGoal, start: State): boolean {
    if (entries.length === 0) return false;
    const state = this.#correspondence.network.without(start, new Set(entries));
    return explanationWith(this.#correspondence, [[state]], goal, { mayLeave: true }) === undefined;
  }

  #entriesInSets(state: State): readonly Entry[] {
    const entries = this.#correspondence.network.entriesIn(state);
    return entries.filter(({ variable }) => variable.shape.container === 'set');
  }
}

function setOf(sets: Map<NodeId, Set<Entry>>, node: NodeId): Set<Entry> {
  const set = sets.get(node) ?? new Set();
  sets.set(node, set);
  return set;
}
