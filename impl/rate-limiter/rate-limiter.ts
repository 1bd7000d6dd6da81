/**
 * The protocol: limiters that share a limit, their store, and limiters with a limit of their own.
 */

import { blockOf } from '../lib/client/request-numbers.ts';
import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type LimiterProgram, limiterProgram } from './limiter.ts';
import { type LocalProgram, localProgram } from './local.ts';
import type { Setting } from './message.ts';
import { rateLimiterShapes } from './shapes.ts';
import { type StoreProgram, storeProgram } from './store.ts';

export type RateProgram = LimiterProgram | LocalProgram | StoreProgram;

/** Throws RangeError for invalid options. */
export function rateLimiter(setting: Setting): Protocol<RateProgram> {
  checkSetting(setting);
  const { store, limiters, locals } = setting;
  const programs = new Programs<RateProgram>([
    [store, storeProgram(setting)],
    ...limiters.map((limiter) => [limiter, limiterProgram(setting)] as const),
    ...locals.map(([limiter, by]) => [limiter, localProgram(by, setting)] as const),
  ]);
  const checked = inPieces(
    validated(
      protocolOf(
        'rate-limiter',
        programs,
        [...programs.keys()].filter((node) => node !== store),
      ),
      rateLimiterShapes,
    ),
  );
  // Stored buckets count time in parts of a tick, of which there are `rate.tokens`.
  return withOptions(
    { ...checked, readsClock: true, storesTimes: false },
    {
      ...setting,
      'rate.tokens': setting.rate.tokens,
      numbersAtOnce: blockOf(setting.numbersAtOnce),
    },
    {
      fixed: ['store', 'limiters', 'locals', 'share', 'numbersAtOnce', 'rate.tokens'],
      changeable: ['rate', 'reportTicks', 'keysMax', 'alone', 'reportsMax'],
    },
  );
}

function checkSetting(setting: Setting): void {
  const { rate, share, keysMax, reportTicks, alone, reportsMax = 0 } = setting;
  const sizes = {
    'rate.tokens': rate.tokens,
    'rate.ticks': rate.ticks,
    'rate.burst': rate.burst,
    keysMax,
    reportTicks,
  };
  for (const [name, value] of Object.entries({ ...sizes, share, alone, reportsMax }))
    if (!Number.isSafeInteger(value) || value < 0)
      throw new RangeError(`${name} must be a non-negative integer`);
  // A sliding window has no burst, and a local limiter no share.
  const isShared = setting.limiters.length > 0;
  const hasBucket = isShared || setting.locals.some(([, by]) => by === 'bucket');
  checkPositive({ ...sizes, ...(!hasBucket && { 'rate.burst': 1 }), ...(isShared && { share }) });
}
