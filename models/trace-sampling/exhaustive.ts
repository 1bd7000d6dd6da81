/**
 * The scopes of refine: one collector, whose spans are given as inputs, and the services of one
 * trace, whose collectors only listen.
 */
import {
  type Effect,
  type Event,
  fire,
  input,
  nodeNames,
  type Protocol,
  type RefineScopeDefinition,
  type Step,
  type World,
  withManualTimers,
} from 'lockstep/model';
import { ownersOnRing, ringOf } from '../../impl/consistent-hashing/ring.ts';
import type { Collector } from '../../impl/trace-sampling/collector.ts';
import {
  emptyFifo,
  type FifoMap,
  oldestFirst,
  withValue,
} from '../../impl/trace-sampling/fifo-map.ts';
import {
  brokerNode,
  gatewayNode,
  type Span,
  storeNode,
} from '../../impl/trace-sampling/message.ts';
import type { Tracer } from '../../impl/trace-sampling/spans.ts';
import { placesEach } from '../../impl/trace-sampling/trace-sampling.ts';
import { type AnyProgram, mapPrograms } from '../lib/programs.ts';
import { contextMapping, namesIn } from './context-mapping.ts';
import { traceIdFor, traceparentOf, workOf } from './requests.ts';
import { clusterOf, fixed, type Setting } from './settings.ts';

/**
 * The same entries in the same order, with positions from 0. Otherwise equal states would differ.
 */
export function renumbered<T>(map: FifoMap<T>): FifoMap<T> {
  return oldestFirst(map).reduce<FifoMap<T>>(
    (all, [key, value]) => withValue(all, key, value),
    emptyFifo,
  );
}

/**
 * Only these nodes, which take messages as inputs too. They store nothing, and send nothing to
 * other nodes.
 */
function part(
  setting: Setting,
  nodes: readonly string[],
  after: (state: never, node: string) => unknown,
): Protocol {
  const protocol = clusterOf(setting);
  const isKept = (effect: Effect): boolean =>
    effect.kind === 'send' ? nodes.includes(effect.message.dest) : effect.kind !== 'persist';
  const adapted = (own: AnyProgram, node: string): AnyProgram => {
    const kept = (step: Step<unknown> | undefined) =>
      step && { state: after(step.state as never, node), effects: step.effects.filter(isKept) };
    return {
      start: own.start,
      receive: (...all) => kept(own.receive(...all)),
      timeout: (...all) => kept(own.timeout?.(...all)),
      input: (state, given, now) =>
        kept('dest' in given ? own.receive(state, given, now) : own.input?.(state, given, now)),
    };
  };
  return mapPrograms({ ...protocol, nodes, clients: [], validateInput: () => undefined }, adapted);
}

const small = { ...fixed, tailPercent: 0, bufferMax: 2, outboxMax: 2, attemptsMax: 1 };

function exportOf(traceId: string, name: string, isError: boolean): Event {
  const place = {
    traceId,
    id: `${traceId} ${name}`,
    parentId: null,
    via: 'root',
    service: 's1',
  } as const;
  const span: Span = { ...place, name, log: '', children: 0, start: 0, ticks: 0, isError };
  return input('c1', { type: 'Export', source: 's1', dest: 'c1', items: [span] });
}

/** `ThreeSpans` of MCTailSampling.tla, and the store's acknowledgement. */
function spans({ nodes }: World, batchMax: number): readonly Event[] {
  const collector = nodes.get('c1')?.state as Collector | undefined;
  if (collector === undefined) return [];
  const ids = collector.outboxes
    .get(storeNode)
    ?.items.slice(0, batchMax)
    .map(({ id }) => id);
  const acks =
    ids === undefined ? [] : [input('c1', { type: 'Ack', source: storeNode, dest: 'c1', ids })];
  return [exportOf('1', '1', false), exportOf('1', '2', true), exportOf('2', '1', true), ...acks];
}

/** A collector never reads the clock. */
const oneCollector = (size: number): Protocol => ({
  ...part({ ...small, cacheMax: size, batchMax: size }, ['c1'], (state: Collector) => ({
    ...state,
    buffer: renumbered(state.buffer),
    decisions: renumbered(state.decisions),
  })),
  readsClock: false,
});

export const refine: RefineScopeDefinition = {
  config: 'MCTailSamplingRefine.cfg',
  protocol: oneCollector(1),
  options: {},
  workload: (world) => spans(world, 1),
  faults: ['crash'],
  crashesMax: 1,
  worldsMax: 20_000,
};

const collectors = nodeNames('c', 2);
const tracers = [gatewayNode, ...nodeNames('s', 3)];
const ring = ringOf(collectors, placesEach);

/** A trace ID that the ring of both collectors gives to c1. */
export const ownedByFirst = Array.from({ length: 20 }, (_, number) => traceIdFor(number)).find(
  (id) => ownersOnRing(ring, id, { members: collectors, copies: 1 })[0] === 'c1',
) as string;

export const forkService = (span: number): string => `s${[2, 5, 7].indexOf(span) + 1}`;

function oneTrace(world: World): readonly Event[] {
  const work = workOf({ tree: [1, 2, 5, 7], serviceOf: forkService });
  const requests = (namesIn(world).traces.size > 0 ? [] : ['00', '01']).map((flags) => {
    const operation = { type: 'request', headers: [traceparentOf(ownedByFirst, flags)], work };
    return input(gatewayNode, {
      type: 'Request',
      source: 'alice',
      dest: gatewayNode,
      number: 1,
      operation,
    });
  });
  const timeouts = tracers.flatMap((node) =>
    [...((world.nodes.get(node)?.state as Tracer | undefined)?.active.keys() ?? [])].map((id) =>
      fire(node, `call ${id}`),
    ),
  );
  const rings = [['c1'], ['c2'], collectors].map((members) =>
    input(gatewayNode, { type: 'members', members }),
  );
  return [...requests, ...timeouts, ...rings];
}

const services = part(fixed, [...tracers, brokerNode, ...collectors], (state) => state);
const listener: AnyProgram = {
  start: () => ({ state: {}, effects: [] }),
  receive: () => undefined,
};

export const refineAlso: readonly RefineScopeDefinition[] = [
  {
    ...refine,
    config: 'MCTailSamplingRefineBatch.cfg',
    protocol: oneCollector(2),
    workload: (world) => spans(world, 2),
  },
  {
    config: 'MCTraceContextRefine.cfg',
    mapping: contextMapping,
    protocol: withManualTimers({
      ...services,
      program: (node) => (collectors.includes(node) ? listener : services.program(node)),
    }),
    options: { network: 'set' },
    workload: oneTrace,
    faults: [],
    crashesMax: 0,
    worldsMax: 20_000,
  },
];
