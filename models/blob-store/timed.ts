/** The durations of the blob store. Raft's own model checks those of the manager and its client. */
import { notBefore, type TimedProperty, within } from 'lockstep/model';
import type { FrontEnd } from '../../impl/blob-store/front-end-state.ts';
import { isTimer } from '../lib/step-io.ts';
import { type Cluster, isCustodian, isFrontEnd, sent } from './cluster.ts';
import { awaitsStorage } from './front-end-properties.ts';

export function timedFor({ storageTicks, scanTicks }: Cluster): readonly TimedProperty[] {
  const appliesTo = (_: unknown, node: string): boolean => isFrontEnd(node);
  const ofStorage = [
    within<FrontEnd>('a front end waits for extent nodes at most `storageTicks`', {
      appliesTo,
      pending: awaitsStorage,
      closes: (step) => sent(step, 'Append', 'Read').length > 0,
      ticks: storageTicks,
    }),
    notBefore<FrontEnd>('a request to an extent node does not time out before `storageTicks`', {
      appliesTo,
      opens: (step) => sent(step, 'Append', 'Read').length > 0,
      forbids: (step) => isTimer(step, 'storage'),
      ticks: storageTicks,
    }),
  ];
  if (scanTicks === Infinity) return ofStorage;
  return [
    ...ofStorage,
    within('the custodian scans in every period', {
      appliesTo: (_, node) => isCustodian(node),
      pending: () => true,
      closes: (step) => isTimer(step, 'scan'),
      ticks: scanTicks,
    }),
    notBefore('the custodian scans at most once in a period', {
      opens: (step) => isTimer(step, 'scan'),
      forbids: (step) => isTimer(step, 'scan'),
      ticks: scanTicks,
    }),
  ];
}
