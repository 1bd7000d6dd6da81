/** Automatic mutants that change no behaviour, by the names that `mutants --automatic` prints, each with the reason. */

const noOrder = 'the order of this list is never used';

export const equivalents: Readonly<Record<string, string>> = {
  'company.ts companyProgram.recover: 0 => 1': 'the first saga has number 1',
  'company.ts forget: oldest <= state.oldest => oldest < state.oldest':
    'the older steps are already dropped',
  'agency-state.ts oldestOf: 1 => 2':
    'without sagas the number is only compared, to see whether the next one is too far ahead: it is not',
  'agency.ts giveUp: !mayGiveUp(saga) => false':
    'the timer is cancelled when the saga may not give up any more',
  'agency.ts close: ...saga.closed, step => step, ...saga.closed': noOrder,
  'company.ts withRecord: ...others, record => record, ...others': noOrder,
};
