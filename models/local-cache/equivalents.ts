/** Automatic mutants that change no behaviour, each with the reason. */

const distinctness = 'the list is only checked for duplicates';
const epochRange = 'any range that an epoch cannot exhaust will do';

export const equivalents: Readonly<Record<string, string>> = {
  'client.ts processOf: indexOf => lastIndexOf': 'node names are distinct',
  'options.ts checkSettings: database, ...processes => ...processes, database': distinctness,
  'options.ts checkSettings: ...processes, ...clients => ...clients, ...processes': distinctness,
  'process.ts numbersPerEpoch: 36 => 37': epochRange,
  'process.ts numbersPerEpoch: 36 => 35': epochRange,
};
