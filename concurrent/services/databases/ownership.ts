/**
 * Decides, before the first reset, whether a database is the test's own. A wrong URL must not cost
 * anybody's data, so a database with a row needs a name for tests, a mark, or a note.
 *
 * A database gets a mark only if the user has called it `disposable`. Being empty once is not
 * enough: so is every new database that later holds real data. A note in the user's cache folder
 * describes the data that the last check has left.
 */
import { createHash } from 'node:crypto';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { contentKey } from '../../../harness/consistency/plain.ts';
import { realProcess } from '../../control/real-process.ts';
import { show } from '../../data.ts';
import { type Address, showAddress } from '../network.ts';
import { holdsMigrationLog } from './migration-logs.ts';
import { type Server, showDatabase } from './server.ts';

/** A database with more rows or keys than this is large. */
const smallSizeMax = 100;
/** A server still lists a connection for a moment after its client has closed it. */
const closingMillis = 300;
/** Counting stops here, so that a wrong URL does not scan a large database. */
export const countedRowsMax = 1_000_000;

const testWords = /\b(tests?|testing|testdb|lockstep)\b/i;
const workWords = /\b(dev|development|prd|prod|production|stage$|staging|live)(db|data)?\b/i;

const wordsOf = (name: string): string => name.replace(/[_\d]|(?<=[a-z])(?=[A-Z])/g, ' ');

export const isNamedForWork = (database: string): boolean => workWords.test(wordsOf(database));

/** A driver of MongoDB uses `test` if a URL names no database, so real data often lives there. */
export const isNamedForTests = (database: string, isMongodb = false): boolean =>
  testWords.test(wordsOf(database)) &&
  !isNamedForWork(database) &&
  !(isMongodb && database === 'test');

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');

interface Inspection {
  readonly size: number;
  readonly identity: string;
  readonly isMarked: boolean;
  readonly objection: string | undefined;
  /** A database that is not named for tests, and that a statement in this one can change. */
  readonly reached: string | undefined;
}

export class Ownership {
  readonly #server: Server;
  readonly #note: string;
  #admission: Promise<void> | undefined;
  #isAdmitted = false;
  #deservesMark = false;

  constructor(server: Server) {
    const id = hashOf(`${showAddress(server.address)}/${server.database}`);
    const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
    this.#server = server;
    this.#note = join(cache, 'lockstep', 'databases', id);
  }

  /** Calls `reset`, or rejects if the database looked like somebody's work when the check began. */
  async guard(reset: () => Promise<void>, isDisposable: boolean): Promise<void> {
    if (isDisposable) {
      await reset();
      this.#deservesMark = true;
      return;
    }
    this.#admission ??= this.#admit();
    await this.#admission;
    await reset();
    if (this.#isAdmitted) return;
    this.#isAdmitted = true;
    // The check may be interrupted before its end.
    await this.noteLeftovers();
  }

  /**
   * Ends the check. It ignores errors: without mark and note, the next check at worst asks for the
   * option `disposable`.
   */
  async leave(): Promise<void> {
    if (this.#deservesMark) await this.#server.mark().catch(() => {});
    if (this.#isAdmitted) await this.noteLeftovers();
  }

  /** Notes that the present data is a test's. The database must have passed the guard. */
  async noteLeftovers(): Promise<void> {
    try {
      const { size, identity, objection } = await this.#inspect();
      if (objection === undefined) return await rm(this.#note, { force: true });
      await mkdir(dirname(this.#note), { recursive: true });
      await writeFile(this.#note, `${size} ${await this.#digest()}\n${identity}`);
    } catch {}
  }

  async #admit(): Promise<void> {
    const first = await this.#inspect();
    if (first.reached !== undefined)
      this.#refuse(
        `a view, trigger, routine or foreign table in it can change ${showDatabase(first.reached)}`,
      );
    if (first.objection !== undefined && !(await this.#hasOnlyLeftovers(first))) {
      await sleep(closingMillis);
      const { objection } = await this.#inspect();
      if (objection !== undefined) this.#refuse(objection);
    }
    this.#deservesMark ||= first.isMarked;
  }

  #refuse(objection: string): never {
    const { database, address } = this.#server;
    throw new Error(
      `database ${show(database)} at ${showAddress(address)} looks like somebody's work: ${objection}. ` +
        'Nothing was changed. If its data may be destroyed, give env.database the option disposable: true.',
    );
  }

  async #hasOnlyLeftovers({ size, identity }: Inspection): Promise<boolean> {
    const note = await readFile(this.#note, 'utf8').catch(() => '');
    const [, left = Number.NaN, digest, noted] = /^(\d+) ?(\w*)\n(.*)$/s.exec(note) ?? [];
    const hasSameSize = noted === identity && size === Number(left);
    return hasSameSize && digest !== '' && digest === (await this.#digest());
  }

  /**
   * The hash of the rows, because real rows can be as many as a check has left. It is empty if the
   * user may not read them all.
   */
  async #digest(): Promise<string> {
    const tables = await this.#server.tables().catch(() => {});
    if (tables === undefined) return '';
    const rows = Object.entries(tables)
      .filter(([name, all]) => !holdsMigrationLog(name, all))
      .flatMap(([name, all]) => all.map((row) => contentKey([name, row])));
    return hashOf(rows.sort().join());
  }

  async #inspect(): Promise<Inspection> {
    const { name, database, address } = this.#server;
    const { size, unit, clientPorts, identity, isMarked, linked } = await this.#server.usage();
    const isLarge = size > smallSizeMax;
    const isShared = hasOtherClient(address, clientPorts);
    const isForTests =
      isNamedForTests(database, name === 'mongodb') || (isMarked && !isNamedForWork(database));
    const isWork = isForTests ? isLarge && isShared : size > 0;
    const amount = isLarge ? `more than ${smallSizeMax}` : size;
    const sign = isForTests
      ? ', and another program is connected'
      : ', and its name is not that of a test database';
    const objection = `it has ${amount} ${unit}${size === 1 ? '' : 's'}${sign}`;
    const reached = linked?.find((other) => !isNamedForTests(other));
    const found = { size, identity, isMarked, reached };
    return { ...found, objection: isWork ? objection : undefined };
  }
}

/**
 * A server in a container, or on a Unix socket, sees none of our ports, and PostgreSQL hides those
 * of other users. These can only be counted.
 */
export function hasOtherClient(server: Address, clientPorts: readonly number[]): boolean {
  const own = ownPorts(server);
  const others = clientPorts.filter((port) => !own.includes(port));
  const seesOurPorts = others.length < clientPorts.length;
  return (seesOurPorts && others.some((port) => port > 0)) || clientPorts.length > own.length;
}

/** Those of this process's connections to the server, such as that of the test's migrations. */
function ownPorts({ port }: Address): readonly (number | undefined)[] {
  const handles: (Partial<Socket> & { fd?: number })[] = Reflect.get(
    realProcess,
    '_getActiveHandles',
  )();
  return handles
    .filter(({ remotePort, readyState, fd }) =>
      port.startsWith('tcp ')
        ? port === `tcp ${remotePort}`
        : readyState === 'open' && remotePort === undefined && fd === undefined,
    )
    .map(({ localPort }) => localPort);
}
