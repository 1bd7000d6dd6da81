/** Keeps Redis commands and scripts within the databases that a test has named. */
import type { Channels } from './redis-neighbours.ts';
import type { Word } from './resp.ts';

/**
 * These use no key, so a client may send them before it has selected its database. See
 * redis-neighbours.ts for their limits.
 */
const keyless =
  /^(HELLO|AUTH|CLIENT|INFO|QUIT|RESET|PING|ECHO|TIME|COMMAND|CONFIG|SCRIPT|ROLE|MULTI|EXEC|DISCARD|PUBSUB|S?PUBLISH|\w*SUBSCRIBE)$/;

/** The database that a URL names: its path, or `?db=`, which ioredis accepts. */
export function databaseOf({ pathname, searchParams }: URL): string | undefined {
  const given = [pathname.slice(1), ...searchParams.getAll('db')].filter((one) => one !== '');
  if (new Set(given).size > 1 || given.some((one) => !/^\d+$/.test(one)))
    throw new TypeError('a Redis URL must name one database, by its number: redis://host:6379/9');
  return given[0] && String(Number(given[0]));
}

/** The databases that a command uses, on a connection that has selected `current`. */
export function databasesOf(
  name: string,
  words: readonly Word[],
  current: string,
): readonly string[] {
  if (name === 'SELECT' || name === 'SWAPDB') return words.slice(1).map(String);
  if (name === 'MOVE') return [current, ...words.slice(2).map(String)];
  if (name !== 'COPY') return keyless.test(name) ? [] : [current];
  const targets = words.filter((_, at) => at > 3 && /^db$/i.test(String(words[at - 1])));
  return [current, ...targets.map(String)];
}

/** Finds the database in the error of a script that `scriptGuard` has stopped. */
export const stoppedScript = /lockstep stops the use of database (\d+|\*)/;

export const stoppedPublish = 'lockstep stops a message';

/** What a script may use. */
export interface Scope {
  readonly named: Iterable<string>;
  readonly reserved?: Channels;
}

/** Bytes in Latin-1, as a string of Lua. */
const luaString = (text: string): string =>
  `'${text.replace(/\W/g, (one) => `\\${String(one.charCodeAt(0)).padStart(3, '0')}`)}'`;

/** The same rules in Lua, as statements about `name` and `words`. */
export function scriptGuard({ named, reserved = [] }: Scope): string {
  const isReserved =
    reserved === 'all'
      ? 'true'
      : `({ ${reserved.map((one) => `[${luaString(one)}] = true`)} })[tostring(words[2])]`;
  return `
    if (name == 'PUBLISH' or name == 'SPUBLISH') and ${isReserved} then error('${stoppedPublish}') end
    local function use(database)
      if not string.find(' ${[...named].join(' ')} ', ' ' .. database .. ' ', 1, true) then error('lockstep stops the use of database ' .. database) end
    end
    if name == 'FLUSHALL' then use('*') end
    for at = 2, #words do
      if name == 'SELECT' or name == 'SWAPDB' or (name == 'MOVE' and at > 2) or (name == 'COPY' and at > 4 and string.upper(words[at - 1]) == 'DB') then use(words[at]) end
    end`;
}
