/** The settings that random histories draw. */
import { defineSettings, similarNames } from 'lockstep/model';
import { withinBound } from './bound.ts';
import { clusterOf, replayed, type Setup } from './scopes.ts';

export const settings = defineSettings({
  keptOptions: ['rate', 'alone', 'reportTicks'],
  draw: (fc) =>
    fc.record({
      // Each distinct choice compiles the specification again, so the limits come in a few
      // combinations.
      limits: fc.constantFrom(
        { limiters: ['l1'], share: 1, alone: 0, rate: { tokens: 1, ticks: 1, burst: 1 } },
        { limiters: ['l1'], share: 3, alone: 2, rate: { tokens: 3, ticks: 7, burst: 2 } },
        { limiters: ['l1', 'l10'], share: 2, alone: 3, rate: { tokens: 5, ticks: 2, burst: 4 } },
        { limiters: ['l1', 'l10'], share: 4, alone: 1, rate: { tokens: 2, ticks: 4, burst: 5 } },
        {
          limiters: ['l1', 'l2', 'l3', 'l4'],
          share: 1,
          alone: 1,
          rate: { tokens: 3, ticks: 5, burst: 2 },
        },
      ),
      locals: fc.constantFrom(0, 1, 2),
      keysMax: fc.constantFrom(1000, 2, 1),
      reportTicks: fc.constantFrom(6, 3),
      numbersAtOnce: fc.constantFrom(1, 3, 9),
      keys: similarNames(fc, 3),
    }),
  scope({ limits, locals, ...options }) {
    const setup: Setup = {
      ...replayed,
      ...limits,
      ...options,
      locals: replayed.locals.filter((_, index) => index + 1 === locals),
    };
    const { limiters, share, alone, rate } = limits;
    return {
      protocol: clusterOf(setup),
      condition: withinBound(setup),
      constants: {
        Limiter: new Set(limiters),
        Share: share,
        Alone: alone,
        Burst: rate.burst,
        Cost: rate.ticks,
        Gain: rate.tokens,
      },
    };
  },
  histories: 75,
});
