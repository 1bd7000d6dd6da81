/**
 * A content delivery network: clients, edges in points of presence, an origin shield and the
 * origin. Clients call the HTTP requests of impl/http-cache, and also the method PURGE, which
 * succeeds once no cache has an older copy of the page.
 */

import type { Written } from '../http-cache/message.ts';
import { type OriginProgram, originProgram } from '../http-cache/origin.ts';
import { httpCacheShapes } from '../http-cache/shapes.ts';
import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type Edge, edgeProgram } from './edge.ts';
import { checkSettings, defaultTuning, type Layout, serversOf, type Tuning } from './options.ts';
import type { ServerProgram } from './server.ts';
import { type Shield, shieldProgram } from './shield.ts';

export type CdnProgram =
  | OriginProgram
  | ServerProgram<Shield>
  | ServerProgram<Edge>
  | ClientProgram;

export interface CdnOptions extends Layout, Partial<Tuning> {
  /** The pages that the origin has at first. */
  readonly site?: readonly Written[];
}

/** Throws RangeError, naming the option, if the options cannot work. */
export function cdn({ site = [], ...options }: CdnOptions): Protocol<CdnProgram> {
  const settings = { ...defaultTuning, ...options };
  checkSettings(settings);
  if (site.some(({ date }) => Number.isNaN(date)))
    throw new RangeError('the date of a page must be a number');
  const { origin, shield, pops, clients } = settings;
  const edge = edgeProgram(settings);
  const client = clientProgram(settings);
  const programs = new Programs<CdnProgram>([
    [origin, originProgram(site, Number.POSITIVE_INFINITY)],
    [shield, shieldProgram(settings)],
    ...pops.flat().map((node) => [node, edge] as const),
    ...clients.map((node) => [node, client] as const),
  ]);
  const protocol = { ...protocolOf('cdn', programs, clients), readsClock: true };
  // The input `evict` is for the nodes that have a cache.
  const checked = validated(protocol, httpCacheShapes({ clients: serversOf(settings) }));
  return withOptions(
    checked,
    { ...settings, site },
    {
      fixed: ['origin', 'shield', 'pops'],
      changeable: [
        'site',
        'clients',
        'capacity',
        'originTicks',
        'shieldTicks',
        'edgeTicks',
        'attemptsMax',
        'purgeTicks',
        'retryTicks',
        'logMax',
        'batchMax',
        'probeTicks',
        'lossesMax',
        'hysteresisTicks',
      ],
    },
  );
}
