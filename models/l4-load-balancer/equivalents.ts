/** Automatic mutants that do not change the behaviour, each with the reason. */
export const equivalents: Readonly<Record<string, string>> = {};
