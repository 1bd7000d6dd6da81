/** An agency that books trips, and the companies at which it does, configured. */

import { protocolOf } from '../lib/define-protocol.ts';
import { inPieces } from '../lib/pieces/in-pieces.ts';
import { validated } from '../lib/validation/validated.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import { type AgencyProgram, agencyProgram } from './agency.ts';
import { type ClientProgram, clientProgram } from './client.ts';
import { type CompanyProgram, companyProgram } from './company.ts';
import type { Setting } from './message.ts';
import { sagaShapes } from './shapes.ts';

export type SagaProgram = AgencyProgram | CompanyProgram | ClientProgram;

/** There may be any number of clients, and nobody has to know them. */
export interface Parties extends Setting {
  readonly clients: readonly NodeId[];
}

export function saga({ clients, ...setting }: Parties): Protocol<SagaProgram> {
  const programs = new Map<string, SagaProgram>([
    [setting.agency, agencyProgram(setting)],
    ...[...setting.companies].map(([name, stock]) => [name, companyProgram(stock)] as const),
    ...clients.map((client) => [client, clientProgram(setting)] as const),
  ]);
  return inPieces(validated(protocolOf('saga', programs, clients), sagaShapes));
}
