/** A real Redis server, from version 7 on. A connection of Lockstep's own resets the data, expires keys and ends blocking commands. */
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Address } from '../network.ts';
import { excerpt } from '../world.ts';
import { databaseOf, databasesOf, stoppedScript } from './redis-scope.ts';
import { dumpScript, tablesOf } from './redis-tables.ts';
import { findDue, timed, timeoutOf } from './redis-time.ts';
import { encode, type Message, Reader, type Word } from './resp.ts';
import {
  type Backlog,
  Refusal,
  type Request,
  type RunContext,
  requireNamed,
  type Server,
  Session,
} from './server.ts';

const handshakes = /^(HELLO|AUTH|CLIENT|INFO|SELECT|QUIT)$/;
/** These read the real clock, or do not have one answer for each request. */
const unsupported =
  /^(FCALL|HP?EXPIRE|H[GS]ETEX|MONITOR|P?SYNC|WAIT|MIGRATE|OBJECT IDLETIME|XINFO CONSUMERS|REPLICAOF|SLAVEOF|CLIENT (REPLY|PAUSE))/i;
/** A deadline that passes within its own command would delete the key without the event. */
const shortDeadlineMillis = 10;
const marker = 'lockstep-poll';

/** What the sessions of one run share. */
interface Run extends RunContext {
  readonly admin: RedisSession;
  /** By their hashes. Each run starts with an empty script cache. */
  readonly scripts: Map<string, Word>;
  /** A database that a script was kept from using. */
  strayedTo?: string | undefined;
  hasNewDeadlines: boolean;
}

/** FLUSHALL, for the named databases only. */
function flushAll({ named }: Run): readonly Word[] {
  const script =
    "for _, one in ipairs(ARGV) do redis.call('SELECT', one) redis.call('FLUSHDB') end return { ok = 'OK' }";
  return ['EVAL', script, 0, ...named];
}

class RedisSession extends Session {
  readonly #url: URL;
  readonly #run: () => Run;
  readonly #requests = new Reader();
  readonly #answers = new Reader();
  #last: Message | undefined;
  /** The selected database. A SELECT within MULTI may be discarded, so it does not count. */
  #database = '0';
  #selecting: string | undefined;
  #hasScripts = false;
  #isSubscriber = false;
  #isPolling = false;
  #isInTransaction = false;
  #cancelTimeout: (() => void) | undefined;

  constructor(address: Address, url: URL, run: () => Run) {
    super(address);
    this.#url = url;
    this.#run = run;
  }

  /** A command of Lockstep's own. Throws if it fails. */
  async ask(...words: readonly Word[]): Promise<readonly string[]> {
    this.send(encode(words));
    await this.idle();
    if (this.isClosed) throw this.error ?? new Error('the server closed the connection');
    if (this.output.pop()?.[0] === '-'.charCodeAt(0)) throw new Error(String(this.#last!.words));
    return this.#last!.words.map(String);
  }

  /** The last answer, as bytes. */
  get answer(): readonly Buffer[] {
    return this.#last!.words;
  }

  async logIn(): Promise<void> {
    const { username, password } = this.#url;
    if (password)
      await this.ask('AUTH', ...[username || 'default', password].map(decodeURIComponent));
    this.id = Number(await this.ask('CLIENT', 'ID'));
  }

  split(backlog: Backlog): readonly Request[] {
    return [...this.#requests.messages(backlog)].map(({ bytes, words }) => {
      const name = String(words[0]).toUpperCase();
      const shown = words
        .slice(name.startsWith('EVAL') ? 3 : 1, 12)
        .map((word) => excerpt(word, 20));
      const text = excerpt([name, ...shown].join(' '));
      const start = async (): Promise<void> => {
        const setsIdleTime =
          name === 'XCLAIM' && words.slice(5).some((word) => /^(idle|time)$/i.test(String(word)));
        if (unsupported.test(text) || setsIdleTime || bytes[0] !== '*'.charCodeAt(0))
          throw new Refusal('this command is not simulated');
        if (this.id === 0) await this.logIn();
        this.#isSubscriber ||= /^(\w*SUBSCRIBE|CLIENT TRACKING)/i.test(text);
        this.#start(name, words);
      };
      return { text: handshakes.test(name) ? undefined : text, start };
    });
  }

  poll(): void {
    this.#isPolling = this.#isSubscriber && !this.#isInTransaction;
    if (this.#isPolling) this.send(encode(['PING', marker]));
  }

  protected read(backlog: Backlog): void {
    for (const message of this.#answers.messages(backlog)) {
      const isMarker = this.#isPolling && String(message.words.at(-1)) === marker;
      if (!isMarker) this.output.push(message.bytes);
      if (isMarker) this.#isPolling = false;
      else if (this.#isPolling || message.bytes[0] === '>'.charCodeAt(0)) continue;
      else
        this.result = message.words
          .slice(0, 12)
          .map((word) => excerpt(word))
          .join(' ');
      if (this.#hasScripts)
        this.#run().strayedTo ??= stoppedScript.exec(message.bytes.toString('latin1'))?.[1];
      if (this.#selecting !== undefined && this.result === 'OK') this.#database = this.#selecting;
      this.#last = message;
      this.#cancelTimeout?.();
      this.complete();
    }
  }

  #start(name: string, words: readonly Word[]): void {
    const run = this.#run();
    for (const used of databasesOf(name, words, this.#database)) requireNamed(run.named, used);
    this.#selecting = name === 'SELECT' ? String(words[1]) : undefined;
    this.#hasScripts ||= name.startsWith('EVAL');
    if (name === 'RESET') this.#database = '0';
    if (name === 'FLUSHALL') return this.send(encode(flushAll(run)));
    if (name.startsWith('EVALSHA')) {
      const script = run.scripts.get(String(words[1]).toLowerCase());
      if (script !== undefined) return this.#start(name.replace('SHA', ''), words.with(1, script));
      return this.send(encode(words.toSpliced(1, 1, '0'.repeat(40))));
    }
    const isLoad = name === 'SCRIPT' && /^load$/i.test(String(words[1]));
    const script = name.startsWith('EVAL') ? words[1] : isLoad ? words[2] : undefined;
    if (script !== undefined)
      run.scripts.set(
        createHash('sha1')
          .update(script as Buffer)
          .digest('hex'),
        script,
      );
    if (name === 'SCRIPT' && /^exists$/i.test(String(words[1])))
      return this.send(
        encode([
          'EVAL',
          `return {${words.slice(2).map((hash) => +run.scripts.has(String(hash)))}}`,
          0,
        ]),
      );
    if (/^(MULTI|EXEC|DISCARD|RESET)$/.test(name)) this.#isInTransaction = name === 'MULTI';
    const translated = timed(name, words, run);
    run.hasNewDeadlines ||= translated !== undefined || name === 'EXEC' || name === 'XREADGROUP';
    this.result = '';
    this.send(encode(translated ?? this.#withVirtualTimeout(name, words)));
    // A subscription has one answer for each channel, and QUIT is complete when the connection has closed.
    if (name.endsWith('SUBSCRIBE')) this.poll();
    this.#isSubscriber ||= name === 'QUIT';
  }

  #withVirtualTimeout(name: string, words: readonly Word[]): readonly Word[] {
    const { clock, admin } = this.#run();
    const [at = 0, unit = 0] = timeoutOf(name, words) ?? [];
    const millis = Math.ceil(Number(String(words[at])) * unit);
    if (!(millis > 0)) return words;
    this.#cancelTimeout = clock.at(
      clock.now() + millis,
      async () => void (await admin.ask('CLIENT', 'UNBLOCK', this.id)),
    );
    return words.with(at, 0);
  }
}

/** Subscribers must get `expired` and no other event, so the key gets a short real deadline while events are off. */
async function expire(admin: RedisSession, database: Word, key: Word): Promise<void> {
  const setting = 'notify-keyspace-events';
  await admin.ask('SELECT', database);
  const [, events] = await admin.ask('CONFIG', 'GET', setting).catch(() => []);
  if (events === '') return void (await admin.ask('DEL', key));
  await admin.ask('MULTI');
  if (events) await admin.ask('CONFIG', 'SET', setting, '');
  await admin.ask('PEXPIRE', key, shortDeadlineMillis);
  if (events) await admin.ask('CONFIG', 'SET', setting, events);
  await admin.ask('EXEC');
  while (Number(await admin.ask('EXISTS', key)) > 0) await sleep(shortDeadlineMillis);
}

export function openRedis(text: string): Server {
  const url = new URL(text);
  const address = { host: url.hostname.replace(/[[\]]/g, ''), port: `tcp ${url.port || 6379}` };
  const database = databaseOf(url);
  let run: Run;
  let cancelExpiry: (() => void) | undefined;
  const connect = (): RedisSession => new RedisSession(address, url, () => run);
  const admin = connect();
  const ready = admin.logIn().then(async () => {
    if (/redis_version:[1-6]\./.test(String(await admin.ask('INFO', 'server'))))
      throw new Error('Redis 7 or later is needed');
  });
  const expireKeys = async (): Promise<string | undefined> => {
    const time = Number((await admin.ask(...findDue(run.clock.now(), run.named)))[0]);
    const due = admin.answer.flatMap((key, at, all) =>
      at > 0 && at % 2 === 0 ? [{ number: all[at - 1]!, key }] : [],
    );
    due.sort((a, b) => a.key.compare(b.key));
    for (const { number, key } of due) await expire(admin, number, key);
    const keys = due.map(({ key }) => key);
    run.hasNewDeadlines = false;
    cancelExpiry?.();
    cancelExpiry = time === 0 ? undefined : run.clock.at(time, expireKeys);
    return keys.length === 0 ? undefined : `${excerpt(keys.join(', '), 32)} expires`;
  };
  return {
    name: 'redis',
    address,
    database,
    async usage() {
      await ready;
      await admin.ask('SELECT', database);
      const clients = String(await admin.ask('CLIENT', 'LIST', 'TYPE', 'normal'));
      const clientPorts = clients
        .split('\n')
        .filter((line) => line.includes(` db=${database} `))
        .map((line) => Number(/ addr=\S*:(\d+)/.exec(line)?.[1]));
      return { size: Number(await admin.ask('DBSIZE')), unit: 'key', clientPorts };
    },
    async reset(commands, context) {
      run = { ...context, admin, scripts: new Map(), hasNewDeadlines: false };
      await ready;
      await admin.ask('SELECT', database);
      for (const line of commands.split(/[;\n]/).filter((one) => one.trim() !== '')) {
        const words = line.trim().split(/\s+/);
        const name = words[0]!.toUpperCase();
        for (const used of databasesOf(name, words, database)) requireNamed(run.named, used);
        if (/^(RESET|EVALSHA|FCALL)/.test(name)) throw new Refusal(`${name} is not simulated`);
        await admin.ask(
          ...(name === 'FLUSHALL' ? flushAll(run) : (timed(name, words, run) ?? words)),
        );
      }
      run.hasNewDeadlines = true;
    },
    connect,
    async tables() {
      await admin.ask('EVAL', dumpScript, 0, database);
      return tablesOf(admin.answer.map((word) => word.toString(isUtf8(word) ? 'utf8' : 'hex')));
    },
    async areBlocked(sessions) {
      if (sessions.some(({ id }) => id === 0)) return false;
      const list = await admin.ask('CLIENT', 'LIST', 'ID', ...sessions.map(({ id }) => id));
      return String(list).match(/ flags=\w*b/g)?.length === sessions.length;
    },
    async afterRequest() {
      if (run?.strayedTo !== undefined) requireNamed(run.named, run.strayedTo);
      if (run?.hasNewDeadlines) await expireKeys();
    },
    kill: ({ id }) => admin.ask('CLIENT', 'KILL', 'ID', id),
    close: () => admin.destroy(),
  };
}
