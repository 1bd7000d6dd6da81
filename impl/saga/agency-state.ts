/**
 * What the agency knows: each saga that has not ended, and the last request of each client. All of it follows from the
 * records that it has written.
 */

import { type RequestTable, recordRequest } from '../lib/client/request-table.ts';
import { sortedMap, withEntry } from '../lib/collections/sorted-map.ts';
import type { AgencyRecord, Asker, Ending, Setting, Trip } from './message.ts';

export interface Saga {
  readonly number: number;
  readonly asker: Asker;
  readonly trip: Trip;
  readonly phase: 'forward' | 'paid' | 'back';
  /** So many steps were asked for. */
  readonly asked: number;
  /** What the client will be told. */
  readonly result: Ending['result'];
  /** The steps that are compensated or confirmed. Not durable: after a crash the companies tell it again. */
  readonly closed: readonly number[];
}

interface Request {
  readonly number: number;
  /** Absent while its saga is running. */
  readonly ending?: Ending;
}

export interface Agency {
  readonly setting: Setting;
  /** The number of the last saga. */
  readonly last: number;
  /** Those that have not ended, oldest first. */
  readonly sagas: readonly Saga[];
  /** The last request of each client. */
  readonly requests: RequestTable<Request>;
}

/** Replaces all records of the agency before it. */
export interface AgencySnapshot extends Pick<Agency, 'last' | 'sagas'> {
  readonly type: 'snapshot';
  readonly requests: readonly (readonly [client: string, request: Request])[];
}

export function isAtPivot({ asked, trip }: Saga): boolean {
  return asked === trip.length;
}

export function mayGiveUp(saga: Saga): boolean {
  return saga.phase === 'forward' && !isAtPivot(saga);
}

export function oldestOf({ sagas, last }: Agency): number {
  return sagas[0]?.number ?? last + 1;
}

export function sagaOf({ sagas }: Agency, number: number): Saga | undefined {
  return sagas.find((saga) => saga.number === number);
}

export function withSaga(state: Agency, saga: Saga): Agency {
  const sagas = state.sagas.map((one) => (one.number === saga.number ? saga : one));
  return { ...state, sagas };
}

/** What a record means: also how the state is found again after a crash. */
export function withRecord(state: Agency, record: AgencyRecord | AgencySnapshot): Agency {
  if (record.type === 'snapshot')
    return {
      ...state,
      last: record.last,
      sagas: record.sagas,
      requests: sortedMap(record.requests),
    };
  if (record.type === 'begun') return withNew(state, record);
  const saga = sagaOf(state, record.saga);
  if (saga === undefined) return state;
  switch (record.type) {
    case 'advanced':
      return withSaga(state, { ...saga, asked: saga.asked + 1 });
    case 'decided':
      return withSaga(state, { ...saga, phase: 'paid' });
    case 'turned back':
      return withSaga(state, { ...saga, phase: 'back', result: record.result });
    case 'ended':
      return withEnding(state, saga);
  }
}

function withNew(state: Agency, record: Extract<AgencyRecord, { type: 'begun' }>): Agency {
  const { saga: number, asker, trip } = record;
  const saga: Saga = {
    number,
    asker,
    trip,
    phase: 'forward',
    asked: 1,
    result: 'booked',
    closed: [],
  };
  return {
    ...state,
    last: number,
    sagas: [...state.sagas, saga],
    requests: recordRequest(state.requests, asker.client, { number: asker.request }),
  };
}

/** Its client may have gone on to another request. */
function withEnding(state: Agency, { number, asker, result, asked: steps }: Saga): Agency {
  const { client, request } = asker;
  const isLast = state.requests.get(client)?.number === request;
  return {
    ...state,
    sagas: state.sagas.filter((saga) => saga.number !== number),
    requests: isLast
      ? withEntry(state.requests, client, { number: request, ending: { result, steps } })
      : state.requests,
  };
}
