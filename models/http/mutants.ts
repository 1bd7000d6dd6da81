/** Known bugs of HTTP clients and servers: duplicated requests, lost updates, and responses that reach the wrong caller. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const client = 'impl/http/client.ts';
const origin = 'impl/http/origin.ts';
const resources = 'impl/http/resources.ts';
const server = 'impl/http/server.ts';
const overwrites =
  'A late copy of the PUT matches again, and overwrites the change of another client.';

export const mutants: readonly Mutant[] = [
  {
    name: 'a POST is retried after its connection failed',
    source: 'github.com/sanity-io/get-it/pull/460: ECONNRESET on a reused socket',
    harm: 'An order that was placed once is stored twice.',
    code: [patch(client, 'leave', 'appliesAtMostOnce(open.request) || !mayBeAccepted', 'true')],
    shownBy: 'a POST times out after it took effect, and is not retried',
    spec: brokenSpec('MCHttpConnectionBrokenPostAgain.cfg', 'AtMostOnceInv'),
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
    shownBy: 'the response to an abandoned request is not taken for the next one',
    spec: brokenSpec('MCHttpConnectionBrokenOrder.cfg', 'ResponseMatchesRequestInv'),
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
    shownBy: 'a weak ETag never satisfies If-Match',
    spec: brokenSpec('MCHttpConnectionBrokenWeak.cfg', 'NoLostUpdateInv'),
  },
  {
    name: 'a 5xx response is reported as a definite failure',
    source: 'a gateway timeout, or an exception after the commit',
    harm: 'A caller believes that a request failed, although it took effect.',
    code: [
      patch(
        client,
        'outcomeOf',
        'if (status >= 500',
        "if (status >= 500) return { type: 'fail', reason: 'an error' };\n  if (status >= 500",
      ),
    ],
    shownBy: 'a request gets a 500, and takes effect all the same',
    spec: brokenSpec('MCHttpConnectionBrokenError.cfg', 'ResponseMatchesRequestInv'),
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
    shownBy: 'the handlers of abandoned connections keep their slots',
    spec: brokenSpec('MCHttpConnectionBrokenSlots.cfg', 'ConcurrencyLimitInv'),
  },
  {
    name: 'the client has no timeout',
    source: 'a missing timeout',
    harm: 'A caller waits for ever for a server that has crashed.',
    code: [patch(client, 'sendRequest', 'setTimer(timeoutTimer, timeoutTicks),', '')],
    shownBy: 'soak',
    spec: brokenSpec('MCHttpConnectionBrokenNoTimeout.cfg', 'EveryRequestTerminatesProp'),
  },
  {
    name: 'every request is retried after a GOAWAY',
    source: 'RFC 9113, section 6.8',
    harm: 'A POST that the server had already accepted takes effect twice.',
    code: [patch(client, 'learnGoAway', 'state.sent > last', 'true')],
    shownBy: 'a POST that was accepted before a GOAWAY is completed, and not retried',
  },
  {
    name: 'If-Match is compared as one text',
    source: 'RFC 9110, section 13.1.1',
    harm: 'A valid PUT with * or with a list of ETags gets 412.',
    code: [
      patch(
        origin,
        'isUnchanged',
        'matchesStrongly(ifMatch, current.etag)',
        'ifMatch === current.etag',
      ),
    ],
    shownBy: 'soak',
    spec: brokenSpec('MCPreconditionsBrokenText.cfg', 'MatchSufficesInv'),
  },
  {
    name: 'HEAD is not implemented',
    source: 'RFC 9110, section 9.1',
    harm: 'A client must download a resource to learn its ETag.',
    code: [
      patch(origin, 'serveRequest', '!resource.methods', "method === 'HEAD' || !resource.methods"),
    ],
    shownBy: 1,
  },
  {
    name: 'a PUT that lists several ETags is retried',
    source: 'RFC 9110, section 13.1.1',
    harm: overwrites,
    code: [patch(client, 'appliesAtMostOnce', 'tags.length <= 1 && ', '')],
    shownBy: 'a PUT whose If-Match could match twice is not retried',
  },
  {
    name: 'a PUT with If-Match: * is retried',
    source: 'RFC 9110, section 13.1.1',
    harm: overwrites,
    code: [patch(client, 'appliesAtMostOnce', " && !tags.includes('*')", '')],
    shownBy: 'a PUT whose If-Match could match twice is not retried',
  },
  {
    name: 'a PUT with If-None-Match is retried',
    source: 'RFC 9110, section 13.1.2',
    harm: 'A late copy of the PUT takes effect again, and can restore a deleted resource.',
    code: [patch(client, 'appliesAtMostOnce', 'ifNoneMatch === undefined && ', '')],
    shownBy: 'a PUT with If-None-Match is not retried, and one without a precondition gets 428',
    spec: brokenSpec('MCHttpConnectionBrokenCreateAgain.cfg', 'AtMostOnceInv'),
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
    shownBy: 'soak',
  },
  {
    name: 'If-Modified-Since takes precedence over If-None-Match',
    source: 'RFC 9110, section 13.2.2',
    harm: 'A client gets 304 for a resource that changed twice within a second, and keeps the old copy.',
    code: [
      patch(
        origin,
        'isKnownToClient',
        'ifNoneMatch !== undefined',
        'ifNoneMatch !== undefined && ifModifiedSince === undefined',
      ),
    ],
    shownBy: 'soak',
    spec: brokenSpec('MCPreconditionsBrokenDateFirst.cfg', 'NotModifiedIsTrueInv'),
  },
  {
    name: 'the origin prefers Transfer-Encoding, and the proxy Content-Length',
    source: 'RFC 9112, section 11.2: request smuggling (CL.TE)',
    harm: "A request hidden in a body bypasses the proxy's access control.",
    spec: brokenSpec('MCRequestFramingBrokenClTe.cfg', 'NoSmuggledRequestInv'),
  },
  {
    name: 'the origin prefers Content-Length, and the proxy Transfer-Encoding',
    source: 'RFC 9112, section 11.2: request smuggling (TE.CL)',
    harm: "The next user's request, with its credentials, becomes a part of the attacker's body.",
    spec: brokenSpec('MCRequestFramingBrokenTeCl.cfg', 'NoCapturedRequestInv'),
  },
  {
    name: 'only the origin accepts a malformed Transfer-Encoding',
    source: 'RFC 9112, section 11.2: request smuggling (TE.TE)',
    harm: 'The origin sees other requests than the proxy, so responses reach the wrong users.',
    spec: brokenSpec('MCRequestFramingBrokenTeTe.cfg', 'OneFramingInterpretationInv'),
  },
];
