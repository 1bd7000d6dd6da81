/** Automatic mutants that change no behaviour, by the names that `mutants --automatic` prints. None is known. */
export const equivalents: Readonly<Record<string, string>> = {};
