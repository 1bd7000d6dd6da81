/**
 * Scenarios of the circuit breaker. Two failures open a circuit, two probes close it, and the table
 * holds two shards.
 */
import {
  arrive,
  type FinishedRun,
  type Moves,
  type NodeId,
  overtake,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import type { Operation } from '../../impl/circuit-breaker/message.ts';
import { breakerOf } from './scopes.ts';
import { ask, shardFault } from './workload.ts';

const coolDown = timer('breaker', 'cool orders');

/** The breaker forwards the call, and the service replies. The reply stays in flight. */
const served = (client: NodeId, body: string, shard = 'orders'): Moves => [
  ask(client, body, shard),
  ...arrive(`Ask ${client}`),
  overtake('Request'),
];
/** A whole call. Older replies stay in flight. */
const completed = (client: NodeId, body: string, shard = 'orders'): Moves => [
  ...served(client, body, shard),
  overtake('Result'),
  ...arrive(`Answer ${client}`),
];
const rejected = (client: NodeId, body: string): Moves => [
  ask(client, body, 'orders'),
  ...arrive(`Ask ${client}`, `Answer ${client}`),
];
const fails = shardFault('fail', 'orders');
const twoFailures: Moves = [...completed('alice', 'c1'), ...completed('bob', 'c2')];
const opened: Moves = [fails, ...twoFailures];
const halfOpen: Moves = [shardFault('recover', 'orders'), coolDown];

/**
 * `c1 failed?, c2 ok; orders open`: each call's result, with `?` if its effect is unknown, and the
 * circuits that are not closed.
 */
function summary({ world }: FinishedRun): string {
  const results = world.history.map(({ operation, outcome }) => {
    const { body } = operation as Operation;
    if (outcome === undefined) return `${body} waits`;
    if (outcome.type === 'ok') return `${body} ok`;
    return `${body} ${outcome.reason}${outcome.type === 'info' ? '?' : ''}`;
  });
  const modes = [...(breakerOf(world)?.circuits.known ?? [])].flatMap(([shard, { mode }]) =>
    mode === 'closed' ? [] : [`${shard} ${mode}`],
  );
  return [results.join(', '), ...modes].join('; ');
}

export const scenarios: readonly Scenario[] = [
  scenario('a closed circuit forwards a call')
    .from('a run without faults')
    .play(completed('alice', 'c1'))
    .expect(summary, 'c1 ok'),
  scenario('two failures open the circuit, and two probes close it')
    .from('Nygard, Release It!, 2007, chapter 5')
    .play(opened, rejected('carol', 'c3'), halfOpen)
    .play(completed('alice', 'c4'), completed('bob', 'c5'))
    .expect(summary, 'c1 failed?, c2 failed?, c3 rejected, c4 ok, c5 ok'),
  scenario('one shard fails, and calls to the others succeed')
    .from('Brooker, Will circuit breakers solve my problems?, 2022')
    .play(opened, completed('carol', 'c3', 'users'), rejected('alice', 'c4'))
    // The rejected call was a use, so `carts` evicts `users`.
    .play(completed('bob', 'c5', 'carts'), rejected('carol', 'c6'))
    .expect(summary, 'c1 failed?, c2 failed?, c3 ok, c4 rejected, c5 ok, c6 rejected; orders open'),
  scenario('three callers reach a half-open circuit, which admits two')
    .from('nodeshift/opossum issue 119')
    .play(opened, halfOpen, served('alice', 'c3'), served('bob', 'c4'), rejected('carol', 'c5'))
    .play(arrive('Result', 'Answer alice', 'Result', 'Answer bob'))
    .expect(summary, 'c1 failed?, c2 failed?, c3 ok, c4 ok, c5 rejected'),
  scenario('a late result does not change an open circuit')
    .from('nodeshift/opossum pull request 382 and issue 385')
    .play(served('carol', 'c0'), opened, arrive('Result', 'Answer carol'), rejected('alice', 'c3'))
    .expect(summary, 'c0 ok, c1 failed?, c2 failed?, c3 rejected; orders open'),
];
