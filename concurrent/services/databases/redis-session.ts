/**
 * One connection to a real Redis server. It keeps the commands within the test's data, and on the
 * virtual clock.
 */
import { createHash } from 'node:crypto';
import { hideValue } from '../../redaction.ts';
import type { Address } from '../network.ts';
import { excerpt } from '../world.ts';
import type { Expiry } from './redis-expiry.ts';
import type { Channels } from './redis-neighbours.ts';
import { databasesOf, stoppedPublish, stoppedScript } from './redis-scope.ts';
import { timed, timeoutOf } from './redis-time.ts';
import { encode, type Message, Reader, type Word } from './resp.ts';
import {
  type Backlog,
  Refusal,
  type Request,
  type RunContext,
  requireNamed,
  Session,
} from './server.ts';

const handshakes = /^(HELLO|AUTH|CLIENT|INFO|SELECT|QUIT)$/;
/** These read the real clock, or do not have one answer for each request. */
const unsupported =
  /^(FCALL|HP?EXPIRE|H[GS]ETEX|MONITOR|P?SYNC|WAIT|MIGRATE|OBJECT IDLETIME|XINFO CONSUMERS|REPLICAOF|SLAVEOF|CLIENT (REPLY|PAUSE))/i;
const marker = 'lockstep-poll';

/** What the sessions of one run share. */
export interface Run extends RunContext {
  readonly admin: RedisSession;
  /** By their hashes. Each run starts with an empty script cache. */
  readonly scripts: Map<string, Word>;
  /** A database that a script was kept from using. */
  strayedTo?: string | undefined;
  hasStoppedMessage?: boolean;
  /** The channels on which a script may not publish. */
  reserved?: Channels;
  /** Those of all named databases of the server. */
  readonly sessions: Set<RedisSession>;
  readonly expiry: Expiry;
  /** Throws a `Refusal` if the command would reach another user of the server. */
  admit(name: string, words: readonly Word[]): Promise<void>;
}

/** FLUSHALL, for the named databases only. */
export function flushAll({ named }: Pick<Run, 'named'>): readonly Word[] {
  const script =
    "for _, one in ipairs(ARGV) do redis.call('SELECT', one) redis.call('FLUSHDB') end return { ok = 'OK' }";
  return ['EVAL', script, 0, ...named];
}

/** The index of the key or the field whose value the argument `at` is, or else -1. */
function nameIndexOf(command: string, at: number): number {
  if (/^P?SETEX$/.test(command)) return at === 2 ? 0 : -1;
  if (/^(GET)?SET(NX)?$/.test(command)) return at === 1 ? 0 : -1;
  const valueParity = command.startsWith('H') ? 0 : 1;
  return /^[HM]+SET(NX)?$/.test(command) && at % 2 === valueParity ? at - 1 : -1;
}

function shownWord(word: Buffer, name: Buffer | undefined, length?: number): string {
  const hidden = hideValue(String(name ?? ''), String(word));
  return excerpt(hidden === String(word) ? word : hidden, length);
}

export class RedisSession extends Session {
  /** Those to which it has subscribed, in Latin-1. */
  readonly channels = new Set<string>();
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
  /** The keys to which the open transaction gives deadlines. */
  #queued: Word[] | 'any' = [];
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
      const given = words.slice(name.startsWith('EVAL') ? 3 : 1, 12);
      const shown = given.map((word, at) => shownWord(word, given[nameIndexOf(name, at)], 20));
      const text = excerpt([name, ...shown].join(' '));
      const start = async (): Promise<void> => {
        const setsIdleTime =
          name === 'XCLAIM' && words.slice(5).some((word) => /^(idle|time)$/i.test(String(word)));
        if (unsupported.test(text) || setsIdleTime || bytes[0] !== '*'.charCodeAt(0))
          throw new Refusal('this command is not simulated');
        if (this.id === 0) await this.#learnId();
        await this.#run().admit(name, words);
        this.#followChannels(name, words);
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
          .map((word, at, all) => shownWord(word, at % 2 === 1 ? all[at - 1] : undefined))
          .join(' ');
      if (this.#hasScripts) {
        this.#run().strayedTo ??= stoppedScript.exec(message.bytes.toString('latin1'))?.[1];
        this.#run().hasStoppedMessage ||= message.bytes.includes(stoppedPublish);
      }
      if (this.#selecting !== undefined && this.result === 'OK') this.#database = this.#selecting;
      this.#last = message;
      this.#cancelTimeout?.();
      this.complete();
    }
  }

  /** RESET logs the session out again, so the code needs its own password. */
  async #learnId(): Promise<void> {
    await this.logIn();
    if (this.#url.password) await this.ask('RESET');
  }

  #followChannels(name: string, [, ...names]: readonly Buffer[]): void {
    const { channels } = this;
    const leaves = /^(S?UNSUBSCRIBE|RESET)$/.test(name);
    if (!leaves && !/^S?SUBSCRIBE$/.test(name)) return;
    if (leaves && names.length === 0) channels.clear();
    for (const one of names) channels[leaves ? 'delete' : 'add'](one.toString('latin1'));
  }

  /** Scripts may set the deadline of any key, and deliveries from streams must be dated. */
  #noteDeadlines(name: string, words: readonly Word[], isTimed: boolean): void {
    const { expiry } = this.#run();
    if (name === 'MULTI') this.#queued = [];
    // The empty name stands for no key. Every transaction renews the timer.
    if (name === 'EXEC') expiry.note(this.#queued === 'any' ? 'any' : ['', ...this.#queued]);
    if (!isTimed && name !== 'XREADGROUP') return;
    const keys = /^(EVAL|X)/.test(name) ? 'any' : [words[1] ?? ''];
    expiry.note(keys);
    if (!this.#isInTransaction) return;
    if (keys === 'any' || this.#queued === 'any') this.#queued = 'any';
    else this.#queued.push(...keys);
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
    if (name === 'SCRIPT' && /^flush$/i.test(String(words[1]))) {
      run.scripts.clear();
      return this.send(encode(['EVAL', "return { ok = 'OK' }", 0]));
    }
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
    this.#noteDeadlines(name, words, translated !== undefined);
    this.result = '';
    this.send(encode(translated ?? this.#withVirtualTimeout(name, words)));
    // A subscription has one answer for each channel, and QUIT is complete when the connection has
    // closed.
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
