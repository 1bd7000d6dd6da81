/**
 * The clusters of random histories. The fixed one has the defaults; the drawn ones vary every
 * option and the names of the paths.
 */
import { defineSettings, type FastCheck, similarNames, type World } from 'lockstep/model';
import { http } from '../../impl/http/http.ts';
import type { Tuning } from '../../impl/http/options.ts';
import { withoutDefaults } from '../lib/documented-defaults.ts';
import { resourcesOf } from './resources.ts';
import { clients, documented, server } from './scope.ts';
import { timedOf } from './timed.ts';

const draw = (fc: FastCheck) =>
  fc.record({
    paths: similarNames(fc, 2),
    secondTicks: fc.constantFrom(3, 1, 7, null),
    options: fc.record({
      workMax: fc.constantFrom(3, 1, 2, 4),
      hasLifecycle: fc.constantFrom(true, true, true, false),
      numbersAtOnce: fc.constantFrom(1, 2, 9),
      timeoutTicks: fc.constantFrom(40, 6, 17),
      workTicks: fc.constantFrom(2, 1, 5),
      limitTicks: fc.constantFrom(10, 4, 23),
      idleTicks: fc.constantFrom(100, 3, 8),
    }),
  });

export const settings = defineSettings({
  draw,
  histories: 80,
  scope: ({ options, secondTicks }) => ({
    protocol: http({
      clients,
      server,
      ...withoutDefaults<Tuning>(options, documented),
      workMax: options.workMax,
      ...(secondTicks !== null && { secondTicks }),
    }),
    constants: { WorkMax: options.workMax, HasLifecycle: options.hasLifecycle },
    object: resourcesOf(options),
    timed: timedOf(options),
  }),
});

export function pathsOf(world: World): readonly string[] {
  return settings.of(world)?.paths ?? ['a', 'b'];
}
