/** Moves for scenarios, and summaries of their results. */
import { arrive, type Event, type FinishedRun, type Move, timer } from 'lockstep/model';
import { timeoutTimer } from '../../impl/http/client.ts';
import type { Response } from '../../impl/http/message.ts';
import { showResponse } from './resources.ts';
import { server, serverIn } from './scope.ts';
import { nameOf } from './timed.ts';

/** A timer of the client's oldest (0) or newest (-1) handler fires. */
const ofHandler =
  (kind: 'work' | 'limit', index: 0 | -1) =>
  (client: string): Move =>
  (world) => {
    const all = serverIn(world)?.work.filter((one) => one.client === client) ?? [];
    const work = all.at(index);
    return [timer(server, `${kind} ${work && nameOf(work)}`)];
  };
export const done = ofHandler('work', 0);
export const newestDone = ofHandler('work', -1);
export const tooSlow = ofHandler('limit', 0);

export const closeIdle = (client: string): Event => timer(server, `idle ${client}`);
export const timeOut = (client: string): Event => timer(client, timeoutTimer);

/** A call, its request, its handler and its response. */
export const served = (call: Event): readonly (Event | Move)[] => {
  const client = 'node' in call ? call.node : '';
  return [call, ...arrive(`Request ${client}`), done(client), ...arrive(`Response ${client}`)];
};

/** `alice: 200 "1"` or `alice: unknown`, for each call in order. */
export function summary({ world }: FinishedRun): string {
  const results = world.history.map(({ process, outcome }) => {
    if (outcome?.type !== 'ok')
      return `${process}: ${outcome?.type === 'info' ? 'unknown' : outcome?.type}`;
    return `${process}: ${showResponse(outcome.output as Response)}`;
  });
  return results.join('; ');
}
