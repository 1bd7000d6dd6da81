/**
 * DNS load balancing with a control plane, after AWS's description of DynamoDB's DNS management
 * (October 2025): a planner turns health checks into plans, independent enactors apply them to a
 * zone, and clients cache the answers for a TTL.
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { flag, name, variants } from '../lib/validation/shape.ts';
import { giveUp, type Shapes, validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { clientProgram, type Operation } from './client.ts';
import { enactorProgram } from './enactor.ts';
import { endpointProgram, type SetServing } from './endpoint.ts';
import { type Cluster, type Limits, settingsOf } from './options.ts';
import { plannerProgram } from './planner.ts';
import { zoneProgram } from './zone.ts';

/**
 * A client's `{ type: 'resolve', name }` gives the name's records, and `{ type: 'connect', name }`
 * the address that accepted. An endpoint takes the input `{ type: 'setServing', serving }`. Throws
 * RangeError if an option is out of range.
 */
export function dnsLoadBalancing(options: Cluster & Partial<Limits>): Protocol {
  const settings = settingsOf(options);
  const { planner, enactors, nameServer, endpoints, clients } = settings;
  const programs = new Programs();
  programs.set(planner, plannerProgram(settings));
  for (const node of enactors) programs.set(node, enactorProgram(settings));
  programs.set(nameServer, zoneProgram(settings));
  for (const node of endpoints.keys()) programs.set(node, endpointProgram);
  for (const node of clients) programs.set(node, clientProgram(settings));
  const checked = validated(protocolOf('dns-load-balancing', programs, clients), {
    operations: variants<Operation>({ resolve: { name }, connect: { name } }),
    inputs: [
      [clients, giveUp],
      [[...endpoints.keys()], variants<SetServing>({ setServing: { serving: flag } })],
    ],
  } satisfies Shapes);
  return withOptions(checked, settings, {
    fixed: ['planner', 'enactors', 'nameServer', 'endpoints', 'names'],
    changeable: [
      'clients',
      'checkTicks',
      'missesMax',
      'pollTicks',
      'plansKept',
      'ttlSeconds',
      'secondTicks',
      'attemptTicks',
      'deadlineTicks',
    ],
  });
}
