/**
 * The agency is the orchestrator. It writes down where each saga is before a command leaves, and goes on from there after a
 * crash. It repeats its commands until they are answered, and never takes silence for a failure.
 */

import { isNewRequest } from '../lib/client/request-table.ts';
import { cancelTimer, persist, send, setTimer } from '../lib/effects.ts';
import { timerParts } from '../lib/timer-name.ts';
import type { Program, Step } from '../protocol.ts';
import {
  type Agency,
  type AgencySnapshot,
  isAtPivot,
  mayGiveUp,
  oldestOf,
  type Saga,
  sagaOf,
  withRecord,
  withSaga,
} from './agency-state.ts';
import {
  type AgencyRecord,
  type Asker,
  type Message,
  type MessageOf,
  type SagaEffect,
  type Setting,
  type StepId,
  ticks,
} from './message.ts';

type AgencyStep = Step<Agency, SagaEffect> | undefined;

/** @spec Saga!Begin */
export function begin(state: Agency, { source, request, trip }: MessageOf<'Book'>): AgencyStep {
  const saga = state.last + 1;
  if (saga - oldestOf(state) >= state.setting.sagasMax) return undefined;
  return move(state, { type: 'begun', saga, asker: { client: source, request }, trip });
}

/** @spec Saga!Advance */
export function advance(state: Agency, saga: Saga): AgencyStep {
  if (isAtPivot(saga)) return undefined;
  return move(state, { type: 'advanced', saga: saga.number });
}

/** From here on the trip is booked, whatever happens.
 *  @spec Saga!Decide */
export function decide(state: Agency, saga: Saga): AgencyStep {
  return move(state, { type: 'decided', saga: saga.number });
}

/** @spec Saga!TurnBack */
export function turnBack(state: Agency, saga: Saga, result: 'refused' | 'conflict'): AgencyStep {
  return move(state, { type: 'turned back', saga: saga.number, result });
}

/**
 * Nobody knows whether the step was done, or will be: it is compensated, too. At the pivot the saga has no such choice.
 * @spec Saga!GiveUp
 */
export function giveUp(state: Agency, saga: Saga): AgencyStep {
  if (!mayGiveUp(saga)) return undefined;
  return move(state, { type: 'turned back', saga: saga.number, result: 'too slow' });
}

/** Every company that was asked knows how it ended.
 *  @spec Saga!End */
export function end(state: Agency, { number, closed, asked, asker }: Saga): AgencyStep {
  if (closed.length < asked) return undefined;
  const record = { type: 'ended', saga: number } as const;
  const next = withRecord(state, record);
  return {
    state: next,
    effects: [persist(record), cancelTimer(`retry ${number}`), ...answer(next, asker)],
  };
}

/** First the record, then the commands that follow from it. */
function move(state: Agency, record: AgencyRecord): AgencyStep {
  const next = withRecord(state, record);
  const saga = sagaOf(next, record.saga);
  return { state: next, effects: [persist(record), ...(saga ? work(next, saga) : [])] };
}

/** What a saga is at, from now on. */
function work(state: Agency, saga: Saga): readonly SagaEffect[] {
  const patience = `patience ${saga.number}`;
  return [
    ...ask(state, saga),
    mayGiveUp(saga) ? setTimer(patience, ticks.patience) : cancelTimer(patience),
  ];
}

/** Now, and from time to time. */
function ask(state: Agency, saga: Saga): readonly SagaEffect[] {
  return [
    ...saga.trip.flatMap((_, index) => command(state, saga, index + 1)),
    setTimer(`retry ${saga.number}`, ticks.retry),
  ];
}

/** On the way forward the last step is asked for; then all of them are closed, at the same time. */
function command(state: Agency, saga: Saga, step: number): readonly SagaEffect[] {
  const { number, trip, phase, asked, closed } = saga;
  const wanted = trip[step - 1];
  if (wanted === undefined || step > asked || closed.includes(step)) return [];
  const { company: dest, item, amount } = wanted;
  const content = {
    source: state.setting.agency,
    dest,
    saga: number,
    step,
    item,
    amount,
    oldest: oldestOf(state),
  };
  if (phase !== 'forward')
    return [send({ type: phase === 'paid' ? 'Confirm' : 'GiveBack', ...content })];
  return step === asked ? [send({ type: 'Take', ...content, isPivot: isAtPivot(saga) })] : [];
}

/** A company has done what it was asked for last, or refused it. What it says of earlier steps is old. */
function hear(
  state: Agency,
  { type, saga: number, step }: MessageOf<'Taken' | 'Refused' | 'Conflict'>,
): AgencyStep {
  const saga = sagaOf(state, number);
  if (saga?.phase !== 'forward' || saga.asked !== step) return undefined;
  if (type !== 'Taken') return turnBack(state, saga, type === 'Refused' ? 'refused' : 'conflict');
  return advance(state, saga) ?? decide(state, saga);
}

function close(state: Agency, { saga: number, step }: StepId): AgencyStep {
  const saga = sagaOf(state, number);
  if (saga === undefined || saga.closed.includes(step)) return undefined;
  const closer = { ...saga, closed: [...saga.closed, step] };
  return end(state, closer) ?? { state: withSaga(state, closer), effects: [] };
}

/** A duplicate request gets the same reply again, and a stale one gets none. */
function serve(state: Agency, message: MessageOf<'Book'>): AgencyStep {
  const { source: client, request } = message;
  if (isNewRequest(state.requests, client, request)) return begin(state, message);
  return { state, effects: answer(state, { client, request }) };
}

/** Nothing as long as the saga is under way. */
function answer(
  { requests, setting }: Agency,
  { client: dest, request }: Asker,
): readonly SagaEffect[] {
  const last = requests.get(dest);
  if (last?.number !== request || last.ending === undefined) return [];
  return [send({ type: 'Ended', source: setting.agency, dest, request, ending: last.ending })];
}

function fire(state: Agency, timer: string): AgencyStep {
  const [due, number] = timerParts(timer);
  const saga = sagaOf(state, Number(number));
  if (saga === undefined) return undefined;
  return due === 'patience' ? giveUp(state, saga) : { state, effects: ask(state, saga) };
}

export type AgencyProgram = Program<
  Agency,
  Message,
  AgencyRecord | AgencySnapshot,
  never,
  never,
  SagaEffect
>;

export function agencyProgram(setting: Setting): AgencyProgram {
  const empty: Agency = { setting, last: 0, sagas: [], requests: new Map() };
  return {
    start(_self, records) {
      const state = records.reduce(withRecord, empty);
      return { state, effects: state.sagas.flatMap((saga) => work(state, saga)) };
    },
    compacted(_self, records) {
      const { last, sagas, requests } = records.reduce(withRecord, empty);
      return [{ type: 'snapshot', last, sagas, requests: [...requests] }];
    },
    receive(state, message) {
      switch (message.type) {
        case 'Book':
          return serve(state, message);
        case 'Taken':
        case 'Refused':
        case 'Conflict':
          return hear(state, message);
        case 'Closed':
          return close(state, message);
        default:
          return undefined;
      }
    },
    timeout: fire,
  };
}
