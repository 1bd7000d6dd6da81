/**
 * A metrics pipeline with SLO-based alerting: hosts push counts to a collector, which pages engineers when the error budget burns
 * too fast.
 */

import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type CollectorProgram, collectorProgram } from './collector.ts';
import { type EngineerProgram, engineerProgram } from './engineer.ts';
import { type HostProgram, hostProgram } from './host.ts';
import type { Setting } from './message.ts';
import { sloAlertingShapes } from './shapes.ts';

export type SloAlertingProgram = CollectorProgram | HostProgram | EngineerProgram;

/** Throws RangeError for an invalid error or window. */
export function sloAlerting(setting: Setting): Protocol<SloAlertingProgram> {
  const { collector, hosts, engineers, services, error } = setting;
  if (!(error > 0 && error < 1)) throw new RangeError('error must be between 0 and 1');
  for (const objective of services.values())
    for (const { long, short } of objective?.rules ?? [])
      if (![long, short].every(Number.isSafeInteger) || short < 1 || long < short)
        throw new RangeError('windows must be whole numbers, and the short one at least 1');
  const [ofCollector, ofHost] = [collectorProgram(setting), hostProgram(setting)];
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
  });
}
