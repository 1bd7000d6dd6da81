/** Known and plausible bugs of sagas, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const agency = 'impl/saga/agency.ts';
const agencyState = 'impl/saga/agency-state.ts';
const company = 'impl/saga/company.ts';
const book = 'Richardson 2018, section';
const sagas = 'Garcia-Molina and Salem 1987';
const late = 'a command arrives after its compensation';
const declined = 'the card is declined, and the steps are compensated in reverse order';
const twoSeats = 'a duplicated request books one trip with two seats';

export const mutants: readonly Mutant[] = [
  {
    name: 'a compensation before its command leaves no tombstone',
    source: 'the empty rollback and the hanging command of Try-Confirm/Cancel',
    harm: 'A seat stays held for a trip that was cancelled.',
    code: [
      patch(
        company,
        'giveBack',
        `return write(state, command, 'void')`,
        `return { state, effects: [send({ type: 'Closed', source: state.self, dest: command.source,
          saga: command.saga, step: command.step })] }`,
      ),
    ],
    shownBy: late,
    spec: brokenSpec('MCSagaBrokenLate.cfg', 'AllOrNothingInv'),
  },
  {
    name: 'a timeout is taken for a failure',
    source: 'a step without a reply is assumed not to have happened',
    harm: 'The room whose reply was lost is never given back.',
    code: [
      patch(
        agencyState,
        'withRecord',
        'result: record.result }',
        `result: record.result, closed: record.result === 'too slow' ? [saga.asked] : [] }`,
      ),
    ],
    shownBy: 'the hotel holds the room, its reply is lost, and the step times out',
    spec: brokenSpec('MCSagaBrokenTimeout.cfg', 'AllOrNothingInv'),
  },
  {
    name: 'the pivot can time out',
    source: `${book} 4.3.2: the pivot has no compensation`,
    harm: 'The card is charged for a trip that is cancelled.',
    code: [patch(agencyState, 'mayGiveUp', '&& !isAtPivot(saga)', '')],
    shownBy: 'refine',
    spec: brokenSpec('MCSagaBrokenPivot.cfg', 'AfterPivotNoCompensationInv'),
  },
  {
    name: 'compensations run in forward order',
    source: `${sagas}: compensations run in reverse order`,
    harm: 'A step is undone while a later step that depends on it is still in effect.',
    code: [patch(agencyState, 'dueSteps', 'open.slice(-1)', 'open.slice(0, 1)')],
    shownBy: declined,
    spec: brokenSpec('MCSagaBrokenAnyOrder.cfg', 'ReverseOrderInv'),
  },
  {
    name: 'a retriable step is sent together with the pivot',
    source: `${book} 4.3.2: retriable transactions follow the pivot`,
    harm: 'A ticket is issued although the card is declined.',
    code: [
      patch(
        agencyState,
        'dueSteps',
        'return [asked]',
        'return isAtPivot(saga) && afterPivot.length > 0 ? [asked, asked + 1] : [asked]',
      ),
      patch(agency, 'command', `phase === 'forward'`, `phase === 'forward' && step <= trip.length`),
    ],
    shownBy: declined,
    spec: brokenSpec('MCSagaBrokenEarlyIssue.cfg', 'RetriableAfterPivotInv'),
  },
  {
    name: 'there is no semantic lock',
    source: `${book} 4.3.1: dirty reads`,
    harm: 'Other clients see a seat as sold whose trip is then cancelled.',
    code: [patch(company, 'take', `isPivot ? 'final' : 'held'`, `'final'`)],
    shownBy: 'Bob reads a flight whose last seat is neither free nor sold',
    spec: brokenSpec('MCSagaBrokenNoLock.cfg', 'NoDirtyReadUnderSemanticLockInv'),
  },
  {
    name: 'a step is refused for an item that is only held',
    source: `${book} 4.3.1: a decision that rests on a dirty read`,
    harm: 'A client is told that the flight is sold out, and then a seat is free.',
    code: [patch(company, 'refuse', 'saga !== command.saga', 'false')],
    shownBy: 'Bob waits for the seat that Alice holds, and gets it',
    spec: brokenSpec('MCSagaBrokenDirtyRefusal.cfg', 'NoDirtyReadUnderSemanticLockInv'),
  },
  {
    name: 'a participant is not idempotent',
    source: `${book} 3.3.6: duplicate messages`,
    harm: 'A repeated command takes a seat again, even after its compensation.',
    code: [
      patch(company, 'take', 'if (markOf(state, command) !== undefined) return undefined;', ''),
    ],
    shownBy: late,
    spec: brokenSpec('MCSagaBrokenAgain.cfg', 'ExactlyOncePerStepInv'),
  },
  {
    name: 'steps that were never requested are compensated',
    source: `${sagas}: only what may have been done is compensated`,
    harm: 'A company is asked to undo a booking that it never had.',
    code: [patch(agencyState, 'dueSteps', ': asked;', ': saga.trip.length;')],
    shownBy: late,
    spec: brokenSpec('MCSagaBrokenUnasked.cfg', 'CompensationOnlyAfterPossibleExecInv'),
  },
  {
    name: 'steps have no timeout',
    source: 'semantic locks can deadlock',
    harm: 'Two trips that each hold what the other wants never end.',
    code: [patch(agency, 'resume', 'mayGiveUp(saga)', 'false')],
    shownBy: 'refine',
    spec: brokenSpec('MCSagaBrokenNoTimeout.cfg', 'EverySagaEndsProp'),
  },
  {
    name: 'a command is sent before its record is durable',
    source: 'an orchestrator that logs after it acts',
    harm: 'After a crash another trip gets the same saga number, and with it the steps of the lost one.',
    code: [
      patch(
        agency,
        'move',
        '[persist(record), ...(saga ? resume(next, saga) : [])]',
        '[...(saga ? resume(next, saga) : []), persist(record)]',
      ),
    ],
    shownBy: 'refine',
  },
  {
    name: 'companies forget sagas that are still open',
    source: 'deduplication state that expires too early',
    harm: 'The commands of an older trip are ignored, so its seats stay held.',
    code: [patch(agencyState, 'oldestOf', 'sagas[0]', 'sagas.at(-1)')],
    shownBy: 'Bob waits for the seat that Alice holds, and gets it',
  },
  {
    name: 'a retried request begins another saga',
    source: 'Helland, Life beyond Distributed Transactions, CIDR 2007',
    harm: 'A client that asked for one trip pays for two.',
    code: [
      patch(agency, 'serve', 'if (isNewRequest(state.requests, client, request))', 'if (true)'),
    ],
    shownBy: twoSeats,
  },
  {
    name: 'a pivot is refused for an item that is only held',
    source: `${book} 4.3.1: a decision that rests on a dirty read`,
    harm: 'A client is told that the last seat is sold, and then it is free.',
    code: [
      patch(
        company,
        'refuse',
        'saga !== command.saga',
        '!command.isPivot && saga !== command.saga',
      ),
    ],
    shownBy: 'a pivot waits for the seat that an older saga gives back',
  },
  {
    name: 'a pivot waits for younger sagas too',
    source: 'Rosenkrantz, Stearns and Lewis 1978: waiting must follow one order of age',
    harm: 'Two trips deadlock at their pivots, where neither can time out.',
    code: [patch(company, 'conflict', 'saga < command.saga', 'saga !== command.saga')],
    shownBy: 'two pivots want what the other saga holds, and the older saga turns back',
    spec: brokenSpec('MCSagaBrokenPivotsWait.cfg', 'EverySagaEndsProp'),
  },
  {
    name: 'a step is identified by its saga and its item',
    source: 'an idempotency key that is too coarse',
    harm: 'A trip with two seats gets one, and is told that it has both.',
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
    shownBy: twoSeats,
  },
];
