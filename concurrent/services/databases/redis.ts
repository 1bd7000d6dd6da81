/** A real Redis server, from version 7 on. A connection of Lockstep's own resets the data, expires keys and ends blocking commands. */
import { createHash } from 'node:crypto';
import type { Address } from '../network.ts';
import { excerpt } from '../world.ts';
import { expire, timed, timeoutOf } from './redis-time.ts';
import { encode, type Message, Reader, type Word } from './resp.ts';
import { type Backlog, type Clock, type Request, type Server, Session } from './server.ts';

const handshakes = /^(HELLO|AUTH|CLIENT|INFO|SELECT|QUIT)$/;
/** These read the real clock, or do not have one answer for each request. */
const unsupported =
  /^(FCALL|HP?EXPIRE|H[GS]ETEX|MONITOR|P?SYNC|WAIT|MIGRATE|CLIENT (REPLY|PAUSE))/i;
const marker = 'lockstep-poll';

/** What the sessions of one run share. */
interface Run {
  readonly clock: Clock;
  readonly admin: RedisSession;
  /** By their hashes. Each run starts with an empty script cache. */
  readonly scripts: Map<string, Word>;
  readonly databases: Set<string>;
  hasNewDeadlines: boolean;
}

class RedisSession extends Session {
  readonly #url: URL;
  readonly #run: () => Run;
  readonly #requests = new Reader();
  readonly #answers = new Reader();
  #last: Message | undefined;
  #database = '0';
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
        if (unsupported.test(text) || bytes[0] !== '*'.charCodeAt(0))
          throw new Error('this command is not simulated');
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
      this.#last = message;
      this.#cancelTimeout?.();
      this.complete();
    }
  }

  #start(name: string, words: readonly Word[]): void {
    const run = this.#run();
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
    if (name === 'SELECT') this.#database = String(words[1]);
    if (/^(MULTI|EXEC|DISCARD|RESET)$/.test(name)) this.#isInTransaction = name === 'MULTI';
    const translated = timed(name, words, run.clock.now());
    if (translated !== undefined) run.databases.add(this.#database);
    run.hasNewDeadlines ||= translated !== undefined || name === 'EXEC';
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

export function openRedis(text: string): Server {
  const url = new URL(text);
  const address = { host: url.hostname.replace(/[[\]]/g, ''), port: `tcp ${url.port || 6379}` };
  const database = url.pathname.slice(1) || '0';
  let run: Run;
  let cancelExpiry: (() => void) | undefined;
  const connect = (): RedisSession => new RedisSession(address, url, () => run);
  const admin = connect();
  const ready = admin.logIn().then(async () => {
    if (/redis_version:[1-6]\./.test(String(await admin.ask('INFO', 'server'))))
      throw new Error('Redis 7 or later is needed');
  });
  const expireKeys = async (): Promise<string | undefined> => {
    const [first, ...keys] = await admin.ask(...expire(run.clock.now(), run.databases));
    const time = Number(first);
    run.hasNewDeadlines = false;
    cancelExpiry?.();
    cancelExpiry = time === 0 ? undefined : run.clock.at(time, expireKeys);
    return keys.length === 0 ? undefined : `${excerpt(keys.sort().join(', '), 32)} expires`;
  };
  return {
    name: 'redis',
    address,
    async reset(commands, clock) {
      run = {
        clock,
        admin,
        scripts: new Map(),
        databases: new Set([database]),
        hasNewDeadlines: false,
      };
      await ready;
      await admin.ask('SELECT', database);
      for (const line of commands.split(/[;\n]/).filter((one) => one.trim() !== '')) {
        const words = line.trim().split(/\s+/);
        await admin.ask(...(timed(words[0]!.toUpperCase(), words, clock.now()) ?? words));
      }
      run.hasNewDeadlines = true;
    },
    connect,
    async areBlocked(sessions) {
      if (sessions.some(({ id }) => id === 0)) return false;
      const list = await admin.ask('CLIENT', 'LIST', 'ID', ...sessions.map(({ id }) => id));
      return String(list).match(/ flags=\w*b/g)?.length === sessions.length;
    },
    afterRequest: async () => void (run.hasNewDeadlines && (await expireKeys())),
    kill: ({ id }) => admin.ask('CLIENT', 'KILL', 'ID', id),
    close: () => admin.destroy(),
  };
}
