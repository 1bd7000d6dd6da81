/** The command that races a service's requests, with its options. */
import type { Command } from 'commander';
import { positive } from '../command/option-values.ts';
import { jsonCommand, repeated } from './define.ts';

export function addRace(program: Command): void {
  jsonCommand(
    program,
    'race <command...>',
    'find the race conditions of a service, by repeating the requests of its existing tests',
  )
    .usage('[options] -- <command...>')
    .option('--database <url>', 'race only this database (default: those that the command uses)')
    .option(
      '--disposable',
      "use a database even if its data, or another program's writes, could be lost",
    )
    .option(
      '--seconds <n>',
      'time limit for racing; after it the verdict is unknown',
      positive,
      300,
    )
    .option('--only <name>', 'race only this pair; may be repeated', repeated)
    .option(
      '--accept <name>',
      'accept the race of this pair as harmless; may be repeated',
      repeated,
    )
    .option(
      '--accept-table <name>',
      'accept any difference in this table; may be repeated',
      repeated,
    )
    .option('--skip <route>', 'pass although this route cannot be raced; may be repeated', repeated)
    .action(async (words, options) => {
      const { race } = await import('../race.ts');
      process.exitCode = await race(words, options);
    });
}
