/** An agency that books trips, and the companies that sell their parts. */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { checkChoice, checkPositive } from '../lib/validation/options.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type AgencyProgram, agencyProgram } from './agency.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type CompanyProgram, companyProgram } from './company.ts';
import { type CompensationOrder, defaultTicks, type Setting, type Ticks } from './message.ts';
import { sagaShapes } from './shapes.ts';

export type SagaProgram = AgencyProgram | CompanyProgram | ClientProgram;

/** The servers need not know the clients. */
export interface Parties extends Omit<Setting, 'compensation' | 'ticks'> {
  /** For the trips that name no order. Default: `parallel`. */
  readonly compensation?: CompensationOrder;
  readonly ticks?: Partial<Ticks>;
  readonly clients: readonly NodeId[];
}

/** Throws RangeError for an invalid option. */
export function saga({
  clients,
  compensation = 'parallel',
  ...given
}: Parties): Protocol<SagaProgram> {
  const setting = { ...given, compensation, ticks: { ...defaultTicks, ...given.ticks } };
  checkPositive({ sagasMax: setting.sagasMax, ...setting.ticks });
  checkChoice('compensation', compensation, ['reverse', 'parallel']);
  const stocks = [...setting.companies.values()].flatMap((stock) => [...stock]);
  for (const [item, count] of stocks) {
    if (!(count >= 0)) throw new RangeError(`companies: the stock of ${item} must be at least 0`);
  }
  const programs = new Programs<SagaProgram>([
    [setting.agency, agencyProgram(setting)],
    ...[...setting.companies].map(([name, stock]) => [name, companyProgram(stock)] as const),
    ...clients.map((client) => [client, clientProgram(setting)] as const),
  ]);
  const checked = inPieces(validated(protocolOf('saga', programs, clients), sagaShapes));
  return withOptions(checked, setting, {
    fixed: ['agency', 'companies', 'sagasMax', 'compensation'],
    changeable: ['ticks'],
  });
}
