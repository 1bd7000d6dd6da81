/**
 * Local caches, configured: application processes that each have a cache, their clients, and the
 * database that they share.
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type DatabaseProgram, databaseProgram } from './database.ts';
import { checkSettings, defaultTuning, type Layout, type Tuning } from './options.ts';
import { type ProcessProgram, processProgram } from './process.ts';
import { localCacheShapes } from './shapes.ts';

export type LocalCacheProgram = DatabaseProgram | ProcessProgram | ClientProgram;

/** Throws RangeError, naming the option, if the options cannot work. */
export function localCache(options: Layout & Partial<Tuning>): Protocol<LocalCacheProgram> {
  const settings = { ...defaultTuning, ...options };
  checkSettings(settings);
  const { database, processes, clients } = settings;
  const ofProcess = processProgram(settings);
  const ofClient = clientProgram(settings);
  const programs = new Programs<LocalCacheProgram>([
    [database, databaseProgram],
    ...processes.map((node) => [node, ofProcess] as const),
    ...clients.map((node) => [node, ofClient] as const),
  ]);
  const protocol = { ...protocolOf('local-cache', programs, clients), readsClock: true };
  const checked = validated(protocol, localCacheShapes);
  return withOptions(checked, settings, {
    fixed: ['policy', 'database', 'processes'],
    changeable: [
      'clients',
      'capacity',
      'ttlTicks',
      'jitterTicks',
      'refreshTicks',
      'negativeTicks',
      'errorTicks',
      'loadTicks',
      'dirtyMax',
      'flushTicks',
      'retryTicks',
      'callTicks',
    ],
  });
}
