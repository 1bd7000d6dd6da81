/** Bugs with a history: how trips are half booked, booked twice, or paid and cancelled, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const agency = 'impl/saga/agency.ts';
const agencyState = 'impl/saga/agency-state.ts';
const company = 'impl/saga/company.ts';
const book = 'Richardson 2018, section';

export const mutants: readonly Mutant[] = [
  {
    name: 'a company forgets a compensation that came before its command',
    source:
      'an empty compensation that leaves no mark: the command hangs, and is done when it comes',
    code: [
      patch(
        company,
        'giveBack',
        `return write(state, command, 'void')`,
        `return { state, effects: [send({ type: 'Closed', source: state.self, dest: command.source,
          saga: command.saga, step: command.step })] }`,
      ),
    ],
    shownBy: 'the command that arrives after its compensation',
    spec: brokenSpec('MCSagaBrokenLate.cfg', 'AllOrNothingInv'),
  },
  {
    name: 'a timeout is taken for a failure',
    source: 'a step without an answer is not compensated',
    code: [patch(agency, 'end', 'closed.length < asked', 'closed.length < asked - 1')],
    shownBy:
      'the timeout that is taken for a failure: the hotel has the booking, and its answer is lost',
    spec: brokenSpec('MCSagaBrokenTimeout.cfg', 'AllOrNothingInv'),
  },
  {
    name: 'a trip is given up while it may be paid',
    source: `${book} 4.3.2: there is no way back from the pivot`,
    code: [patch(agencyState, 'mayGiveUp', '&& !isAtPivot(saga)', '')],
    shownBy: 'refine',
    spec: brokenSpec('MCSagaBrokenPivot.cfg', 'AfterPivotNoCompensationInv'),
  },
  {
    name: 'what a saga has taken counts as sold at once',
    source: `${book} 4.3.1: dirty reads, for want of a semantic lock`,
    code: [patch(company, 'take', `isPivot ? 'final' : 'held'`, `'final'`)],
    shownBy: 'Bob looks at a flight whose last seat is neither free nor sold',
    spec: brokenSpec('MCSagaBrokenNoLock.cfg', 'NoDirtyReadUnderSemanticLockInv'),
  },
  {
    name: 'Bob is refused for a seat that is given back',
    source: `${book} 4.3.1: somebody acts on what is not final`,
    code: [patch(company, 'refuse', 'saga !== command.saga', 'false')],
    shownBy: 'Bob wants the seat that Alice may give back: he waits, and gets it',
    spec: brokenSpec('MCSagaBrokenDirtyRefusal.cfg', 'NoDirtyReadUnderSemanticLockInv'),
  },
  {
    name: 'a command that comes again is done again',
    source: `${book} 3.3.6: participants have to be idempotent`,
    code: [
      patch(company, 'take', 'if (markOf(state, command) !== undefined) return undefined;', ''),
    ],
    shownBy: 'refine',
    spec: brokenSpec('MCSagaBrokenAgain.cfg', 'ExactlyOncePerStepInv'),
  },
  {
    name: 'the whole trip is compensated, whatever was asked for',
    source: 'Garcia-Molina and Salem 1987: only what may have been done is compensated',
    code: [patch(agency, 'command', 'step > asked || ', `(phase !== 'back' && step > asked) || `)],
    shownBy: 'the hotel is full, and the seat in the flight is given back',
    spec: brokenSpec('MCSagaBrokenUnasked.cfg', 'CompensationOnlyAfterPossibleExecInv'),
  },
  {
    name: 'sagas wait for each other for ever',
    source: 'semantic locks without a timeout',
    code: [patch(agency, 'work', 'mayGiveUp(saga)', 'false')],
    shownBy: 'the command that arrives after its compensation',
    spec: brokenSpec('MCSagaBrokenPatient.cfg', 'EverySagaEndsProp'),
  },
  {
    name: 'a command leaves before the agency has written it down',
    source: 'after a crash another trip gets the number, and is told what was done for this one',
    code: [
      patch(
        agency,
        'move',
        `[persist(record), ...(saga ? work(next, saga) : [])]`,
        `[...(saga ? work(next, saga) : []), persist(record)]`,
      ),
    ],
    shownBy: 'refine',
  },
  {
    name: 'companies forget trips that are under way',
    source: 'what was done is remembered for some time, and not until the saga has ended',
    code: [patch(agencyState, 'oldestOf', 'sagas[0]', 'sagas.at(-1)')],
    shownBy: 1,
  },
  {
    name: 'a request that comes again books another trip',
    source: 'Helland, Life beyond Distributed Transactions, CIDR 2007: messages that are retried',
    code: [
      patch(agency, 'serve', 'if (isNewRequest(state.requests, client, request))', 'if (true)'),
    ],
    shownBy: 'a client that was not answered asks again, and one trip is booked',
  },
  {
    name: 'a pivot is refused for a seat that is only held',
    source: `${book} 4.3.1: the client is told that a seat is sold out, and then it is free`,
    code: [
      patch(
        company,
        'refuse',
        'saga !== command.saga',
        '!command.isPivot && saga !== command.saga',
      ),
    ],
    shownBy: 16,
  },
  {
    name: 'two pivots wait for each other',
    source:
      'Rosenkrantz, Stearns and Lewis 1978: waiting is free of deadlocks only in one order of age',
    code: [patch(company, 'conflict', 'saga < command.saga', 'saga !== command.saga')],
    shownBy: 'two pivots want what the other trip holds, and the older trip turns back',
    spec: brokenSpec('MCSagaBrokenPivotsWait.cfg', 'EverySagaEndsProp'),
  },
  {
    name: 'a step is known by its saga and its item',
    source:
      'an idempotency key that is too coarse: a trip with two seats gets one, and is told it has both',
    code: [
      patch(
        company,
        'markOf',
        '{ saga, step }: StepId',
        '{ saga, item }: StepId & { item: string }',
      ),
      patch(
        company,
        'markOf',
        'find((one) => one.saga === saga && one.step === step)',
        'findLast((one) => one.saga === saga && one.item === item)',
      ),
    ],
    shownBy: 1,
  },
];
