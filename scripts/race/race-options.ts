/** The options of `lockstep race`, and the commands that a report offers. */
import { redactCommand } from '../../concurrent/race/secrets.ts';
import { command } from '../command/output.ts';

export interface RaceOptions {
  readonly database?: string;
  readonly disposable?: boolean;
  readonly seconds: number;
  readonly only?: readonly string[];
  readonly accept?: readonly string[];
  readonly acceptTable?: readonly string[];
  readonly skip?: readonly string[];
  readonly json?: boolean;
}

/** The command line with these flags. */
export function commandWith(
  words: readonly string[],
  { database, disposable, acceptTable = [], skip = [] }: RaceOptions,
  flags: readonly string[],
): string {
  const usual = [
    ...(database === undefined ? [] : ['--database', database]),
    ...(disposable ? ['--disposable'] : []),
  ];
  const tables = acceptTable.flatMap((table) => ['--accept-table', table]);
  return command(
    'npx',
    'lockstep',
    'race',
    ...redactCommand(usual),
    ...tables,
    ...skip.flatMap((route) => ['--skip', route]),
    ...flags,
    '--',
    ...redactCommand(words),
  );
}
