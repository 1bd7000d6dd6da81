/**
 * Distributed tracing with head and tail sampling, as in Dapper and OpenTelemetry: a trace is kept
 * whole, dropped whole, or marked incomplete.
 */

import { ringOf } from '../consistent-hashing/ring.ts';
import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type BrokerProgram, brokerProgram } from './broker.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type CollectorProgram, collectorProgram } from './collector.ts';
import { type GatewayProgram, gatewayProgram } from './gateway.ts';
import { brokerNode, gatewayNode, type Limits, storeNode } from './message.ts';
import { type ServiceProgram, serviceProgram } from './service.ts';
import { traceSamplingShapes } from './shapes.ts';
import { type StoreProgram, storeProgram } from './store.ts';

export interface TraceSamplingOptions extends Partial<Limits> {
  readonly services: readonly NodeId[];
  /** All that may ever be on the ring. At first all are. */
  readonly collectors: readonly NodeId[];
  readonly clients: readonly NodeId[];
}

export const defaultLimits = {
  headPercent: 75,
  tailPercent: 25,
  slowTicks: 25,
  // The span of a call that times out ends `callTicks` after the first spans, and its export may be
  // repeated.
  waitTicks: 50,
  callTicks: 30,
  resendTicks: 8,
  activeMax: 256,
  // A collector passes on all spans of a trace at once.
  outboxMax: 4096,
  batchMax: 32,
  attemptsMax: 3,
  bufferMax: 4096,
  cacheMax: 8192,
  tracesMax: 8192,
  spansMax: 1024,
} satisfies Limits;

/** The places of each collector on the ring. */
export const placesEach = 64 satisfies number;

type AnyProgram =
  | GatewayProgram
  | ServiceProgram
  | BrokerProgram
  | CollectorProgram
  | StoreProgram
  | ClientProgram;

/**
 * The nodes are `gateway`, `broker`, `store`, and those in the options. Throws RangeError for
 * invalid options.
 */
export function traceSampling(options: TraceSamplingOptions): Protocol<AnyProgram> {
  const { services, collectors, clients, ...given } = options;
  const { headPercent, tailPercent, ...limits } = { ...defaultLimits, ...given };
  checkPositive(limits);
  if (
    ![headPercent, tailPercent].every(
      (share) => Number.isInteger(share) && share >= 0 && share <= 100,
    )
  )
    throw new RangeError('headPercent and tailPercent must be whole numbers from 0 to 100');
  if (services.length === 0 || collectors.length === 0)
    throw new RangeError('there must be a service and a collector');
  if (!collectors.every((name) => /^[\w.-]{1,64}$/.test(name)))
    throw new RangeError(
      'the name of a collector must fit into tracestate: 1 to 64 letters, digits or _.-',
    );
  const config = {
    ...limits,
    headPercent,
    tailPercent,
    collectors,
    ring: ringOf(collectors, placesEach),
  };
  const programs = new Programs<AnyProgram>();
  programs.set(gatewayNode, gatewayProgram(config));
  for (const service of services) programs.set(service, serviceProgram(config));
  programs.set(brokerNode, brokerProgram(config));
  for (const collector of collectors) programs.set(collector, collectorProgram(config));
  programs.set(storeNode, storeProgram(config));
  for (const client of clients) programs.set(client, clientProgram(config));
  const protocol = { ...protocolOf('trace-sampling', programs, clients), readsClock: true };
  const checked = validated(protocol, traceSamplingShapes(services, collectors));
  return withOptions(
    checked,
    { ...options, ...limits },
    {
      fixed: ['tracesMax', 'spansMax', 'services', 'collectors'],
      changeable: [
        'clients',
        'headPercent',
        'tailPercent',
        'slowTicks',
        'waitTicks',
        'callTicks',
        'resendTicks',
        'activeMax',
        'outboxMax',
        'batchMax',
        'attemptsMax',
        'bufferMax',
        'cacheMax',
      ],
    },
  );
}
