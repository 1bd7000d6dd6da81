/**
 * A layer 4 load balancer after Maglev: a router spreads the packets for a virtual IP over several
 * balancers, which tunnel them to backends by connection tracking and consistent hashing. Backends
 * answer clients directly.
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { name, oneOf, text, variants } from '../lib/validation/shape.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { backendProgram } from './backend.ts';
import { balancerProgram } from './balancer.ts';
import { type ClientInput, clientProgram, type Operation } from './client.ts';
import { controllerProgram, type SetStatus } from './controller.ts';
import { controllerName, routerName } from './message.ts';
import { type Options, settingsOf } from './options.ts';
import { routerProgram } from './router.ts';

/** The data of one packet: TCP's usual maximum segment size. */
const dataBytesMax = 1460;

/**
 * A client's `{ type: 'send', connection, data }` gives `{ port, backend, data }`, and
 * `{ type: 'close', connection }` ends the connection. The node `controller` takes the input
 * `{ type: 'set', backend, status }`. Throws RangeError if an option is out of range.
 */
export function l4LoadBalancer(options: Options): Protocol {
  const settings = settingsOf(options);
  const { clients, balancers, backends } = settings;
  const programs = new Programs();
  programs.set(routerName, routerProgram(settings));
  programs.set(controllerName, controllerProgram(settings));
  for (const node of balancers) programs.set(node, balancerProgram(settings));
  for (const node of backends) programs.set(node, backendProgram);
  for (const node of clients) programs.set(node, clientProgram(settings));
  const operations = variants<Operation>({
    send: { connection: name, data: text(dataBytesMax) },
    close: { connection: name },
  } satisfies object);
  const commands = variants<SetStatus>({
    set: { backend: oneOf(backends), status: oneOf(['active', 'draining', 'removed']) },
  } satisfies object);
  const packets = variants<ClientInput>({ 'half open': {}, 'too big': { connection: name } });
  const checked = validated(protocolOf('l4-load-balancer', programs, clients), {
    operations,
    inputs: [
      [[controllerName], commands],
      [clients, packets],
    ],
  });
  return withOptions(checked, settings, {
    fixed: ['slots', 'active', 'daisyChaining', 'balancers', 'backends'],
    changeable: [
      'clients',
      'trackedMax',
      'halfOpenMax',
      'idleTicks',
      'announceTicks',
      'holdTicks',
      'probeTicks',
      'unhealthyTicks',
      'retryTicks',
      'timeoutTicks',
    ],
  });
}
