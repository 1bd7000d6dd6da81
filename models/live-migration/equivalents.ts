/** Automatic mutants that are no bugs: what they change shows nowhere, and why. By the names that `mutants --automatic` gives. */

const noOrder = 'the rows of a table have no order';
const anySize = 'the size of a batch changes the number of messages, and no answer';
const anyTime = 'a timer may fire at any time, and nothing counts on when it does';
const emptyLog = 'the migrator has no use for an empty part of the log of a store that serves';

export const equivalents: Readonly<Record<string, string>> = {
  'store.ts write: [keyName(operation.key), operation.value], [clientName(source), number] => [clientName(source), number], [keyName(operation.key), operation.value]':
    noOrder,
  'following.ts sendLog: changes.length === 0 && closed === null => false': emptyLog,
  'live-migration.ts liveMigration: 100 => 101': anySize,
  'live-migration.ts liveMigration: 100 => 99': anySize,
  'live-migration.ts liveMigration: 100 => 101 #2': anyTime,
  'live-migration.ts liveMigration: 100 => 99 #2': anyTime,
  'store-program.ts storeProgram.recover: 0 => 1 #2':
    'the count of copied pieces begins anew in each phase that copies',
};
