/**
 * The messages of DNS load balancing. Queries, answers and resource records are those of
 * impl/dns-resolution.
 */
import type { MessageOf as DnsMessageOf } from '../dns-resolution/message.ts';
import type { Envelope } from '../protocol.ts';

/**
 * The addresses that the service's names should resolve to. A plan never changes, and a later plan
 * has a higher generation.
 */
export interface Plan {
  readonly generation: number;
  readonly addresses: readonly string[];
}

export const noPlan: Plan = { generation: 0, addresses: [] };

type Of<Type extends string, Fields = object> = Envelope & {
  readonly type: Type;
} & Readonly<Fields>;

export type Message =
  | Of<'HealthCheck'>
  | Of<'Healthy'>
  | Of<'Plan', { plan: Plan }>
  | Of<'Read', { name: string }>
  /**
   * The generation that the name points to, and the oldest one in the zone. Both are 0 if there is
   * none.
   */
  | Of<'Report', { name: string; generation: number; oldest: number }>
  /**
   * One transaction: if the name still points to `expected`, store the plan and point the name to
   * it.
   */
  | Of<'Change', { name: string; expected: number; plan: Plan }>
  | Of<'Delete', { upTo: number }>
  | DnsMessageOf<'Question' | 'Answer'>
  | Of<'Connect', { number: number }>
  | Of<'Accept', { number: number }>;

export type MessageOf<Type extends Message['type']> = Extract<Message, { readonly type: Type }>;
