/**
 * What the models of the commit protocols share: a client that commits one transaction after
 * another, and the checks.
 */
import {
  type Event,
  type FinishedRun,
  input,
  type NodeId,
  type Outcome,
  type SoakCheck,
  type SoakClientView,
  type SoakView,
} from 'lockstep/model';
import type { Instances, Numbered } from './many-instances.ts';

export interface Progress {
  /** The transaction that the client has last asked to commit. */
  current: number;
  calledAt?: number;
}

type Operation = Numbered & { readonly type: 'commit' | 'query' | 'read' };
type View = SoakView<unknown, Progress>;

/**
 * After a crash, the client asks how its transaction has ended. Participants read the last two
 * transactions.
 */
export function commitLoad({
  client,
  memory,
  last,
  now,
  random,
}: SoakClientView<unknown, Progress>): Operation {
  if (client !== 'client')
    return { type: 'read', instance: Math.max(1, memory.current - random.below(2)) };
  if (last !== undefined && last.outcome?.type !== 'ok')
    return { type: 'query', instance: memory.current };
  memory.current += 1;
  memory.calledAt = now;
  return { type: 'commit', instance: memory.current };
}

/** Only a commit counts as service, so a protocol that always aborts fails. */
export function isCommit(outcome: Outcome): boolean {
  return outcome.type === 'ok' && outcome.output === 'committed';
}

/** A read may find its value locked, and every fifth transaction may be refused. */
export function isError(outcome: Outcome, { type, instance }: Operation): boolean {
  return outcome.type === 'ok'
    ? type !== 'read' && instance % 5 !== 0
    : outcome.reason !== 'locked';
}

/**
 * The participant refuses some transactions, at most every fifth, before it is asked for its vote.
 */
export function refusals({ memory, isLoaded }: View, node: NodeId): readonly Event[] {
  const instance = memory.current + 1;
  if (!isLoaded || instance % 5 !== 0) return [];
  return [input(node, { type: 'refuse', instance })];
}

/** The phase of each transaction at a node. Empty while the node is down. */
export function phasesAt(
  { state }: Pick<View, 'state'>,
  node: NodeId,
): ReadonlyMap<number, string> {
  const instances = state<Instances<{ readonly phase: string }>>(node)?.instances ?? [];
  return new Map([...instances].map(([instance, { phase }]) => [instance, phase]));
}

/** The clients of the cluster must be `client` and the participants that write. */
export const allAgree: SoakCheck = {
  name: 'no participant is in doubt, and each has committed exactly what the client knows to be committed',
  at: 'rest',
  holds(view) {
    const answers = phasesAt(view, 'client');
    for (const node of view.protocol.clients) {
      const phases = phasesAt(view, node);
      for (const instance of new Set([...answers.keys(), ...phases.keys()])) {
        const phase = phases.get(instance);
        const answer = answers.get(instance);
        const isOpen = answer === 'waiting' && instance === view.memory.current;
        if (
          phase === 'prepared' ||
          (!isOpen && (phase === 'committed') !== (answer === 'committed'))
        )
          return `transaction ${instance} is ${phase} at ${node}, and ${answer} at the client`;
      }
    }
    return true;
  },
};

export const keepsEveryInstance = {
  waived: 'the protocol is one transaction, and the wrapper of the soak keeps every instance',
};

export const readsMayStarve = {
  waived: 'a read may find its value locked every time; a check bounds the wait for a commit',
};

export const decidesWithin = (ticks: number): SoakCheck<unknown, Progress> => ({
  name: 'without faults, no transaction waits for a timeout',
  at: 'always',
  holds: ({ phase, stress, now, memory: { calledAt = now } }) =>
    phase !== 'calm' || stress !== undefined || now - calledAt <= ticks,
});

/** The results of all calls of a scenario: `committed, fail, open`. */
export function answers({ world }: FinishedRun): string {
  return world.history
    .map(({ outcome }) => (outcome?.type === 'ok' ? outcome.output : (outcome?.type ?? 'open')))
    .join(', ');
}
