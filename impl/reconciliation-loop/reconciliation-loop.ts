/**
 * Level-triggered control loops in the style of Kubernetes. Users store a desired state in the API
 * server. Controllers watch it, and create and delete pods until the actual state equals it. An
 * autoscaler adjusts the desired state to the load.
 */

import { type ClientState, retryingClient } from '../lib/client/retrying-client.ts';
import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { giveUp, type Shapes, validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { apiServerProgram } from './api-server.ts';
import { autoscalerProgram } from './autoscaler.ts';
import { controllerProgram } from './controller.ts';
import { reconcile, startPod } from './decisions.ts';
import type { Operation, Output, Reply, Request } from './message.ts';
import { type LoopOptions, type LoopSettings, loopSettings } from './options.ts';
import { metrics, operations } from './shapes.ts';

/**
 * Clients take `apply`, `delete`, `kill` and `get` (message.ts). The autoscaler takes the input
 * `{ type: 'metrics', name, usage, timestamp }`. Throws RangeError if an option is out of range.
 */
export function reconciliationLoop(options: LoopOptions): Protocol {
  const settings = loopSettings(options);
  const { api, controllers, kubelet, autoscaler, clients } = settings;
  const programs = new Programs();
  programs.set(api, apiServerProgram(settings));
  for (const name of controllers) programs.set(name, controllerProgram(settings, reconcile));
  programs.set(kubelet, controllerProgram(settings, startPod));
  programs.set(autoscaler, autoscalerProgram(settings));
  for (const name of clients) programs.set(name, clientProgram(settings));
  const checked = validated(protocolOf('reconciliation-loop', programs, clients), {
    operations,
    inputs: [
      [clients, giveUp],
      [[autoscaler], metrics],
    ],
  } satisfies Shapes);
  return withOptions(checked, settings, {
    fixed: ['api', 'controllers', 'kubelet', 'autoscaler'],
    changeable: [
      'clients',
      'eventsMax',
      'namesMax',
      'resyncTicks',
      'requeueTicks',
      'requeueTicksMax',
      'retryTicks',
      'targetUsage',
      'minReplicas',
      'maxReplicas',
      'windowSamples',
    ],
  });
}

function clientProgram({ api: dest, retryTicks }: LoopSettings) {
  return retryingClient<ClientState<Operation>, Request | Reply, Output>({
    initial: {},
    retryTicks,
    request: ({ self: source, number }, operation) => ({
      type: 'Request',
      source,
      dest,
      number,
      operation,
    }),
    outcome: ({ number }, reply) =>
      reply.type === 'Reply' && reply.number === number ? reply.outcome : undefined,
  });
}
