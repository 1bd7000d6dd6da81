/** The settings that random histories draw. */
import { defineSettings, similarNames } from 'lockstep/model';
import { clusterOf, replayed, type Setup, stagesWith } from './scopes.ts';

export const settings = defineSettings({
  keptOptions: ['lineMax'],
  draw: (fc) =>
    fc.record({
      // Each distinct choice compiles the specifications again, so the sizes come in a few
      // combinations.
      sizes: fc.constantFrom(
        { workTicks: [3], capacity: 1, lineMax: 1, longWait: 2, shortWait: 2 },
        { workTicks: [9], capacity: 1, lineMax: 20, longWait: 3, shortWait: 2 },
        { workTicks: [7], capacity: 5, lineMax: 3, longWait: 4, shortWait: 2 },
        { workTicks: [2, 8], capacity: 2, lineMax: 2, longWait: 4, shortWait: 3 },
        { workTicks: [6, 1, 3], capacity: 3, lineMax: 3, longWait: 3, shortWait: 2 },
      ),
      // 0 fixes the limit at the capacity.
      targetBeats: fc.constantFrom(0, 1, 2),
      startsFull: fc.boolean(),
      beatTicks: fc.constantFrom(5, 2),
      renewTicks: fc.constantFrom(23, 37),
      clients: similarNames(fc, 5, { stem: 'client' }),
    }),
  scope({ sizes: { workTicks, capacity, ...queue }, targetBeats, startsFull, ...options }) {
    const { learning: _, ...fixed } = replayed;
    const { beatTicks, renewTicks } = options;
    // At each stage a request may wait for two renewals, and for all requests that are inside.
    const inside = workTicks.length * capacity;
    const stageTicks = 2 * renewTicks + inside * (Math.max(...workTicks) + 2);
    const setup: Setup = {
      ...fixed,
      ...queue,
      ...options,
      stages: stagesWith(workTicks),
      limit: startsFull || targetBeats === 0 ? capacity : 1,
      ...(targetBeats > 0 && { learning: { targetBeats, limitMax: capacity } }),
      patienceTicks: queue.longWait * beatTicks + workTicks.length * stageTicks,
    };
    return {
      protocol: clusterOf(setup),
      constants: {
        Limit: inside,
        MaxQueue: queue.lineMax,
        LongWait: queue.longWait,
        ShortWait: queue.shortWait,
        'Backpressure!Last': workTicks.length,
        Room: capacity,
      },
    };
  },
  histories: 70,
});
