/**
 * A real Redis server, from version 7 on. A connection of Lockstep's own resets the data, expires
 * keys and ends blocking commands.
 */
import { isUtf8 } from 'node:buffer';
import { Expiry } from './redis-expiry.ts';
import { clientPortsOf, eventsSetting, Neighbours, stoppedMessage } from './redis-neighbours.ts';
import { commandsOf } from './redis-reset.ts';
import { databaseOf, databasesOf } from './redis-scope.ts';
import { flushAll, RedisSession, type Run } from './redis-session.ts';
import { dumpScript, tablesOf } from './redis-tables.ts';
import { timed } from './redis-time.ts';
import type { Word } from './resp.ts';
import { Refusal, requireNamed, type Server } from './server.ts';

/** The mark of a test's database. It is absent during a check, so the code never sees it. */
const markKey = 'lockstep:disposable';

/** The sessions of a run on one server, by the set of its named databases. */
const sessionsOf = new WeakMap<object, Set<RedisSession>>();

class RedisServer implements Server {
  readonly name = 'redis';
  readonly address: Server['address'];
  readonly database: string;
  readonly #url: URL;
  readonly #admin: RedisSession;
  readonly #neighbours: Neighbours;
  /** Resolves to the server's section of INFO. */
  readonly #ready: Promise<string>;
  /**
   * The further databases that the code selects, if the URL names none. Each was empty, and is
   * emptied again.
   */
  readonly #borrowed = new Set<string>();
  /** The setting for keyspace events, if the test changes it. */
  #events: string | undefined;
  #run: Run | undefined;

  constructor(url: URL) {
    this.address = { host: url.hostname.replace(/[[\]]/g, ''), port: `tcp ${url.port || 6379}` };
    this.database = databaseOf(url) ?? '0';
    this.#url = url;
    const admin = new RedisSession(this.address, url, () => this.#run!);
    const ask = (...words: readonly Word[]): Promise<readonly string[]> =>
      admin.ask(...words).then(() => admin.answer.map((word) => word.toString('latin1')));
    this.#admin = admin;
    this.#neighbours = new Neighbours(ask, this.address);
    this.#ready = admin.logIn().then(async () => {
      const info = String(await admin.ask('INFO', 'server'));
      if (/redis_version:[1-6]\./.test(info)) throw new Error('Redis 7 or later is needed');
      return info;
    });
  }

  async usage(): ReturnType<Server['usage']> {
    const info = await this.#ready;
    await this.#admin.ask('SELECT', this.database);
    const marks = Number(await this.#admin.ask('EXISTS', markKey));
    return {
      size: Number(await this.#admin.ask('DBSIZE')) - marks,
      unit: 'key',
      clientPorts: clientPortsOf(await this.#clientsOf(this.database)),
      identity: String(info.match(/^(executable|config_file|tcp_port):.*/gm)),
      isMarked: marks > 0,
    };
  }

  async mark(): Promise<void> {
    await this.#admin.ask('SELECT', this.database);
    await this.#admin.ask('SET', markKey, 'Tests may reset this database.');
  }

  async reset(commands: string, context: Parameters<Server['reset']>[1]): Promise<void> {
    const admin = this.#admin;
    const sessions = sessionsOf.get(context.named) ?? new Set();
    sessionsOf.set(context.named, sessions);
    const run: Run = {
      ...context,
      admin,
      sessions,
      scripts: new Map(),
      expiry: new Expiry(admin, context),
      admit: (name, words) => this.#admit(name, words, run),
    };
    this.#run = run;
    await this.#ready;
    for (const number of this.#borrowed) run.named.add(number);
    await this.#emptyBorrowed();
    await admin.ask('SELECT', this.database);
    await admin.ask('DEL', markKey);
    for (const words of commandsOf(commands)) {
      const name = String(words[0]).toUpperCase();
      await run.admit(name, words);
      for (const used of databasesOf(name, words, this.database)) requireNamed(run.named, used);
      if (/^(RESET|EVALSHA|FCALL)/.test(name)) throw new Refusal(`${name} is not simulated`);
      // Each run has its own, empty script cache.
      if (/^script flush$/i.test(words.slice(0, 2).join(' '))) continue;
      await admin.ask(
        ...(name === 'FLUSHALL' ? flushAll(run) : (timed(name, words, run) ?? words)),
      );
    }
    run.expiry.note('any');
  }

  connect(): RedisSession {
    const session = new RedisSession(this.address, this.#url, () => this.#run!);
    this.#run!.sessions.add(session);
    return session;
  }

  async tables(): ReturnType<Server['tables']> {
    const tables: [string, readonly unknown[]][] = [];
    for (const number of [this.database, ...this.#borrowed]) {
      await this.#admin.ask('EVAL', dumpScript, 0, number);
      const words = this.#admin.answer.map((word) => word.toString(isUtf8(word) ? 'utf8' : 'hex'));
      for (const [name, rows] of Object.entries(tablesOf(words)))
        tables.push([number === this.database ? name : `database ${number} ${name}`, rows]);
    }
    return Object.fromEntries(tables);
  }

  async areBlocked(sessions: readonly { id: number }[]): Promise<boolean> {
    if (sessions.some(({ id }) => id === 0)) return false;
    const list = await this.#admin.ask('CLIENT', 'LIST', 'ID', ...sessions.map(({ id }) => id));
    return String(list).match(/ flags=\w*b/g)?.length === sessions.length;
  }

  async afterRequest(): Promise<void> {
    const run = this.#run;
    if (run?.strayedTo !== undefined) requireNamed(run.named, run.strayedTo);
    if (run?.hasStoppedMessage) throw new Refusal(stoppedMessage, 'other-data');
    await run?.expiry.update();
  }

  kill({ id }: { id: number }): Promise<unknown> {
    return this.#admin.ask('CLIENT', 'KILL', 'ID', id);
  }

  async restore(): Promise<void> {
    await this.#emptyBorrowed();
    if (this.#events !== undefined)
      await this.#admin.ask('CONFIG', 'SET', eventsSetting, this.#events);
  }

  close(): void {
    this.#admin.destroy();
  }

  async #admit(name: string, words: readonly Word[], run: Run): Promise<void> {
    const number = String(words[1]);
    if (name === 'SELECT' && !run.named.has(number) && (await this.#mayBorrow(number))) {
      this.#borrowed.add(number);
      run.named.add(number);
    }
    await this.#neighbours.admit(words, run);
    const script = name.startsWith('EVALSHA') ? run.scripts.get(number.toLowerCase()) : '';
    if (name.startsWith('EVAL') && /publish/i.test([script, ...words].join()))
      run.reserved = await this.#neighbours.channels(run.sessions);
    if (name === 'CONFIG' && /^set$/i.test(number))
      this.#events ??= (await this.#admin.ask('CONFIG', 'GET', eventsSetting).catch(() => []))[1];
  }

  async #mayBorrow(number: string): Promise<boolean> {
    if (databaseOf(this.#url) !== undefined || !/^[1-9]\d*$/.test(number)) return false;
    if (String(await this.#admin.ask('INFO', 'keyspace')).includes(`db${number}:`)) return false;
    const [, count] = await this.#admin.ask('CONFIG', 'GET', 'databases').catch(() => []);
    return Number(number) < Number(count ?? 16) && (await this.#clientsOf(number)).length === 0;
  }

  async #emptyBorrowed(): Promise<void> {
    if (this.#borrowed.size > 0) await this.#admin.ask(...flushAll({ named: this.#borrowed }));
  }

  async #clientsOf(number: string): Promise<readonly string[]> {
    const clients = await this.#neighbours.clients('normal');
    return clients.filter((line) => line.includes(` db=${number} `));
  }
}

export function openRedis(url: string): Server {
  return new RedisServer(new URL(url));
}
