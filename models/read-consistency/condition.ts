/** The client history, checked level by level. How stale a bounded read may be is a timed property: see timed.ts. */
import type { Condition, FinishedRun, RecordedOperation } from 'lockstep/model';
import { judgeLevel, promised } from './guarantees.ts';
import { levels } from './workload.ts';

/** A crash ends a client's session, so the client gets a new name. The history alone does not show the crash of an idle client. */
function bySession({ world, steps }: FinishedRun): readonly RecordedOperation[] {
  const worlds = new Map(steps.map(({ before }) => [before.time, before]));
  return world.history.map((entry) => {
    const crashes = worlds.get(entry.invoke)?.nodes.get(entry.process)?.crashes ?? 0;
    return crashes === 0 ? entry : { ...entry, process: `${entry.process} after crash ${crashes}` };
  });
}

export const eachLevel: Condition = {
  name: 'consistent at the level of each read',
  judge({ world, steps }) {
    // In a simulated run without a clock, timers fire at any time, so drift is unbounded.
    const hasClocks = world.clock !== undefined || steps.length === 0;
    const history = bySession({ world, steps });
    const verdicts = levels.map((level) =>
      judgeLevel(history, level, promised[level === 'lease' && !hasClocks ? 'any' : level]),
    );
    return (
      verdicts.find(({ verdict }) => verdict === 'violation') ??
      verdicts.find(({ verdict }) => verdict === 'unknown') ?? { verdict: 'ok' }
    );
  },
};
