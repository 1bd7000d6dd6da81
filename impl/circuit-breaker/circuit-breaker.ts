/** The protocol: callers, a circuit breaker, and a service whose shards fail independently. */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { checkDurations } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type BreakerProgram, breakerProgram } from './breaker.ts';
import { noCircuits } from './circuits.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import type { Setting } from './message.ts';
import { type ServiceProgram, serviceProgram } from './service.ts';
import { circuitBreakerShapes } from './shapes.ts';

export type CircuitBreakerProgram = BreakerProgram | ServiceProgram | ClientProgram;

/** Throws RangeError for invalid options. */
export function circuitBreaker(
  setting: Setting,
  clients: readonly NodeId[],
): Protocol<CircuitBreakerProgram> {
  const { breaker, service, limits, slowTicks, coolDownTicks, patienceTicks = Infinity } = setting;
  checkDurations({ slowTicks, coolDownTicks, patienceTicks });
  const programs = new Programs<CircuitBreakerProgram>([
    ...clients.map((client) => [client, clientProgram(setting)] as const),
    [breaker, breakerProgram(setting, noCircuits(limits))],
    [service, serviceProgram],
  ]);
  const checked = validated(
    protocolOf('circuit-breaker', programs, clients),
    circuitBreakerShapes(service),
  );
  return withOptions(checked, setting, {
    fixed: ['breaker', 'service'],
    changeable: ['limits', 'slowTicks', 'coolDownTicks', 'patienceTicks'],
  });
}
