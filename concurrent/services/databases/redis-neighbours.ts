/**
 * Keeps a test from the other users of its Redis server. Channels and settings belong to no
 * database.
 */
import { hasOtherClient } from './ownership.ts';
import type { Word } from './resp.ts';
import { Refusal, type Server } from './server.ts';

/** A command on Lockstep's own connection. Its answer is in Latin-1, which keeps any bytes. */
type Ask = (...words: readonly Word[]) => Promise<readonly string[]>;

/** A connection of the run, with the channels to which it has subscribed. */
export interface Subscriber {
  readonly id: number;
  readonly isClosed: boolean;
  readonly channels: ReadonlySet<string>;
}

/**
 * The channels on which others listen. Redis does not list patterns, so a pattern counts for all.
 */
export type Channels = readonly string[] | 'all';

export const stoppedMessage =
  'a subscriber outside the test could get this message, because all databases of a server share its channels. ' +
  'It was stopped. Give the test a Redis server of its own.';

/** Commands that change the whole server, or another client. */
const serverWide =
  /^(SHUTDOWN|DEBUG|(BG)?SAVE|BGREWRITEAOF|FAILOVER|CONFIG (SET|REWRITE|RESETSTAT)|CLIENT (KILL|UNBLOCK|UNPAUSE)|SCRIPT KILL|MEMORY PURGE|(SLOWLOG|LATENCY) RESET|(ACL|FUNCTION|MODULE|CLUSTER) (?!(HELP|LIST|INFO|CAT|WHOAMI|USERS|GETUSER|STATS|DUMP|SLOTS|SHARDS|NODES|KEYSLOT)$).*)( |$)/i;

export const eventsSetting = 'notify-keyspace-events';

export function clientPortsOf(clients: readonly string[]): readonly number[] {
  return clients.map((line) => Number(/ addr=\S*:(\d+)/.exec(line)?.[1]));
}

export class Neighbours {
  readonly #ask: Ask;
  readonly #address: Server['address'];

  constructor(ask: Ask, address: Server['address']) {
    this.#ask = ask;
    this.#address = address;
  }

  /** The lines of CLIENT LIST. */
  async clients(type: 'normal' | 'pubsub'): Promise<readonly string[]> {
    return String(await this.#ask('CLIENT', 'LIST', 'TYPE', type))
      .split('\n')
      .filter((line) => line.includes('id='));
  }

  async channels(own: ReadonlySet<Subscriber>): Promise<Channels> {
    const open = [...own].filter(({ isClosed }) => !isClosed);
    const others = (await this.clients('pubsub')).filter(
      (line) => !open.some(({ id }) => line.includes(`id=${id} addr=`)),
    );
    if (others.some((line) => !line.includes(' psub=0 '))) return 'all';
    const found: string[] = [];
    for (const kind of others.length === 0 ? [] : ['', 'SHARD'])
      for (const channel of await this.#ask('PUBSUB', `${kind}CHANNELS`)) {
        const name = Buffer.from(channel, 'latin1');
        const [, count] = await this.#ask('PUBSUB', `${kind}NUMSUB`, name);
        if (Number(count) > open.filter(({ channels }) => channels.has(channel)).length)
          found.push(channel);
      }
    return found;
  }

  /** Throws a `Refusal` if the command would reach beyond the test. */
  async admit(
    words: readonly Word[],
    { named, sessions }: { named: ReadonlySet<string>; sessions: ReadonlySet<Subscriber> },
  ): Promise<void> {
    const head = words.slice(0, 2).join(' ');
    if (/^S?PUBLISH /i.test(head)) {
      const channels = await this.channels(sessions);
      const channel = Buffer.from(words[1] as string).toString('latin1');
      if (channels === 'all' || channels.includes(channel))
        throw new Refusal(stoppedMessage, 'other-data');
    }
    if (!serverWide.test(head)) return;
    const hasSubscribers = (await this.channels(sessions)).length > 0;
    // Only subscribers notice this setting, and it is restored after the check.
    const isAboutEvents = words.length === 4 && String(words[2]).toLowerCase() === eventsSetting;
    if (hasSubscribers || (!isAboutEvents && (await this.#isShared(named))))
      throw new Refusal(
        'it concerns the whole server, which has other clients or data, so it was stopped. Give the test a Redis server of its own.',
        'other-data',
      );
  }

  async #isShared(named: ReadonlySet<string>): Promise<boolean> {
    const used = String(await this.#ask('INFO', 'keyspace')).matchAll(/^db(\d+):/gm);
    return (
      [...used].some(([, number]) => !named.has(number!)) ||
      hasOtherClient(this.#address, clientPortsOf(await this.clients('normal')))
    );
  }
}
