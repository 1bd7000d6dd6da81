/**
 * An API gateway with its authorization server: routing, authentication, rate limits and
 * composition. The cryptography is an option: symbolic in the simulator, and that of node:crypto
 * behind `lockstep run --listen`.
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import {
  clockMax,
  integer,
  name,
  oneOf,
  refined,
  text,
  variants,
} from '../lib/validation/shape.ts';
import { type Shapes, validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { authProgram, type RotateKey } from './auth-server.ts';
import { clientProgram } from './client.ts';
import { gatewayProgram } from './gateway.ts';
import type { Credential, Operation } from './message.ts';
import { type Cluster, type Limits, type Settings, settingsOf } from './options.ts';
import { type Deploy, serviceProgram } from './service.ts';

function shapesOf({ auth, services }: Settings): Shapes {
  const line = refined(name, (value) => (value.includes('\n') ? 'must be one line' : undefined));
  return {
    operations: variants<Operation>({
      login: { user: name, password: name, kind: oneOf(['signed', 'opaque']) },
      refresh: { token: name },
      revoke: { token: name },
      keys: {},
      call: {
        credential: variants<Credential>({
          bearer: { token: name },
          signature: { user: name, at: integer(-clockMax, clockMax), signature: text() },
        }),
        method: line,
        path: line,
        body: text(),
      },
    }),
    inputs: [
      [[auth], variants<RotateKey>({ rotateKey: {} })],
      [[...services.values()].flat(), variants<Deploy>({ deploy: { version: integer(1) } })],
    ],
  } satisfies Shapes;
}

/**
 * The operations and their results are in message.ts; a refusal is an `ok` outcome with a status,
 * as in HTTP. The authorization server takes the input `{ type: 'rotateKey' }`, and an instance
 * `{ type: 'deploy', version }`. Throws RangeError if an option is out of range.
 */
export function apiGateway(options: Cluster & Partial<Limits>): Protocol {
  const settings = settingsOf(options);
  const { auth, gateways, services, clients } = settings;
  const programs = new Programs();
  programs.set(auth, authProgram(settings));
  for (const node of gateways) programs.set(node, gatewayProgram(settings));
  for (const [service, instances] of services)
    for (const node of instances) programs.set(node, serviceProgram(service));
  for (const node of clients) programs.set(node, clientProgram(settings));
  const protocol = { ...protocolOf('api-gateway', programs, clients), readsClock: true };
  const checked = validated(protocol, shapesOf(settings));
  return withOptions(checked, settings, {
    fixed: ['tokenTicks', 'sessionTicks', 'windowTicks', 'auth', 'gateways', 'services'],
    changeable: [
      'clients',
      'routes',
      'accounts',
      'secret',
      'cryptography',
      'lagTicks',
      'tryTicks',
      'triesMax',
      'clientTicks',
      'secondTicks',
      'burst',
      'refillTicks',
      'sessionsMax',
      'callsMax',
    ],
  });
}
