/** Checks the shape of a model's `soak`. Node does not check types, and a misspelled field would check nothing. */

import type { SoakScope } from '../model/soak-scope.ts';
import { stressConditions } from '../model/stress-scope.ts';
import { lastingFaultKinds } from './lasting-fault.ts';
import { boundNames, lastingFaultsOf, transientFaultKinds } from './plan.ts';
import { SoakError } from './soak-error.ts';

const stressFields = ['build', 'adaptsToDelay', 'servesWithout', 'waived', 'keptOptions'];

const fields = [
  'draw',
  'memory',
  'cluster',
  'servers',
  'options',
  'delayTicks',
  'syncTicks',
  'load',
  'thinkTicks',
  'arrivalTicks',
  'giveUpTicks',
  'isSuccess',
  'isProgress',
  'operator',
  'operatorTicks',
  'finalReads',
  'faults',
  'survives',
  'recoversFrom',
  'stress',
  'bounds',
  'checks',
  'object',
  'condition',
  'invariants',
  'stepProperties',
  'timed',
  'ticks',
  'settleTicks',
  'runs',
  'successesMin',
] as const satisfies readonly (keyof SoakScope)[];

/** Throws SoakError for the first mistake. */
export function validateScope(soak: SoakScope): void {
  requireKnown('soak', Object.keys(soak), fields);
  if (typeof soak.cluster !== 'function') throw new SoakError('soak.cluster must be a function');
  if (typeof soak.bounds !== 'object' || soak.bounds === null)
    throw new SoakError('soak.bounds must be an object');
  requireKnown('soak.bounds', Object.keys(soak.bounds), boundNames);
  requireKnown('soak.faults.kinds', soak.faults?.kinds ?? [], transientFaultKinds);
  requireKnown('soak.stress', Object.keys(soak.stress ?? {}), stressFields);
  requireKnown('soak.stress.waived', Object.keys(soak.stress?.waived ?? {}), stressConditions);
  for (const { name, kind, begin, blocks } of lastingFaultsOf(soak)) {
    if (kind !== undefined) requireKnown('soak', [kind], lastingFaultKinds);
    else if (begin === undefined && blocks === undefined)
      throw new SoakError(`soak: the lasting fault "${name}" needs a kind, begin or blocks`);
  }
  for (const check of soak.checks ?? [])
    if (!('withinTicks' in check))
      requireKnown(
        `the check "${check.name}"`,
        [check.at],
        ['always', 'end of load', 'rest', 'end'],
      );
  if (!((soak.operatorTicks ?? 1) > 0)) throw new SoakError('soak.operatorTicks must be positive');
}

function requireKnown(where: string, names: readonly string[], known: readonly string[]): void {
  for (const name of names)
    if (!known.includes(name))
      throw new SoakError(`${where} has "${name}", which is not one of: ${known.join(', ')}`);
}
