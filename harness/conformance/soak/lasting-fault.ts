/** Lasting faults: choosing their targets, starting them and ending them. */
import type { NodeId } from '../../../impl/protocol.ts';
import type { LastingFaultKind, SoakView } from '../model/soak-scope.ts';
import { createRandom, type Random, seedOf } from '../run/random.ts';
import type { Driver } from './driver.ts';
import { type Plan, type PlannedFault, resolved } from './plan.ts';

interface Strike {
  readonly driver: Driver;
  readonly fault: PlannedFault;
  readonly random: Random;
  readonly targets: readonly NodeId[];
  /** The other nodes among which the targets were chosen. */
  readonly peers: readonly NodeId[];
  /** All nodes but the targets. */
  readonly others: readonly NodeId[];
}

interface Kind {
  /** Default: one node. With `network`, the fault has no target. */
  readonly strikes?: 'minority' | 'all' | 'network';
  readonly begin: (strike: Strike) => void;
}

function crash({ driver, targets }: Strike): void {
  for (const node of targets) driver.apply({ type: 'crash', node });
}

function cut({ driver, targets }: Strike, from: readonly NodeId[]): void {
  driver.network.partition(targets, from);
  driver.network.partition(from, targets);
}

const kinds: Readonly<Record<LastingFaultKind, Kind>> = {
  'node down': { begin: crash },
  'minority down': { strikes: 'minority', begin: crash },
  'all down': { strikes: 'all', begin: crash },
  'node isolated': { begin: (strike) => cut(strike, strike.others) },
  'minority isolated': { strikes: 'minority', begin: (strike) => cut(strike, strike.others) },
  'outbound partition': {
    begin: ({ driver, targets, others }) => driver.network.partition(targets, others),
  },
  'inbound partition': {
    begin: ({ driver, targets, others }) => driver.network.partition(others, targets),
  },
  'partial partition': { begin: (strike) => cut(strike, strike.peers) },
  'one link cut': { begin: (strike) => cut(strike, strike.peers.slice(0, 1)) },
  'network outage': {
    strikes: 'network',
    begin: ({ driver, others }) => driver.network.partition(others, others),
  },
  'packet loss': {
    strikes: 'network',
    begin({ driver, random, fault: { lossRate = 0.05 } }) {
      driver.network.faults = { loses: () => random.chance(lossRate) };
    },
  },
  'slow node': {
    begin({ driver, targets, fault: { delayTicks = 5 } }) {
      driver.network.faults = {
        extraTicks: ({ source }) => (targets.includes(source) ? delayTicks : 0),
      };
    },
  },
  'hung node': {
    begin({ driver, targets }) {
      for (const node of targets) driver.hang(node);
    },
  },
};

export interface ActiveFault {
  readonly targets: readonly NodeId[];
  /** Ends the fault. Returns whether it had any effect. */
  readonly end: () => boolean;
}

/** `busy`: the number of steps that each node has taken recently. */
export function beginLastingFault(
  driver: Driver,
  plan: Plan & { readonly lasting: PlannedFault },
  context: { readonly view: () => SoakView; readonly busy: (node: NodeId) => number },
): ActiveFault {
  const { lasting: fault } = plan;
  const { view, busy } = context;
  const { network, protocol } = driver;
  const kind = fault.kind === undefined ? undefined : kinds[fault.kind];
  const random = createRandom(seedOf(plan.seed, plan.run, 'lasting'));
  const among = random.shuffled(resolved(fault.among, view()) ?? plan.servers);
  const isCrash = kind?.begin === crash;
  // A model that names the nodes has decided that they may crash.
  const candidates = among.filter(
    (node) =>
      driver.isRunning(node) &&
      (!isCrash || fault.among !== undefined || plan.crashable.includes(node)),
  );
  const busiest = candidates.toSorted((a, b) => busy(b) - busy(a)).slice(0, 1);
  const rest = candidates.filter((node) => !busiest.includes(node));
  const ranked = plan.strikesBusiest ? [...busiest, ...rest] : [...rest, ...busiest];
  const counts = { one: 1, minority: (among.length - 1) >> 1, all: among.length, network: 0 };
  const targets = ranked.slice(0, counts[kind?.strikes ?? 'one']);
  const without = (nodes: readonly NodeId[]) => nodes.filter((node) => !targets.includes(node));
  const { disturbed } = network;
  kind?.begin({
    driver,
    fault,
    random,
    targets,
    peers: without(among),
    others: without(protocol.nodes),
  });
  const { blocks } = fault;
  if (blocks !== undefined)
    network.faults = {
      ...network.faults,
      blocks: (message) => targets.some((node) => blocks(message, node)),
    };
  const give = (events: PlannedFault['begin']): boolean[] =>
    targets.flatMap((node) => events?.(node, view()) ?? []).map((event) => driver.apply(event));
  const wasAccepted = give(fault.begin).includes(true);
  const end = (): boolean => {
    const hasStopped = targets.some((node) => !driver.isRunning(node));
    network.faults = {};
    network.heal();
    for (const node of targets) {
      driver.resume(node);
      if (isCrash) driver.apply({ type: 'restart', node });
    }
    give(fault.end);
    return wasAccepted || hasStopped || network.disturbed > disturbed;
  };
  return { targets, end };
}
