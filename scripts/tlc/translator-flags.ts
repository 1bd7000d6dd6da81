/** The options of the official PlusCal translator (`pcal.trans -help`), in any letter case. */

import { findOption } from '../../harness/tla/api.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';

/** Flags that write or run something other than a translation. */
const others = ['-spec', '-myspec', '-spec2', '-myspec2', '-writeast'];

/**
 * Extracts the translator's options from a command line. Throws CommandError for those that produce
 * no translation.
 */
export function readTranslatorFlags(typed: readonly string[]): {
  readonly words: readonly string[];
  readonly flags: readonly string[];
} {
  const words: string[] = [];
  const flags: string[] = [];
  for (let i = 0; i < typed.length; i++) {
    const word = typed[i] as string;
    const name = word.toLowerCase();
    if (others.includes(name))
      throw new CommandError(
        exitCodes.usage,
        `${word} does not produce a translation and is not supported`,
      );
    const option = word.startsWith('-') ? findOption(word) : undefined;
    if (option === undefined) words.push(word);
    else flags.push(`-${option.name}`, ...(option.takesValue ? [typed[++i] ?? ''] : []));
  }
  return { words, flags };
}
