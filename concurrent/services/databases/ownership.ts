/**
 * Decides, before the first reset, whether a database is the test's own. A wrong URL must not cost anybody's data. If a
 * check itself leaves more data than would be admitted, it notes the amount in the user's cache folder for the next one.
 */
import { createHash } from 'node:crypto';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { realProcess } from '../../control/real-process.ts';
import { show } from '../../data.ts';
import { showAddress } from '../network.ts';
import type { Server } from './server.ts';

/** The rows or keys that the last run of a test may have left. */
const leftoversMax = 100;
/** A server still lists a connection for a moment after its client has closed it. */
const closingMillis = 300;

const testWords = /\b(tests?|testing|testdb|lockstep)\b/i;
const workWords = /\b(dev|development|prod|production|staging|live)\b/i;

export class Ownership {
  readonly #server: Server;
  readonly #note: string;
  #admission: Promise<void> | undefined;
  #isAdmitted = false;

  constructor(server: Server) {
    const id = createHash('sha256').update(`${showAddress(server.address)}/${server.database}`);
    const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
    this.#server = server;
    this.#note = join(cache, 'lockstep', 'databases', id.digest('hex'));
  }

  /** Calls `reset`, or rejects if the database looked like somebody's work when the check began. */
  async guard(reset: () => Promise<void>): Promise<void> {
    this.#admission ??= this.#admit();
    await this.#admission;
    await reset();
    if (this.#isAdmitted) return;
    this.#isAdmitted = true;
    // The check may be interrupted before its end.
    await this.noteLeftovers();
  }

  /** It ignores errors: without the note, the next check at worst asks for the option `disposable`. */
  async noteLeftovers(): Promise<void> {
    if (!this.#isAdmitted) return;
    try {
      const { size, objection } = await this.#inspect();
      if (objection === undefined) return await rm(this.#note, { force: true });
      await mkdir(dirname(this.#note), { recursive: true });
      await writeFile(this.#note, String(size));
    } catch {}
  }

  async #admit(): Promise<void> {
    const first = await this.#inspect();
    if (first.objection === undefined) return;
    const left = await readFile(this.#note, 'utf8').then(Number, () => Number.NaN);
    // Beside large fixtures, other tests may have added or removed a few rows.
    const tolerance = left > leftoversMax && !first.isShared ? leftoversMax : 0;
    if (Math.abs(first.size - left) <= tolerance) return;
    await sleep(closingMillis);
    const { objection } = await this.#inspect();
    if (objection === undefined) return;
    const { database, address } = this.#server;
    throw new Error(
      `database ${show(database)} at ${showAddress(address)} looks like somebody's work: ${objection}. ` +
        'Nothing was changed. If its data may be destroyed, give env.database the option disposable: true.',
    );
  }

  async #inspect(): Promise<{ size: number; isShared: boolean; objection: string | undefined }> {
    const { size, unit, clientPorts } = await this.#server.usage();
    const name = this.#server.database.replace(/[_\d]|(?<=[a-z])(?=[A-Z])/g, ' ');
    const [isLarge, isShared] = [size > leftoversMax, this.#hasOtherClient(clientPorts)];
    const isWork = testWords.test(name)
      ? isLarge && isShared
      : isLarge || (size > 0 && (isShared || workWords.test(name)));
    const amount = isLarge ? `more than ${leftoversMax}` : size;
    const sign = isShared
      ? ', and another program is connected'
      : isLarge
        ? ''
        : ', and its name is not that of a test database';
    const objection = `it has ${amount} ${unit}${size === 1 ? '' : 's'}${sign}`;
    return { size, isShared, objection: isWork ? objection : undefined };
  }

  /** A server in a container, or on a Unix socket, sees none of our ports, and PostgreSQL hides those of other users. These can only be counted. */
  #hasOtherClient(clientPorts: readonly number[]): boolean {
    const own = this.#ownPorts();
    const others = clientPorts.filter((port) => !own.includes(port));
    const seesOurPorts = others.length < clientPorts.length;
    return (seesOurPorts && others.some((port) => port > 0)) || clientPorts.length > own.length;
  }

  /** Those of this process's connections to the server, such as that of the test's migrations. */
  #ownPorts(): readonly (number | undefined)[] {
    const { port } = this.#server.address;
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
}
