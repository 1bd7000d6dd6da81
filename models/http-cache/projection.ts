/**
 * The parts of the world that the specification describes: one page, and the cache next to the
 * origin.
 */
import type { MappingContext, World } from 'lockstep/model';
import type { Cache, Open } from '../../impl/http-cache/cache-state.ts';
import type {
  Message,
  MessageOf,
  Request,
  Response,
  Written,
} from '../../impl/http-cache/message.ts';
import { type Origin, render } from '../../impl/http-cache/origin.ts';
import { sha256 } from '../../impl/lib/hash/sha256.ts';
import { fieldOf } from '../../impl/lib/http-fields/fields.ts';
import { getRequest, kindOf, site, userNames, watched } from './pages.ts';

/** The proxy, or else the only browser. */
const cacheName = ({ nodes, protocol: { clients } }: World) =>
  nodes.has('proxy') ? 'proxy' : (clients[0] ?? '');

/** A browser has the name of its user, except this one, which two users share. */
export const sharedBrowser = 'browser';

export function usersOf({ protocol: { clients } }: World): readonly string[] {
  return clients.includes(sharedBrowser)
    ? ['alice', 'bob']
    : clients.filter((client) => userNames.includes(client));
}

export function isCache({ node, before }: MappingContext): boolean {
  return node === cacheName(before);
}

/** Undefined while the cache is down. */
export function cacheOf(world: World): Cache | undefined {
  return world.nodes.get(cacheName(world))?.state as Cache | undefined;
}

/** The origin's clock, or while it is down, the value from which it will continue. */
export function dateIn({ nodes }: World): number {
  const origin = nodes.get('origin');
  const last = origin?.records.at(-1) as Written | undefined;
  return (origin?.state as Origin | undefined)?.date ?? last?.date ?? 0;
}

export const isStored = (world: World) => cacheOf(world)?.pages.has(watched) === true;

export const isWrite = ({ method }: Request) => method === 'PUT';
export const isWatched = ({ method, uri }: Request) => method === 'GET' && uri === watched;
export const userOf = ({ fields }: Request) => fieldOf(fields, 'authorization') ?? '';
export const ageIn = ({ fields }: Response) => Number(fieldOf(fields, 'age') ?? 0);

/** A reply to a user. The response is undefined if it was a 5xx. */
interface Reply {
  readonly user: string;
  readonly request: Request;
  readonly response: Response | undefined;
}

export interface Traffic {
  /** The requests of the cache for the page. */
  readonly asked: readonly MessageOf<'Request'>[];
  readonly answers: readonly MessageOf<'Response'>[];
  readonly replies: readonly Reply[];
}

export function trafficIn(world: World): Traffic {
  const name = cacheName(world);
  const messages = world.network.everSent as readonly Message[];
  const requests = new Map<string, MessageOf<'Request'>>();
  const answers: MessageOf<'Response'>[] = [];
  const replies: Reply[] = [];
  for (const message of messages) {
    if (message.type === 'Request') {
      if (message.request.uri === watched) requests.set(`${message.source} ${message.id}`, message);
      continue;
    }
    const { source, dest, response } = message;
    const request = requests.get(`${dest} ${message.id}`)?.request;
    if (request === undefined) continue;
    if (dest === name && isWatched(request)) answers.push(message);
    if (source === name) replies.push({ user: dest, request, response: unlessFailed(response) });
  }
  const asked = [...requests.values()].filter(
    ({ source, request }) => source === name && isWatched(request),
  );
  return { asked, answers, replies: name === 'proxy' ? replies : repliesOfBrowser(world) };
}

const unlessFailed = (response: Response) => (response.status < 500 ? response : undefined);

function repliesOfBrowser({ history }: World): readonly Reply[] {
  return history.flatMap(({ operation, outcome }) => {
    const request = operation as Request;
    if (request.uri !== watched || outcome === undefined || outcome.type === 'info') return [];
    const response = outcome.type === 'ok' ? (outcome.output as Response) : undefined;
    return [{ user: userOf(request), request, response }];
  });
}

export function numberOf({ asked }: Traffic, id: string): number {
  return asked.findIndex((request) => request.id === id) + 1;
}

/** An open request as the specification has it; nothing if it is for another page. */
export function openOf(traffic: Traffic, [id, open]: readonly [string, Open]) {
  const { at, good: isGood, askers, request } = open;
  if (!isWatched(request)) return [];
  const users = new Set(askers.map((asker) => userOf(asker.request)));
  return [{ n: numberOf(traffic, id), at, good: isGood, for: users }];
}

/** All versions of the page, in order. */
export function pagesOf({ nodes }: World): readonly Written[] {
  const records = (nodes.get('origin')?.records ?? []) as readonly Written[];
  return [...site, ...records].filter(({ uri }) => uri === watched);
}

export function positionOf(pages: readonly Written[], { body }: Request): number {
  return pages.findIndex((page) => page.body === body) + 1;
}

const tags = new Map<string, string>();

function tagOf(body: string, user: string): string {
  const text = render(body, getRequest(user).fields);
  const tag = tags.get(text) ?? `"${sha256(text).slice(0, 16)}"`;
  tags.set(text, tag);
  return tag;
}

/** The version of a response, and the user for whom it was generated. */
export function originOf(pages: readonly Written[], { fields }: Response) {
  const tag = fieldOf(fields, 'etag');
  for (const [index, page] of pages.entries()) {
    const user = userNames.find((name) => tagOf(page.body ?? '', name) === tag);
    if (user === undefined) continue;
    return { version: index + 1, user: kindOf(page) === 'open' ? 'Nothing' : user };
  }
  return { version: 0, user: 'Nothing' };
}
