/** Moves for scenarios, and summaries of their results. */
import { arrive, call, type FinishedRun, timer, work } from 'lockstep/model';
import type { Message, Response } from '../../impl/http-cache/message.ts';

export const second = (node: string) => timer(node, 'second');

/** `alice: first, bob: 204; 1 GET`: the result of each call, and the number of GET requests to the origin. */
export function summary({ world }: FinishedRun): string {
  const answers = world.history.map(({ process, outcome }) => {
    if (outcome?.type !== 'ok') return `${process}: ${outcome?.reason ?? 'waits'}`;
    const { status, body } = outcome.output as Response;
    return `${process}: ${body === '' ? status : body}`;
  });
  const reads = (world.network.everSent as readonly Message[]).filter(
    (one) => one.type === 'Request' && one.dest === 'origin' && one.request.method === 'GET',
  );
  return `${answers.join(', ')}; ${reads.length} GET`;
}

/** A miss: from the browser through the proxy to the origin, and back. */
export const miss = (user: string) =>
  arrive(
    `Request ${user} proxy`,
    'Request proxy origin',
    'Response origin proxy',
    `Response proxy ${user}`,
  );

/** All messages arrive, and no time passes. */
export const deliverAll = work('alice', 'bob', 'carol', 'proxy', 'origin');

/** A GET with a session cookie, which means nothing to a cache. */
export function getWithCookie(user: string, uri: string) {
  return call(user, { method: 'GET', uri, fields: [['Cookie', user]] });
}

export function write(uri: string, control: string, body: string) {
  return call('alice', { method: 'PUT', uri, fields: [['Cache-Control', control]], body });
}
