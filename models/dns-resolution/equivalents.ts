/** Automatic mutants that are not bugs, by the keys of `mutants --automatic`, each with the reason. */

export const equivalents: Readonly<Record<string, string>> = {
  'resolver.ts sendQuery: digits.slice(0, 4), digits.slice(4, 8) => digits.slice(4, 8), digits.slice(0, 4)':
    'the ID and the port are equally random',
};
