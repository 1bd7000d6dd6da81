/** Automatic mutants that are not bugs, each with the reason. The keys are those of `mutants --automatic`. */

export const equivalents: Readonly<Record<string, string>> = {};
