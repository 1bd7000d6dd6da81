/**
 * A secondary server (RFC 1034, section 4.3.5). It polls its primary for changes, and serves a new
 * version only when the transfer is complete. Its copy is in memory, so it is lame after a restart
 * until the first transfer, and again when the copy expires.
 */
import { type BlockTaken, lastNumber, takeBlock } from '../lib/client/request-numbers.ts';
import { send, setTimer } from '../lib/effects.ts';
import { andThen } from '../lib/steps.ts';
import type { Program, Step, Time } from '../protocol.ts';
import type { DnsEffect, Message, MessageOf } from './message.ts';
import { primaryOf, type Setting } from './options.ts';
import { type Authoritative, answer, emptyZone, withOwner, type ZoneData } from './zone.ts';

export interface Secondary extends Authoritative {
  /** All that has been transferred, including the batches of an incomplete transfer. */
  readonly staged: ZoneData;
  /**
   * The number of the last request. It is never reused, so that a delayed response cannot renew the
   * copy.
   */
  readonly number: number;
  readonly isWaiting: boolean;
  /**
   * When the last request was sent and the copy was loaded, on the monotonic clock. After a pause,
   * messages may precede overdue timers.
   */
  readonly askedAt: number;
  readonly loadedAt: number;
  /** The requests since the start. */
  readonly refreshes: number;
}

type SecondaryStep = Step<Secondary, DnsEffect>;

/** @spec ZoneTransfer!Refresh */
export function refresh(state: Secondary, now: number): SecondaryStep | undefined {
  const { setting, self: source, staged, refreshes } = state;
  if (refreshes >= setting.refreshesMax) return undefined;
  const number = state.number + 1;
  const dest = primaryOf(setting, source);
  return {
    state: { ...state, number, isWaiting: true, askedAt: now, refreshes: refreshes + 1 },
    effects: [
      ...takeBlock(number, setting.numbersAtOnce),
      send({ type: 'Refresh', source, dest, number, serial: staged.serial }),
      setTimer('refresh', setting.retry * setting.secondTicks),
    ],
  };
}

/**
 * At `refreshesMax` the open request still times out, as if its retry were lost. Otherwise a
 * response of any age would renew the copy.
 */
function abandon(state: Secondary): SecondaryStep | undefined {
  return state.isWaiting
    ? { state: { ...state, number: state.number + 1 }, effects: [] }
    : undefined;
}

/** @spec ZoneTransfer!Load */
export function load(
  state: Secondary,
  batch: MessageOf<'Transfer'>,
  now: number,
): SecondaryStep | undefined {
  if (!state.isWaiting || batch.number !== state.number) return undefined;
  const { setting } = state;
  if (now - state.askedAt > setting.retry * setting.secondTicks) return undefined;
  const staged = batch.names.reduce(withOwner, { ...state.staged, serial: batch.serial });
  const next = { ...state, staged, isWaiting: false };
  if (!batch.isLast) return refresh(next, now);
  return {
    state: { ...next, served: staged, loadedAt: now },
    effects: [
      setTimer('refresh', setting.refresh * setting.secondTicks),
      setTimer('expire', setting.expire * setting.secondTicks),
    ],
  };
}

/** @spec ZoneTransfer!Expire */
export function expire(state: Secondary): SecondaryStep {
  return { state: { ...state, served: undefined }, effects: [] };
}

/**
 * A transfer in progress is not restarted, or frequent changes would keep it from ever completing.
 */
function notified(
  state: Secondary,
  { serial }: MessageOf<'Notify'>,
  now: number,
): SecondaryStep | undefined {
  return state.isWaiting || serial <= state.staged.serial ? undefined : refresh(state, now);
}

export type SecondaryProgram = Program<Secondary, Message, BlockTaken, never, never, DnsEffect>;

export function secondaryProgram(setting: Setting): SecondaryProgram {
  return {
    start(self, records) {
      const number = lastNumber(records, setting.numbersAtOnce);
      const empty = { served: undefined, staged: emptyZone, isWaiting: false, refreshes: 0 };
      const state: Secondary = { setting, self, number, askedAt: 0, loadedAt: 0, ...empty };
      return andThen({ state, effects: [] }, (first) => refresh(first, 0));
    },
    receive(state, message, { monotonic: now }: Time) {
      if (message.type === 'Transfer') return load(state, message, now);
      if (message.type === 'Notify') return notified(state, message, now);
      if (message.type !== 'Question') return undefined;
      const hasExpired = now - state.loadedAt > setting.expire * setting.secondTicks;
      return answer(hasExpired ? expire(state).state : state, message);
    },
    timeout: (state, timer, now: Time) =>
      timer === 'expire' ? expire(state) : (refresh(state, now.monotonic) ?? abandon(state)),
  };
}
