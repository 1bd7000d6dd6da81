/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

const noOrder = 'a list that is only asked whether something is in it';

export const equivalents: Readonly<Record<string, string>> = {
  'company.ts companyProgram.recover: 0 => 1': 'the first saga has number 1',
  'company.ts forget: oldest <= state.oldest => oldest < state.oldest':
    'what is older is forgotten already',
  'agency-state.ts oldestOf: 1 => 2':
    'without sagas the number is only compared, to see whether the next one is too far ahead: it is not',
  'agency.ts giveUp: !mayGiveUp(saga) => false':
    'the timer is cancelled when the saga may not give up any more',
  'agency.ts close: ...saga.closed, step => step, ...saga.closed': noOrder,
  'company.ts withRecord: ...others, record => record, ...others': noOrder,
};
