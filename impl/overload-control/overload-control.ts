/** The protocol: clients, a load shedder, and the stages behind it. */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withFallbackClock } from '../lib/fallback-clock.ts';
import { withOptions } from '../lib/option-classes.ts';
import { checkDurations, checkNonNegative, checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type ShedderProgram, shedderProgram } from './load-shedder.ts';
import type { Setting } from './message.ts';
import { overloadControlShapes } from './shapes.ts';
import { type StageProgram, stageProgram } from './stage.ts';

export type OverloadProgram = ClientProgram | ShedderProgram | StageProgram;

/** Throws RangeError, naming the option, if the options cannot work. */
export function overloadControl(setting: Setting): Protocol<OverloadProgram> {
  checkSetting(setting);
  const { clients, door, stages, ...limits } = setting;
  const programs = new Programs<OverloadProgram>([
    ...clients.map((client) => [client, clientProgram(setting)] as const),
    [door, withFallbackClock(shedderProgram(setting), { ticks: () => 0 })],
    ...stages.map(({ name, workTicks }, index) => {
      const previous = stages[index - 1]?.name ?? door;
      const next = stages[index + 1]?.name;
      const program = stageProgram({ ...limits, previous, next, workTicks });
      return [name, program] as const;
    }),
  ]);
  const checked = validated(
    { ...protocolOf('overload-control', programs, clients), readsClock: true, storesTimes: false },
    overloadControlShapes,
  );
  return withOptions(checked, setting, {
    fixed: ['door', 'stages'],
    changeable: [
      'clients',
      'limit',
      'learning',
      'beatTicks',
      'renewTicks',
      'patienceTicks',
      'lineMax',
      'longWait',
      'shortWait',
    ],
  });
}

function checkSetting({ stages, learning, renewTicks = 1, ...setting }: Setting): void {
  const { limit, lineMax, longWait, shortWait, beatTicks, patienceTicks } = setting;
  const { limitMax = limit, targetBeats = 0 } = learning ?? {};
  checkPositive({ stages: stages.length, limit, limitMax, lineMax, longWait, shortWait });
  checkDurations({ beatTicks, renewTicks, patienceTicks });
  checkNonNegative({ targetBeats });
  for (const { workTicks } of stages) checkNonNegative({ workTicks });
  if (shortWait > longWait) throw new RangeError('shortWait must not exceed longWait');
  if (stages.reduce((sum, { workTicks }) => sum + workTicks, 0) >= patienceTicks)
    throw new RangeError('patienceTicks must exceed the workTicks of all stages');
}
