/**
 * The messages between clients and the store. A request carries the number of its transaction and
 * the step within it; its answer carries both back, so that late and duplicated replies are
 * recognised.
 */

import type { BlockTaken } from '../lib/client/request-numbers.ts';
import { send } from '../lib/effects.ts';
import type { Effect, Envelope, NamedValues } from '../protocol.ts';
import type { Page, Value } from './record.ts';

interface Numbered extends Envelope {
  /** The number of the transaction within its session, which is the client. */
  readonly number: number;
  readonly step: number;
}

export type Request =
  | (Numbered & { readonly type: 'Put'; readonly page: Page; readonly value: Value })
  /**
   * `writes`: how many puts the transaction consists of. With fewer there is nothing to commit: a
   * crash has lost them.
   */
  | (Numbered & { readonly type: 'Commit'; readonly writes: number })
  | (Numbered & { readonly type: 'Abort' })
  /** From a restarted client: rolls back its session's open transaction, up to this number. */
  | (Numbered & { readonly type: 'AbortOld' })
  | (Numbered & { readonly type: 'Read'; readonly pages: readonly Page[] });

/**
 * `done`: the put is made. `committed`: durably. `locked`: another transaction has changed the
 * page. `gone`: the store does not know of the puts that came before. `ended`: no old transaction
 * of the session is open. `values`: of the pages that were asked for. `refused`: no such put will
 * ever be made.
 */
export type Result =
  | { readonly type: 'done' | 'committed' | 'locked' | 'gone' | 'ended' }
  | { readonly type: 'refused'; readonly reason: string }
  | { readonly type: 'values'; readonly values: NamedValues<Value> };

export type Reply = Numbered & { readonly type: 'Reply'; readonly result: Result };

export type Message = Request | Reply;

/** Only clients persist records; the store has files. */
export type WalEffect = Effect<Message, BlockTaken>;

export function replyTo(request: Request, result: Result): WalEffect {
  const { source, dest, number, step } = request;
  return send({ type: 'Reply', source: dest, dest: source, number, step, result });
}
