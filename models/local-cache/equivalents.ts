/** Automatic mutants that change no behaviour, each with the reason. */

export const equivalents: Readonly<Record<string, string>> = {};
