/**
 * A client, together with the request routing that DNS and a PoP's load balancer do in a real CDN.
 * Inside a PoP, consistent hashing gives each URI to one edge. After a timeout or a 5xx the next
 * edge on the ring is tried, and then the next PoP.
 */
import { ownersOnRing, ringOf } from '../consistent-hashing/ring.ts';
import {
  hasFailed,
  isSafe,
  type Message,
  type Request,
  type Response,
} from '../http-cache/message.ts';
import type { BlockTaken } from '../lib/client/request-numbers.ts';
import {
  completeAttempt,
  type SingleAttemptClient,
  sendAttempt,
  startSingleAttempt,
} from '../lib/client/single-attempt.ts';
import { withFields } from '../lib/http-fields/fields.ts';
import type { Effect, NodeId, Outcome, Program, Step } from '../protocol.ts';
import type { CdnSettings, Layout } from './options.ts';

export interface Client extends SingleAttemptClient {
  /** The open request, and the edges that are left to try. */
  readonly open?: { readonly request: Request; readonly fallbacks: readonly NodeId[] };
}

type ClientEffect = Effect<Message, BlockTaken>;
type ClientStep = Step<Client, ClientEffect>;

export type ClientProgram = Program<Client, Message, BlockTaken, Request, never, ClientEffect>;

const virtualNodes = 64;

/** Returns a function that lists all edges in the order in which a client tries them for a URI. */
export function placement({ pops, clients }: Layout): (client: NodeId, uri: string) => NodeId[] {
  const rings = pops.map((members) => ({ members, ring: ringOf(members, virtualNodes) }));
  return (client, uri) => {
    const closest = clients.indexOf(client) % pops.length;
    return [...rings.slice(closest), ...rings.slice(0, closest)].flatMap(({ members, ring }) =>
      ownersOnRing(ring, uri, { members, copies: members.length }),
    );
  };
}

/** A write is sent once: a repetition could overwrite a later write. */
const mayRepeat = (request: Request): boolean => isSafe(request) || request.method === 'PURGE';

export function clientProgram(settings: CdnSettings): ClientProgram {
  const { edgeTicks, attemptsMax } = settings;
  const edgesFor = placement(settings);

  function attempt(client: Client, request: Request, edges: readonly NodeId[]): ClientStep {
    const { self: source, number } = client;
    const [dest = '', ...fallbacks] = edges;
    // The identifier goes with the request through all tiers, for their logs.
    const fields = withFields(request.fields, [['X-Request-Id', `${source} ${number}`]]);
    const content = { id: `${number}`, request: { ...request, fields } };
    const { effects } = sendAttempt(
      client,
      { type: 'Request', source, dest, ...content },
      edgeTicks,
    );
    return { state: { ...client, open: { request, fallbacks } }, effects };
  }

  function failOver({ open, ...client }: Client, status: number): ClientStep | undefined {
    if (open === undefined) return undefined;
    const { request, fallbacks } = open;
    if (fallbacks.length > 0)
      return attempt({ ...client, number: client.number + 1 }, request, fallbacks);
    // A write or a purge that has failed may still take effect.
    const type = isSafe(request) ? 'fail' : 'info';
    return completeAttempt(client, { type, reason: `status ${status}` });
  }

  return {
    start: startSingleAttempt,
    call(client, request) {
      const edges = edgesFor(client.self, request.uri);
      return attempt(client, request, edges.slice(0, mayRepeat(request) ? attemptsMax : 1));
    },
    receive(client, message) {
      const { self, number } = client;
      if (message.type !== 'Response' || message.id !== `${number}`) return undefined;
      const { response } = message;
      if (hasFailed(response)) return failOver(client, response.status);
      const outcome: Outcome<Response> = { type: 'ok', output: response };
      return completeAttempt({ self, number }, outcome);
    },
    timeout: (client) => failOver(client, 504),
  };
}
