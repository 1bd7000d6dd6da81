/**
 * Known bugs of HTTP clients and servers: duplicated requests, lost updates, and responses that
 * reach the wrong caller.
 */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const client = 'impl/http/client.ts';
const origin = 'impl/http/origin.ts';
const resources = 'impl/http/resources.ts';
const server = 'impl/http/server.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a POST is retried after its connection failed',
    source: 'github.com/sanity-io/get-it/pull/460: ECONNRESET on a reused socket',
    harm: 'An order that was placed once is stored twice.',
    code: [patch(client, 'leave', 'appliesAtMostOnce(open.request) || !mayBeAccepted', 'true')],
    spec: brokenSpec('MCHttpConnectionBrokenPostAgain.cfg', 'AtMostOnceInv'),
    demonstration: 'a POST times out after it took effect, and is not retried',
  },
  {
    name: 'pipelined responses are sent as soon as they are ready',
    source: 'RFC 9112, section 9.3.2',
    harm: 'A caller gets the response to another request.',
    code: [
      patch(server, 'answer', 'all.slice(ready)', 'connection.queue.toSpliced(index, 1)'),
      patch(server, 'answer', 'all.slice(0, ready)', '[response]'),
      patch(server, 'answer', 'answered + ready', 'answered + (index === 0 ? 1 : 0)'),
    ],
    spec: brokenSpec('MCHttpConnectionBrokenOrder.cfg', 'ResponseMatchesRequestInv'),
    demonstration: 'the response to an abandoned request is not taken for the next one',
  },
  {
    name: 'If-Match accepts a weak ETag',
    source: 'RFC 9110, section 8.8.3.2',
    harm: 'A client overwrites a change that it has never seen.',
    code: [
      patch(
        origin,
        'isUnchanged',
        'matchesStrongly(ifMatch, current.etag)',
        "(ifMatch.startsWith('W/') || matchesStrongly(ifMatch, current.etag))",
      ),
    ],
    spec: brokenSpec('MCHttpConnectionBrokenWeak.cfg', 'NoLostUpdateInv'),
  },
  {
    name: 'a 5xx response is reported as a definite failure',
    source: 'a gateway timeout, or an exception after the commit',
    harm: 'A caller believes that a request failed, although it took effect.',
    code: [
      patch(
        client,
        'meaning',
        'if (status >= 500',
        "if (status >= 500) return { type: 'fail', reason: 'an error' };\n  if (status >= 500",
      ),
    ],
    spec: brokenSpec('MCHttpConnectionBrokenError.cfg', 'ResponseMatchesRequestInv'),
    demonstration: 'a request gets a 500, and takes effect all the same',
  },
  {
    name: 'closing a connection frees its slots while the handlers run on',
    source: 'CVE-2023-44487, HTTP/2 rapid reset',
    harm: 'One client can start any number of handlers, and overloads the server.',
    code: [
      patch(
        server,
        'take',
        'state.work.length >= workMax',
        'state.work.filter((one) => state.connections.get(one.client)?.number === one.connection).length >= workMax',
      ),
    ],
    spec: brokenSpec('MCHttpConnectionBrokenSlots.cfg', 'ConcurrencyLimitInv'),
  },
  {
    name: 'every request is retried after a GOAWAY',
    source: 'RFC 9113, section 6.8',
    harm: 'A POST that the server had already accepted takes effect twice.',
    code: [patch(client, 'learnGoAway', 'state.sent > last', 'true')],
  },
  {
    name: 'a deleted resource forgets its version',
    source: 'the ABA problem',
    harm: 'An ETag from before a deletion matches a different resource of the same name.',
    code: [
      patch(
        resources,
        'changeOf',
        'version, texts: [], isDeleted',
        'version: 0, texts: [], isDeleted',
      ),
    ],
  },
  {
    name: 'the origin prefers Transfer-Encoding, and the proxy Content-Length',
    source: 'RFC 9112, section 11.2: request smuggling (CL.TE)',
    harm: "A request hidden in a body bypasses the proxy's access control.",
    spec: brokenSpec('MCRequestFramingBrokenClTe.cfg', 'NoSmuggledRequestInv'),
  },
];
