/** The client history, checked level by level. How stale a bounded read may be is a timed property: see timed.ts. */
import type { Condition } from 'lockstep/model';
import { judgeLevel, promised } from './guarantees.ts';
import { levels } from './workload.ts';

export const eachLevel: Condition = {
  name: 'consistent at the level of each read',
  judge({ world, steps }) {
    // In a simulated run without a clock, timers fire at any time, so drift is unbounded.
    const hasClocks = world.clock !== undefined || steps.length === 0;
    const verdicts = levels.map((level) =>
      judgeLevel(world.history, level, promised[level === 'lease' && !hasClocks ? 'any' : level]),
    );
    return (
      verdicts.find(({ verdict }) => verdict === 'violation') ??
      verdicts.find(({ verdict }) => verdict === 'unknown') ?? { verdict: 'ok' }
    );
  },
};
