/** Automatic mutants that are not bugs, by the keys of `mutants --automatic`, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {};
