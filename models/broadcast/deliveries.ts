/**
 * The guarantees of broadcast, checked on the broadcasts and deliveries of each node. No vector
 * clock is used: the causal past of a message is what its sender had broadcast or delivered before
 * it.
 */
import {
  type Condition,
  type FinishedRun,
  idleTimer,
  type NodeId,
  openOperations,
  type World,
} from 'lockstep/model';
import type { Broadcast } from '../../impl/broadcast/member-program.ts';
import type { DiskRecord } from '../../impl/broadcast/message.ts';
import { isMajority } from '../../impl/lib/quorum.ts';
import { isGone, memberIn, repliesOf } from './mapping.ts';
import { isFull } from './properties.ts';

/** A broadcast or a delivery at one node. */
interface NodeEvent {
  readonly what: 'broadcast' | 'deliver';
  readonly origin: NodeId;
  readonly number: number;
  readonly value: string;
}

/** For each node, its broadcasts and deliveries in order. */
export type EventsByNode = ReadonlyMap<NodeId, readonly NodeEvent[]>;

/** From the records, so nodes that are down or removed count too. */
export function eventsByNodeOf(world: World): EventsByNode {
  return new Map(world.protocol.nodes.map((node) => [node, eventsOf(world, node)]));
}

const nameOf = ({ origin, number }: Pick<NodeEvent, 'origin' | 'number'>) => `${number} ${origin}`;

function eventsOf({ nodes }: World, node: NodeId): readonly NodeEvent[] {
  const values = new Map<string, string>();
  return ((nodes.get(node)?.records ?? []) as readonly DiskRecord[]).flatMap(
    (record): readonly NodeEvent[] => {
      if (record.type === 'held') {
        const { origin, number, value } = record.post;
        values.set(nameOf(record.post), value);
        return origin === node ? [{ what: 'broadcast', origin, number, value }] : [];
      }
      if (record.type !== 'delivered') return [];
      const { origin, number } = record;
      return [{ what: 'deliver', origin, number, value: values.get(nameOf(record)) ?? '' }];
    },
  );
}

export function deliveredTo(byNode: EventsByNode, node: NodeId): readonly NodeEvent[] {
  return (byNode.get(node) ?? []).filter(({ what }) => what === 'deliver');
}

/** Describes the violation, if there is one. */
type Guarantee = (byNode: EventsByNode, world: World) => string | undefined;

/** The first problem in the deliveries of any node. */
function ofEachNode(
  problemOf: (given: readonly NodeEvent[], byNode: EventsByNode) => string | undefined,
) {
  return (byNode: EventsByNode): string | undefined => {
    for (const node of byNode.keys()) {
      const words = problemOf(deliveredTo(byNode, node), byNode);
      if (words !== undefined) return `${node} ${words}`;
    }
    return undefined;
  };
}

/**
 * Every message that was delivered was broadcast by its origin's client, and that call has not
 * failed.
 */
const noCreation: Guarantee = (byNode, { history }) =>
  ofEachNode((given) => {
    const isAsked = ({ origin, value }: NodeEvent) =>
      history.some(
        ({ process, operation, outcome }) =>
          process === origin &&
          (operation as Broadcast).value === value &&
          outcome?.type !== 'fail',
      );
    const made = given.find((moment) => !isAsked(moment));
    return made && `delivered '${made.value}', which ${made.origin} has not broadcast`;
  })(byNode);

/** If a broadcast was acknowledged to its client, the client's own node has delivered it. */
const validity: Guarantee = (byNode, { history }) => {
  const lost = history.find(
    ({ process, outcome }) =>
      outcome?.type === 'ok' &&
      typeof outcome.output === 'number' &&
      !deliveredTo(byNode, process).some(
        ({ origin, number }) => origin === process && number === outcome.output,
      ),
  );
  return lost && `${lost.process} has lost '${(lost.operation as Broadcast).value}'`;
};

/** A poll returns each message with the value, the origin and the number of its broadcast. */
const integrity: Guarantee = (_, world) => {
  const { history, protocol } = world;
  const polled = protocol.nodes.flatMap((node) => repliesOf(world, node).flat());
  const wrong = polled.find(
    ({ origin, number, value }) =>
      !history.some(
        ({ process, operation, outcome }) =>
          process === origin &&
          (operation as Broadcast).value === value &&
          (outcome?.type === 'ok' ? outcome.output === number : outcome?.type !== 'fail'),
      ),
  );
  return wrong && `a poll returned '${wrong.value}' as message ${wrong.number} of ${wrong.origin}`;
};

const noDuplication: Guarantee = ofEachNode((given) => {
  const again = given.find((one, i) => given.findIndex((other) => isSame(one, other)) < i);
  return again && `was given '${again.value}' twice`;
});

function isSame(one: NodeEvent, other: NodeEvent): boolean {
  return one.origin === other.origin && one.number === other.number;
}

/** The messages that must precede a message, as far as its sender knew. */
type Past = (broadcast: NodeEvent, byNode: EventsByNode) => readonly NodeEvent[];

const ownPast: Past = (broadcast, byNode) =>
  wholePast(broadcast, byNode).filter(({ what }) => what === 'broadcast');

const wholePast: Past = (broadcast, byNode) => {
  const events = byNode.get(broadcast.origin) ?? [];
  const until = events.findIndex((one) => one.what === 'broadcast' && isSame(one, broadcast));
  return events.slice(0, Math.max(until, 0));
};

function after(past: Past): Guarantee {
  return ofEachNode((given, byNode) => {
    for (const [i, one] of given.entries()) {
      const missing = past(one, byNode).find(
        (earlier) => !given.slice(0, i).some((other) => isSame(earlier, other)),
      );
      if (missing) return `was given '${one.value}' before '${missing.value}'`;
    }
    return undefined;
  });
}

function isPresent(world: World, node: NodeId): boolean {
  return world.nodes.get(node)?.up === true && !isGone(world, node);
}

/**
 * At the end of a run, all remaining nodes have delivered each message that one of these nodes has.
 */
function agreement(isGiver: (world: World, node: NodeId) => boolean): Guarantee {
  return (byNode, world) => {
    const there = [...byNode.keys()].filter((node) => isPresent(world, node));
    for (const giver of byNode.keys()) {
      if (!isGiver(world, giver)) continue;
      for (const one of deliveredTo(byNode, giver)) {
        const lacking = there.find(
          (node) => !deliveredTo(byNode, node).some((o) => isSame(one, o)),
        );
        if (lacking) return `${lacking} was never given '${one.value}', and ${giver} was`;
      }
    }
    return undefined;
  };
}

/**
 * The properties, by their names in the literature. Agreement applies to runs that have settled.
 */
const guarantees = {
  'no creation': noCreation,
  'no duplication': noDuplication,
  validity,
  integrity,
  'FIFO order': after(ownPast),
  'causal order': after(wholePast),
  agreement: agreement((world, node) => !isGone(world, node)),
  'uniform agreement': agreement(() => true),
} as const satisfies Readonly<Record<string, Guarantee>>;

export type PropertyName = keyof typeof guarantees;

/** The first of these that is broken, and why. */
export function brokenOf(
  world: World,
  names: readonly PropertyName[],
): readonly [name: PropertyName, words: string] | undefined {
  const byNode = eventsByNodeOf(world);
  for (const name of names) {
    const words = guarantees[name](byNode, world);
    if (words !== undefined) return [name, words];
  }
  return undefined;
}

export const always = [
  'no creation',
  'no duplication',
  'validity',
  'integrity',
  'FIFO order',
  'causal order',
] as const;

/** The safety properties. `settled` checks agreement. */
export const causalBroadcast: Condition = {
  name: 'causal broadcast',
  judge({ world }) {
    const found = brokenOf(world, always);
    if (found === undefined) return { verdict: 'ok' };
    return { verdict: 'violation', broken: found[0], words: found[1] };
  },
};

/**
 * When the faults have stopped and a majority is left, each of its nodes has delivered everything,
 * and every call is answered.
 */
export function settled(world: World, run: FinishedRun): string | undefined {
  const { nodes } = world.protocol;
  if (!isMajority(nodes.filter((node) => isPresent(world, node)).length, nodes.length))
    return undefined;
  // Backpressure: settling does not poll, so a full inbox stays full.
  if (nodes.some((node) => isPresent(world, node) && isFull(memberIn(world, node))))
    return idleTimer(run);
  const found = brokenOf(world, ['uniform agreement']);
  if (found !== undefined) return `${found[1]}: UniformAgreementProp`;
  const [open] = openOperations(world);
  return open === undefined ? idleTimer(run) : `${open.process} waits for an answer`;
}
