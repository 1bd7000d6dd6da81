/** Automatic mutants that change no behaviour, by the names that `mutants --automatic` prints. */

export const equivalents: Readonly<Record<string, string>> = {
  'circuits.ts admit: 1 => 2': 'sequence numbers only need to increase',
  'circuits.ts noCircuits: 0 => 1': 'the first sequence number is arbitrary',
};
