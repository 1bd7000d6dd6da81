/**
 * The messages between clients and the store. They may be lost, and with incarnations.ts also
 * reordered and duplicated. A request has the number of its transaction and its step, from 0; its
 * answer has both.
 */

import type { Envelope, NamedValues, NodeId } from '../../protocol.ts';
import { type Send, send } from '../effects.ts';
import type { Key, Range, Value } from './keys.ts';

export type Access =
  | { readonly type: 'read'; readonly key: Key }
  | ({ readonly type: 'scan' } & Range)
  | { readonly type: 'write'; readonly key: Key; readonly value: string }
  /** Reads the list and writes it with one element more. */
  | { readonly type: 'append'; readonly key: Key; readonly value: string };

export type Reading = Extract<Access, { type: 'read' | 'scan' }>;

export function isReading(access: Access): access is Reading {
  return access.type === 'read' || access.type === 'scan';
}

interface Numbered extends Envelope {
  readonly number: number;
  /**
   * Of the store, see incarnations.ts: in a reply the current one, in a request the one in which
   * the transaction began.
   */
  readonly incarnation?: number;
}

export type Request =
  | (Numbered & { readonly type: 'Begin'; readonly readOnly: boolean })
  | (Numbered & { readonly type: 'Access'; readonly step: number; readonly access: Access })
  | (Numbered & { readonly type: 'Commit' })
  /** Aborts the session's open transaction, unless that has a higher number. */
  | (Numbered & { readonly type: 'Abort' });

/**
 * `rejected`: it has not happened. `gone`: the store does not know the transaction, and will not
 * commit it.
 */
export type Result =
  | { readonly type: 'begun' }
  | { readonly type: 'committed' }
  | { readonly type: 'rejected' }
  | { readonly type: 'gone' }
  | { readonly type: 'done'; readonly value: Value | null | NamedValues<Value> };

/** `begin` and `end` are steps, too. */
export type StepName = number | 'begin' | 'end';

export type Reply = Numbered & {
  readonly type: 'Reply';
  readonly step: StepName;
  readonly result: Result;
};

export type Message = Request | Reply;

export const storeName: NodeId = 'store';

export function replyTo(
  client: NodeId,
  number: number,
  step: StepName,
  result: Result,
): Send<Reply> {
  return send({ type: 'Reply', source: storeName, dest: client, number, step, result });
}
