/** HTTP: clients with persistent connections, and an origin server with conditional requests. */

import { blockOf } from '../lib/client/request-numbers.ts';
import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type HttpOptions, settingsOf } from './options.ts';
import { type ServerProgram, serverProgram } from './server.ts';
import { httpShapes } from './shapes.ts';

export type HttpProgram = ClientProgram | ServerProgram;

/** Throws RangeError, naming the option, if the options cannot work. */
export function http(options: HttpOptions): Protocol<HttpProgram> {
  const settings = settingsOf(options);
  const { clients, server, secondTicks } = settings;
  const programs = new Programs<HttpProgram>([
    ...clients.map((client) => [client, clientProgram(settings)] as const),
    [server, serverProgram(settings)],
  ]);
  const protocol = protocolOf('http', programs, clients);
  const timed = secondTicks === undefined ? protocol : { ...protocol, readsClock: true };
  const checked = inPieces(validated(timed, httpShapes(server, clients)));
  return withOptions(
    checked,
    { ...settings, numbersAtOnce: blockOf(settings.numbersAtOnce) },
    {
      fixed: ['hasLifecycle', 'server', 'numbersAtOnce'],
      changeable: [
        'clients',
        'workMax',
        'secondTicks',
        'timeoutTicks',
        'workTicks',
        'limitTicks',
        'idleTicks',
      ],
    },
  );
}
