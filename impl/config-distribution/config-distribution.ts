/**
 * A small control plane configures a large data plane, through object stores. The design is that of
 * the Amazon Builders' Library: constant work, static stability, and the smaller service in control
 * of the pace.
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { type Shapes, validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { controlPlaneProgram } from './control-plane.ts';
import { type DistributionOptions, distributionSettings } from './options.ts';
import { proxyProgram } from './proxy.ts';
import { publication, reading } from './shapes.ts';
import { storeProgram } from './store.ts';

/**
 * The control plane takes `{ type: 'publish', changes: [[key, value or null], ...] }`, and gives
 * the new version. A proxy takes `{ type: 'read', keys }`, and gives `{ version, values }`. Throws
 * RangeError if an option is out of range.
 */
export function configDistribution(options: DistributionOptions): Protocol {
  const settings = distributionSettings(options);
  const { control, stores, proxies } = settings;
  const programs = new Programs();
  programs.set(control, controlPlaneProgram(settings));
  for (const store of stores) programs.set(store, storeProgram());
  for (const proxy of proxies) programs.set(proxy, proxyProgram(settings));
  const clients = [control, ...proxies] satisfies readonly NodeId[];
  const checked = validated(protocolOf('config-distribution', programs, clients), {
    operations: [
      [[control], publication],
      [proxies, reading],
    ],
  } satisfies Shapes);
  return withOptions(checked, settings, {
    fixed: ['mode', 'snapshotBytes', 'control', 'stores'],
    changeable: ['proxies', 'entriesMax', 'deltasMax', 'uploadTicks', 'pollTicks'],
  });
}
