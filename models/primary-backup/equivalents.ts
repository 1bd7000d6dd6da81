/** Automatic mutants that are not bugs, each with the reason. The keys are those of `mutants --automatic`. */

const order = 'the order of the nodes does not matter';

export const equivalents: Readonly<Record<string, string>> = {
  'primary-backup.ts primaryBackup: coordinator, ...clients => ...clients, coordinator': order,
  'primary-backup.ts primaryBackup: ...servers, coordinator => coordinator, ...servers': order,
  'log.ts divergencePoint: 0 => 1':
    'both logs have the first entry, and if a snapshot hides it, the backup gets a snapshot',
  'primary-backup.ts settingOf: 1000 => 999':
    'one entry less in the log is one more in the snapshot',
  'replica.ts receiveFence: endOf(log).last === epoch => false':
    'it only saves an answer that the coordinator would ignore',
};
