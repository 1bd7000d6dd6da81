/** Finds the database of the suite, and applies the guard before anything is started. */
import type { Adapter } from '../../concurrent/race/databases/adapter.ts';
import { adapterFor } from '../../concurrent/race/databases/adapters.ts';
import { requireOwnDatabase } from '../../concurrent/race/guard.ts';
import { Refusal } from '../../concurrent/services/databases/server.ts';
import { showAddress } from '../../concurrent/services/network.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { RaceOptions } from './race-options.ts';

export async function openDatabase({ database, disposable }: RaceOptions): Promise<Adapter> {
  const url = database ?? process.env.DATABASE_URL;
  if (!url)
    throw new CommandError(
      exitCodes.usage,
      'race needs the URL of the database that the tests use',
      'Set DATABASE_URL, or add --database postgres://user:password@localhost/app_test.',
    );
  let adapter: Adapter | undefined;
  try {
    adapter = adapterFor(url);
    await requireOwnDatabase(adapter, disposable === true);
    return adapter;
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException;
    if (error instanceof Refusal) throw new CommandError(exitCodes.usage, message);
    if (adapter === undefined)
      throw new CommandError(exitCodes.usage, 'the URL of the database is not valid');
    const where = `${adapter.name} at ${showAddress(adapter.address)}`;
    throw new CommandError(exitCodes.unavailable, `cannot use ${where}: ${message || code}`);
  }
}
