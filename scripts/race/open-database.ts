/** Opens the database that the user has named, and applies the guard before anything is started. */
import type { Adapter } from '../../concurrent/race/databases/adapter.ts';
import { adapterFor } from '../../concurrent/race/databases/adapters.ts';
import { requireOwnDatabase } from '../../concurrent/race/guard.ts';
import type { Relay } from '../../concurrent/race/protocol.ts';
import type { Endpoint } from '../../concurrent/race/proxy.ts';
import { withoutUrlPassword } from '../../concurrent/race/secrets.ts';
import { driverModules } from '../../concurrent/services/databases/drivers.ts';
import { Refusal } from '../../concurrent/services/databases/server.ts';
import { showAddress } from '../../concurrent/services/network.ts';
import { CommandError } from '../command/command-error.ts';
import { exitCodes } from '../command/exit-codes.ts';
import type { RaceOptions } from './race-options.ts';

const drivers = [
  ['postgres', 'pg', 'PostgreSQL'],
  ['mysql', 'mysql2', 'MySQL'],
  ['mongodb', 'mongodb', 'MongoDB'],
] as const;

export function missingDrivers(): Relay['missingDrivers'] {
  const missing = drivers.flatMap(([scheme, name, server]) => {
    try {
      driverModules(name, server);
      return [];
    } catch (error) {
      return [[scheme, (error as Error).message]];
    }
  });
  return Object.fromEntries(missing);
}

export async function openDatabase({
  database,
  disposable,
}: RaceOptions): Promise<Endpoint | undefined> {
  const url = database ?? (process.env.DATABASE_URL || undefined);
  if (url === undefined) return undefined;
  let adapter: Adapter | undefined;
  try {
    adapter = adapterFor(url);
    await requireOwnDatabase(adapter, disposable === true);
    return { url, adapter };
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException;
    if (error instanceof Refusal) throw new CommandError(exitCodes.usage, message);
    if (adapter === undefined)
      throw new CommandError(exitCodes.usage, 'the URL of the database is not valid');
    const where = `${adapter.name} at ${showAddress(adapter.address)}`;
    throw new CommandError(
      exitCodes.unavailable,
      `cannot use ${where}: ${withoutUrlPassword(`${message || code}`)}`,
    );
  }
}
