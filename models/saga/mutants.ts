/** Known and plausible bugs of sagas, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const agencyState = 'impl/saga/agency-state.ts';
const company = 'impl/saga/company.ts';
const book = 'Richardson 2018, section';
const sagas = 'Garcia-Molina and Salem 1987';

export const mutants: readonly Mutant[] = [
  {
    name: 'only the step that failed is rolled back',
    source: 'the naive design: call one service after the other, and stop at an error',
    harm: 'A seat and a room stay taken for a trip that was refused.',
    code: [
      patch(
        agencyState,
        'dueSteps',
        "compensation === 'reverse' ? open.slice(-1) : open",
        'open.filter((step) => step === asked)',
      ),
    ],
    demonstration: 'the card is declined, and the steps are compensated in reverse order',
  },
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
    spec: brokenSpec('MCSagaBrokenLate.cfg', 'AllOrNothingInv'),
    demonstration: 'a command arrives after its compensation',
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
    spec: brokenSpec('MCSagaBrokenTimeout.cfg', 'AllOrNothingInv'),
    demonstration: 'the hotel holds the room, its reply is lost, and the step times out',
  },
  {
    name: 'the pivot can time out',
    source: `${book} 4.3.2: the pivot has no compensation`,
    harm: 'The card is charged for a trip that is cancelled.',
    code: [patch(agencyState, 'mayGiveUp', '&& !isAtPivot(saga)', '')],
    spec: brokenSpec('MCSagaBrokenPivot.cfg', 'AfterPivotNoCompensationInv'),
  },
  {
    name: 'compensations run in forward order',
    source: `${sagas}: compensations run in reverse order`,
    harm: 'A step is undone while a later step that depends on it is still in effect.',
    code: [patch(agencyState, 'dueSteps', 'open.slice(-1)', 'open.slice(0, 1)')],
    spec: brokenSpec('MCSagaBrokenAnyOrder.cfg', 'ReverseOrderInv'),
  },
  {
    name: 'there is no semantic lock',
    source: `${book} 4.3.1: dirty reads`,
    harm: 'Other clients see a seat as sold whose trip is then cancelled.',
    code: [patch(company, 'take', `isPivot ? 'final' : 'held'`, `'final'`)],
    spec: brokenSpec('MCSagaBrokenNoLock.cfg', 'NoDirtyReadUnderSemanticLockInv'),
    demonstration: 'Bob reads a flight whose last seat is neither free nor sold',
  },
  {
    name: 'a participant is not idempotent',
    source: `${book} 3.3.6: duplicate messages`,
    harm: 'A repeated command takes a seat again, even after its compensation.',
    code: [
      patch(company, 'take', 'if (markOf(state, command) !== undefined) return undefined;', ''),
    ],
    spec: brokenSpec('MCSagaBrokenAgain.cfg', 'ExactlyOncePerStepInv'),
  },
  {
    name: 'a pivot waits for younger sagas too',
    source: 'Rosenkrantz, Stearns and Lewis 1978: waiting must follow one order of age',
    harm: 'Two trips deadlock at their pivots, where neither can time out.',
    code: [patch(company, 'conflict', 'saga < command.saga', 'saga !== command.saga')],
    spec: brokenSpec('MCSagaBrokenPivotsWait.cfg', 'EverySagaEndsProp'),
  },
];
