/**
 * Keeps a virtual timer for the earliest deadline among the keys of a run, and expires the keys
 * that are due.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { excerpt } from '../world.ts';
import { eventsSetting } from './redis-neighbours.ts';
import { findDue, offsetMillis } from './redis-time.ts';
import type { Word } from './resp.ts';
import type { RunContext } from './server.ts';

/** Lockstep's own connection. */
interface Admin {
  ask(...words: readonly Word[]): Promise<readonly string[]>;
  readonly answer: readonly Buffer[];
}

/** A deadline that passes within its own command would delete the key without the event. */
const shortDeadlineMillis = 10;

export class Expiry {
  readonly #admin: Admin;
  readonly #run: RunContext;
  /** The keys that may have got a deadline since the last update. */
  #changed: Word[] | 'any' = [];
  #earliest: { readonly key: Word; readonly time: number } | undefined;
  #cancel: (() => void) | undefined;

  constructor(admin: Admin, run: RunContext) {
    this.#admin = admin;
    this.#run = run;
  }

  note(keys: readonly Word[] | 'any'): void {
    if (keys === 'any' || this.#changed === 'any') this.#changed = 'any';
    else this.#changed.push(...keys);
  }

  /**
   * All keys are read only if the earliest deadline has changed, or if the changed keys are not
   * known.
   */
  async update(): Promise<void> {
    const { named, clock } = this.#run;
    const changed = this.#changed;
    if (changed.length === 0) return;
    if (changed === 'any' || named.size > 1) return void (await this.#expireDue());
    await this.#admin.ask('SELECT', ...named);
    const timeOf = async (key: Word): Promise<number> =>
      Number(await this.#admin.ask('PEXPIRETIME', key)) - offsetMillis;
    let next = this.#earliest;
    if (next !== undefined && (await timeOf(next.key)) !== next.time)
      return void (await this.#expireDue());
    for (const key of changed) {
      const time = await timeOf(key);
      if (time > 0 && time < (next?.time ?? Infinity)) next = { key, time };
    }
    if (next !== undefined && next.time <= clock.now()) await this.#expireDue();
    else this.#schedule(next);
  }

  #schedule(earliest: { key: Word; time: number } | undefined): void {
    this.#changed = [];
    this.#earliest = earliest;
    this.#cancel?.();
    this.#cancel = earliest && this.#run.clock.at(earliest.time, () => this.#expireDue());
  }

  /** Returns a row for the report. */
  async #expireDue(): Promise<string | undefined> {
    await this.#admin.ask(...findDue(this.#run.clock.now(), this.#run.named));
    const [first, key = '', ...rest] = this.#admin.answer;
    const time = Number(String(first));
    const due = rest.flatMap((one, at) => (at % 2 ? [{ number: rest[at - 1]!, key: one }] : []));
    due.sort((a, b) => a.key.compare(b.key));
    for (const one of due) await this.#expire(one.number, one.key);
    this.#schedule(time === 0 ? undefined : { key, time });
    const keys = due.map((one) => one.key);
    return keys.length === 0 ? undefined : `${excerpt(keys.join(', '), 32)} expires`;
  }

  /**
   * Subscribers must get `expired` and no other event, so the key gets a short real deadline while
   * events are off.
   */
  async #expire(database: Word, key: Word): Promise<void> {
    const admin = this.#admin;
    await admin.ask('SELECT', database);
    const [, events] = await admin.ask('CONFIG', 'GET', eventsSetting).catch(() => []);
    if (events === '') return void (await admin.ask('DEL', key));
    await admin.ask('MULTI');
    if (events) await admin.ask('CONFIG', 'SET', eventsSetting, '');
    await admin.ask('PEXPIRE', key, shortDeadlineMillis);
    if (events) await admin.ask('CONFIG', 'SET', eventsSetting, events);
    await admin.ask('EXEC');
    while (Number(await admin.ask('EXISTS', key)) > 0) await sleep(shortDeadlineMillis);
  }
}
