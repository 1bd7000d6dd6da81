/** The moves and summaries that the scenarios share. */
import { call, type Event, type FinishedRun, type Moves, timer, work } from 'lockstep/model';
import type { Message } from '../../impl/cdn/message.ts';
import type { Request, Response } from '../../impl/http-cache/message.ts';
import { bareRequest, getRequest, type Kind, languageOf, putRequest } from './pages.ts';

export const get = (client: string, uri = '/x', language = languageOf(client)): Event =>
  call(client, getRequest(uri, language));
export const put = (client: string, text: string, uri = '/x', kind: Kind = 'lasting'): Event =>
  call(client, putRequest(uri, text, kind));
export const purge = (client: string, uri = '/x'): Event => call(client, bareRequest('PURGE', uri));

const servers = ['shield', 'e1', 'e2'];
const everyone = ['origin', ...servers, 'alice', 'bob', 'carol'];
export const finish = work(...everyone);
export const finishWithout = (node: string) => work(...everyone.filter((other) => other !== node));

export const probes = (...nodes: string[]): Moves => nodes.map((node) => timer(node, 'probe'));

export function reads({ world }: FinishedRun): string {
  return world.history
    .filter(({ operation }) => (operation as Request).method === 'GET')
    .map(
      ({ process, outcome }) =>
        `${process}: ${outcome?.type === 'ok' ? (outcome.output as Response).body : outcome?.type}`,
    )
    .join(', ');
}

export function originRequests({ world }: FinishedRun): string {
  const sent = world.network.everSent as readonly Message[];
  const gets = sent.filter(
    (one) => one.type === 'Request' && one.dest === 'origin' && one.request.method === 'GET',
  );
  return `${gets.length} GET at the origin`;
}
