/** Equivalent automatic mutants, by the keys that `mutants --automatic` prints, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {
  'client.ts outcomeOf: 500 => 499': 'the server has no status 499',
};
