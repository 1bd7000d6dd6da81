/** What every command line of Lockstep shares: how it is set up, and how it reports an error. */

import { Command, CommanderError } from 'commander';
import { redactCommand, withoutUrlPassword } from '../../concurrent/race/secrets.ts';
import { unescapedWord } from '../../harness/shell-words.ts';
import { version } from '../repository.ts';
import { commandErrorOf } from './command-error.ts';
import { type ExitCode, exitCodes } from './exit-codes.ts';
import { plain, printJson } from './output.ts';

/** A usage error quotes a word of the command line, or the value of an option. */
function withoutSecrets(message: string, words: readonly string[]): string {
  const text = redactCommand(words).reduce(
    (rest, shown, at) => rest.replaceAll(`'${words[at]}'`, () => `'${shown}'`),
    message,
  );
  return withoutUrlPassword(text);
}

export function newProgram(description: string, json: boolean, words: readonly string[]): Command {
  return new Command('lockstep')
    .description(description)
    .version(version(), '--version', 'print the version')
    .exitOverride()
    .showHelpAfterError(
      '(lockstep --help lists the commands; lockstep <command> --help lists the options)',
    )
    .configureOutput({
      outputError: (message, write) => write(withoutSecrets(message, words)),
      writeErr: (text) => {
        if (!json) process.stderr.write(plain(text));
      },
    });
}

/**
 * Parses a command line with `parse`, and turns its error into a message and an exit code. `parse`
 * gets the words without the escapes that a printed command may have.
 */
export async function runProgram(
  argv: readonly string[],
  parse: (words: readonly string[], json: boolean) => Promise<unknown>,
): Promise<void> {
  const json = argv
    .slice(0, argv.includes('--') ? argv.indexOf('--') : undefined)
    .includes('--json');
  const words = argv.map(unescapedWord);
  try {
    await parse(words, json);
  } catch (error) {
    if (error instanceof CommanderError) error.message = withoutSecrets(error.message, words);
    process.exitCode = reportError(error, json);
  }
}

const noResult = { verdict: 'unknown', reasonCode: 'no-result' } as const;

/** Prints the error, and returns its exit code. */
export function reportError(error: unknown, json: boolean): ExitCode {
  if (error instanceof CommanderError) {
    if (error.exitCode === 0) return exitCodes.ok;
    const message = error.message.replace(/^error: /, '');
    if (json) printJson({ ...noResult, exitCode: exitCodes.usage, error: message });
    return exitCodes.usage;
  }
  const known = commandErrorOf(error);
  const exitCode = known?.exitCode ?? exitCodes.internal;
  const message = error instanceof Error ? error.message : String(error);
  const hint = known?.hint;
  if (json) {
    printJson({ ...noResult, exitCode, error: message, ...(hint ? { hint } : {}) });
    return exitCode;
  }
  const stack = error instanceof Error ? error.stack : undefined;
  const text =
    known !== undefined ? `lockstep: ${message}` : `lockstep: internal error\n${stack ?? message}`;
  process.stderr.write(`${plain(text)}\n${hint === undefined ? '' : `${plain(hint)}\n`}`);
  return exitCode;
}
