/**
 * A metrics pipeline with SLO-based alerting: hosts push counts to a collector, which pages
 * engineers when the error budget burns too fast.
 */

import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkDurations } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import type { Objective } from './burn-rate.ts';
import { type CollectorProgram, collectorProgram } from './collector.ts';
import { type EngineerProgram, engineerProgram } from './engineer.ts';
import { type HostProgram, hostProgram } from './host.ts';
import type { Setting } from './message.ts';
import { sloAlertingShapes } from './shapes.ts';

export type SloAlertingProgram = CollectorProgram | HostProgram | EngineerProgram;

/** Throws RangeError, naming the option, if the options cannot work. */
export function sloAlerting(setting: Setting): Protocol<SloAlertingProgram> {
  const { collector, hosts, engineers, services, error, pushTicks, beatTicks } = setting;
  if (!(error > 0 && error < 1)) throw new RangeError('error must be between 0 and 1');
  checkDurations({ pushTicks, beatTicks });
  for (const objective of services.values()) if (objective) checkObjective(objective);
  const ofCollector = collectorProgram(setting);
  const ofHost = hostProgram(setting);
  const ofEngineer = engineerProgram(setting);
  const protocol: Protocol<SloAlertingProgram> = {
    name: 'slo-alerting',
    nodes: [collector, ...hosts, ...engineers],
    clients: [...hosts, ...engineers],
    program(node) {
      if (node === collector) return ofCollector;
      return hosts.includes(node) ? ofHost : ofEngineer;
    },
  };
  const checked = inPieces(validated(protocol, sloAlertingShapes(setting)));
  return withOptions(checked, setting, {
    fixed: ['hosts', 'services', 'error', 'beatTicks', 'collector'],
    changeable: ['engineers', 'pushTicks'],
    growing: ['hosts'],
  });
}

function checkObjective({ oneIn, requestsLeast, rules }: Objective): void {
  if (!(oneIn > 0)) throw new RangeError('oneIn must be above 0');
  if (!(requestsLeast > 0)) throw new RangeError('requestsLeast must be above 0');
  for (const { burn, long, short } of rules) {
    if (![long, short].every(Number.isSafeInteger) || short < 1 || long < short)
      throw new RangeError(
        'windows must be whole numbers, and the short one at least 1 and at most the long one',
      );
    if (!(burn > 0)) throw new RangeError('burn must be above 0');
  }
}
