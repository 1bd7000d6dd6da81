/**
 * Progressive rollout: an orchestrator upgrades hosts in waves, and two flag services control
 * features at run time.
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkDurations, checkNonNegative, checkPositive } from '../lib/validation/options.ts';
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
  /** Hosts of `waves` that are gone for good, and must stay down. No node waits for them. */
  readonly removedHosts?: readonly NodeId[];
}

/** The earlier name of `RolloutOptions`. @public */
export type Parties = RolloutOptions;

/** Throws RangeError, naming the option, if the options cannot work. */
export function progressiveRollout(options: RolloutOptions): Protocol<RolloutProgram> {
  const {
    share,
    switch: killSwitch,
    clients,
    application,
    removedHosts = [],
    ...setting
  } = options;
  checkOptions(options);
  const { orchestrator, first } = setting;
  const waves = setting.waves.map((wave) => wave.filter((name) => !removedHosts.includes(name)));
  const hosts = waves.flat();
  const host = hostProgram({ orchestrator, first, application });
  const programs = new Programs<RolloutProgram>([
    [orchestrator, orchestratorProgram({ ...setting, waves })],
    [share, boardProgram({ board: 'share', hosts })],
    [killSwitch, boardProgram({ board: 'switch', hosts })],
    ...setting.waves.flat().map((name) => [name, host] as const),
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
      'errorsMin',
      'removedHosts',
      'bakeTicks',
      'patienceTicks',
      'checksHealth',
    ],
  });
}

function checkOptions({
  waves,
  removedHosts = [],
  errorsMin = 1,
  ...options
}: RolloutOptions): void {
  const { spare, bakeTicks, patienceTicks, errorPercentMax } = options;
  checkPositive({ spare, errorsMin });
  checkDurations({ patienceTicks });
  checkNonNegative({ bakeTicks });
  if (!(errorPercentMax >= 0 && errorPercentMax <= 100))
    throw new RangeError('errorPercentMax must be from 0 to 100');
  const hosts = waves.flat();
  if (new Set(hosts).size < hosts.length) throw new RangeError('waves has a host twice');
  if (removedHosts.some((host) => !hosts.includes(host)))
    throw new RangeError('removedHosts must be hosts of waves');
  if (hosts.every((host) => removedHosts.includes(host)))
    throw new RangeError('waves must have a host that is not in removedHosts');
}
