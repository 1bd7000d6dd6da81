/**
 * A multi-tenant key-value service with two kinds of bulkheads: cells behind thin routers, and
 * shuffle shards within each cell.
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { clientProgram } from './client.ts';
import { controllerProgram } from './controller.ts';
import { configOf, type Limits, type Nodes } from './options.ts';
import { routerProgram } from './router.ts';
import { isolationShapes } from './shapes.ts';
import { storeProgram } from './store.ts';
import { workerProgram } from './worker.ts';

/**
 * A tenant is served once the controller has had the input `place` for it. Throws RangeError if the
 * options are invalid.
 */
export function faultIsolation(options: Nodes & Partial<Limits>): Protocol {
  const config = configOf(options);
  const { controller, routers, cells, clients } = config;
  const programs = new Programs();
  programs.set(controller, controllerProgram(config));
  for (const router of routers) programs.set(router, routerProgram);
  for (const { store, workers, spares } of cells) {
    programs.set(store, storeProgram(config));
    for (const worker of [...workers, ...spares]) programs.set(worker, workerProgram(store));
  }
  for (const [index, client] of clients.entries())
    programs.set(client, clientProgram(routers[index % routers.length] as NodeId, config));
  const checked = validated(
    protocolOf('fault-isolation', programs, clients),
    isolationShapes(config),
  );
  return withOptions(checked, config, {
    fixed: ['shardSize', 'overlapMax', 'controller', 'cells'],
    growing: ['cells'],
    changeable: [
      'clients',
      'routers',
      'capacity',
      'batchMax',
      'attemptsMax',
      'retryTicks',
      'resendTicks',
    ],
  });
}
