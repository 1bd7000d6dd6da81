/** Progressive rollout: an orchestrator upgrades hosts in waves, and two flag services control features at run time. */

import { protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type BoardProgram, boardProgram } from './board.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type HostProgram, hostProgram } from './host.ts';
import { type OrchestratorProgram, orchestratorProgram } from './orchestrator.ts';
import type { RolloutSetting } from './orchestrator-state.ts';
import type { Application } from './page.ts';
import { progressiveRolloutShapes } from './shapes.ts';

export type RolloutProgram = OrchestratorProgram | HostProgram | BoardProgram | ClientProgram;

export interface RolloutOptions extends RolloutSetting {
  /** The flag services: one for the percentages, and one for the kill switches. */
  readonly share: NodeId;
  readonly switch: NodeId;
  readonly clients: readonly NodeId[];
  readonly application: Application;
}

/** The earlier name of `RolloutOptions`. @public */
export type Parties = RolloutOptions;

export function progressiveRollout(options: RolloutOptions): Protocol<RolloutProgram> {
  const { share, switch: killSwitch, clients, application, ...setting } = options;
  const { orchestrator, first, waves } = setting;
  const hosts = waves.flat();
  const host = hostProgram({ orchestrator, first, application });
  const programs = new Map<NodeId, RolloutProgram>([
    [orchestrator, orchestratorProgram(setting)],
    [share, boardProgram({ board: 'share', hosts })],
    [killSwitch, boardProgram({ board: 'switch', hosts })],
    ...hosts.map((name) => [name, host] as const),
    ...clients.map((name) => [name, clientProgram(hosts)] as const),
  ]);
  const checked = inPieces(
    validated(
      protocolOf('progressive-rollout', programs, clients),
      progressiveRolloutShapes(options),
    ),
  );
  return withOptions(checked, options, {
    fixed: ['orchestrator', 'share', 'switch', 'first', 'waves', 'application'],
    changeable: [
      'clients',
      'spare',
      'errorPercentMax',
      'bakeTicks',
      'patienceTicks',
      'checksHealth',
    ],
  });
}
