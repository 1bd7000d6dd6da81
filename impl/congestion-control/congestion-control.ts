/** Clients that send to one server through one bottleneck queue. */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type ClientProgram, type ClientSetting, clientProgram } from './client.ts';
import type { Controller } from './controller.ts';
import { type GatewayProgram, gatewayProgram, type QueueSetting } from './queue.ts';
import { type ServerProgram, type ServerSetting, serverProgram } from './receiver.ts';
import { congestionControlShapes } from './shapes.ts';

export interface Setting extends Omit<ClientSetting, 'gateway'>, QueueSetting, ServerSetting {
  /** The congestion controller of each client. */
  readonly clients: ReadonlyMap<NodeId, Controller>;
}

function checkSetting({ clients: _, dropPolicy = 'tail', ...numbers }: Setting): void {
  const { timeout, clockTicks, markThreshold, ...sizes } = numbers;
  checkPositive({ ...sizes, 'timeout.least': timeout.least, 'timeout.most': timeout.most });
  const rules = {
    'clockTicks and markThreshold must not be negative': clockTicks >= 0 && markThreshold >= 0,
    "dropPolicy must be 'tail' or 'longest queue'": ['tail', 'longest queue'].includes(dropPolicy),
    'initialWindow must be at most windowMax': sizes.initialWindow <= sizes.windowMax,
    'timeout.least must be at most timeout.most': timeout.least <= timeout.most,
  } satisfies object;
  for (const [rule, holds] of Object.entries(rules)) if (!holds) throw new RangeError(rule);
}

/** Throws RangeError if an option is out of range. */
export function congestionControl(
  setting: Setting,
): Protocol<ClientProgram | GatewayProgram | ServerProgram> {
  checkSetting(setting);
  const gateway = 'gateway';
  const server = 'server';
  const programs = new Programs<ClientProgram | GatewayProgram | ServerProgram>([
    ...[...setting.clients].map(
      ([name, controller]) => [name, clientProgram(controller, { ...setting, gateway })] as const,
    ),
    [gateway, gatewayProgram(server, setting)],
    [server, serverProgram(setting)],
  ]);
  const checked = validated(
    protocolOf('congestion-control', programs, [...setting.clients.keys()]),
    congestionControlShapes,
  );
  const timed = { ...checked, readsClock: setting.clockTicks > 0, storesTimes: false };
  return withOptions(timed, setting, {
    fixed: ['windowMax', 'packetBytes'],
    changeable: [
      'clients',
      'tickMillis',
      'clockTicks',
      'initialWindow',
      'duplicateThreshold',
      'timeout',
      'queueMax',
      'markThreshold',
      'serviceTicks',
      'dropPolicy',
      'reassemblyTicks',
    ],
  });
}
