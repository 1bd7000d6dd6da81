/** Moves for the scenarios of TLS, and summaries of their results. */
import {
  type Event,
  type FinishedRun,
  type Move,
  type Moves,
  type World,
  work,
} from 'lockstep/model';
import type { Message } from '../../impl/tls/message.ts';
import type { Operation, Received } from '../../impl/tls/tls.ts';
import { genuineIn, say } from './attacker.ts';
import { keyOfRecord } from './symbolic.ts';

/** All messages in flight arrive. */
export const deliver = work('alice', 'bob', 'shop', 'shop2', 'thief', 'fake', 'copy');

/** Plays the events in order, and delivers all messages after each. */
export const calls = (...events: readonly (Event | Move)[]): Moves =>
  events.flatMap((event) => [event, deliver]);

/** Mallory sends a modified copy of the last message of this type. */
export const mallory =
  (type: Message['type'], change: (message: Message, world: World) => Message | undefined): Move =>
  (world) => {
    const message = genuineIn(world).findLast((one) => one.type === type);
    const changed = message && change(message, world);
    return changed === undefined ? [] : [say(changed)];
  };

/** `alice: connected; shop: 'hello' and the end`: the result of each call, except successful writes and closes. */
export function summary({ world }: FinishedRun): string {
  const words = world.history.flatMap(({ process, operation, outcome }) => {
    const { type } = operation as Operation;
    if (outcome?.type !== 'ok') return [`${process}: ${outcome?.reason ?? 'waits'}`];
    if (type === 'write' || type === 'close') return [];
    const { early, bytes, hasEnded } = outcome.output as Received;
    if (type === 'read') return [`${process}: '${bytes}'${hasEnded ? ' and the end' : ''}`];
    return [`${process}: connected${early === 'not sent' ? '' : `, early data ${early}`}`];
  });
  return words.join('; ');
}

/** `10 records with 4 keys`: what this node has sealed. */
export function sealedBy(run: FinishedRun, node: string): string {
  const sealed = genuineIn(run.world)
    .filter(({ source }) => source === node)
    .flatMap(({ records }) => records)
    .flatMap((record) => (record.type === 'sealed' ? [record.sealed] : []));
  return `${sealed.length} records with ${new Set(sealed.map(keyOfRecord)).size} keys`;
}
