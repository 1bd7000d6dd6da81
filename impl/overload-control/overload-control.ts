/** The protocol: clients, a load shedder, and the stages behind it. */

import { protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type ShedderProgram, shedderProgram } from './load-shedder.ts';
import type { Setting } from './message.ts';
import { overloadControlShapes } from './shapes.ts';
import { type StageProgram, stageProgram } from './stage.ts';

export type OverloadProgram = ClientProgram | ShedderProgram | StageProgram;

export function overloadControl(setting: Setting): Protocol<OverloadProgram> {
  const { clients, door, stages, ...limits } = setting;
  const programs = new Map<NodeId, OverloadProgram>([
    ...clients.map((client) => [client, clientProgram(setting)] as const),
    [door, shedderProgram(setting)],
    ...stages.map(({ name, workTicks }, index) => {
      const [previous, next] = [stages[index - 1]?.name ?? door, stages[index + 1]?.name];
      const program = stageProgram({ ...limits, previous, next, workTicks });
      return [name, program] as const;
    }),
  ]);
  const checked = validated(
    protocolOf('overload-control', programs, clients),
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
