/** The moves that the scenarios share. A result `users v1, no orders` is a response with one part of version 1. */
import { call, createWorld, type Event, type FinishedRun, type Move, work } from 'lockstep/model';
import { apiGateway } from '../../impl/api-gateway/api-gateway.ts';
import type { Operation, Result, Tokens } from '../../impl/api-gateway/message.ts';
import type { Settings } from '../../impl/api-gateway/options.ts';
import { playedOrThrow } from '../lib/played-or-throw.ts';
import { replayed } from './cluster.ts';
import { bearer, login, tokensOf } from './workload.ts';

type Script = readonly (Event | Move)[];

function describe(result: Result): string {
  if (result.type === 'error') return `${result.status} ${result.reason}`;
  if (result.type !== 'composed') return result.type;
  const parts = result.parts.map(({ service, version }) => `${service} v${version}`);
  return [
    ...parts,
    ...result.missing.map((service) => `no ${service}`),
    ...(result.mixed ? ['mixed'] : []),
  ].join(', ');
}

export function results({ world }: FinishedRun): string {
  return world.history
    .map(({ outcome }) =>
      outcome?.type === 'ok' ? describe(outcome.output as Result) : outcome?.reason,
    )
    .join('; ');
}

export const front = ['alice', 'bob', 'auth', 'g1', 'g2', 'users1', 'users2'];
export const all = work(...front, 'orders1', 'orders2');
export const start: Script = [{ type: 'startClock', delay: 2 }, all];
export const elapse = (ticks: number): Event => ({ type: 'elapse', ticks });
export const logsIn = (kind: 'signed' | 'opaque'): Script => [
  call('alice', login('ann', kind)),
  all,
];

/** The client begins an operation with the tokens of the run's grant with this number, from 1. */
export const begins =
  (client: string, grant: number, operation: (tokens: Tokens) => Operation): Move =>
  (world) => [call(client, operation(tokensOf(world.history)[grant - 1] as Tokens))];

export const me = ({ accessToken }: Tokens): Operation => bearer(accessToken);
export const calls = (client: string, grant: number): Script => [begins(client, grant, me), all];
export const spends = (client: string, grant: number, type: 'refresh' | 'revoke'): Script => [
  begins(client, grant, ({ refreshToken: token }) => ({ type, token })),
  all,
];

export const whole = 'users v1, orders v1';

/** A run with other options than those of the replay scope. Throws if a move is impossible, which fails the scenario. */
export function runWith(options: Partial<Settings>, ...moves: readonly Script[]): FinishedRun {
  return playedOrThrow(createWorld(apiGateway({ ...replayed, ...options })), moves.flat());
}
