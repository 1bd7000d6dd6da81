/** Bugs with a history: requests that happen twice, changes that are lost, answers that go to the wrong caller. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const client = 'impl/http/client.ts';
const resources = 'impl/http/resources.ts';
const server = 'impl/http/server.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a POST is sent again on a connection that was reset',
    source: 'github.com/sanity-io/get-it/pull/460: ECONNRESET on a reused socket',
    code: [patch(client, 'leave', 'isRepeatable(open.request) || !wasTaken', 'true')],
    shownBy: 'the server dies with the answer to a POST: nobody knows, and it is there once',
    spec: brokenSpec('MCHttpConnectionBrokenPostAgain.cfg', 'AtMostOnceInv'),
  },
  {
    name: 'answers leave in the order in which they are ready',
    source: 'RFC 9112, 9.3.2: answers to pipelined requests must come in their order',
    code: [
      patch(
        server,
        'answer',
        'all.slice(ready)',
        'connection.queue.filter((_, at) => at !== index)',
      ),
      patch(server, 'answer', 'all.slice(0, ready)', '[response]'),
      patch(
        server,
        'answer',
        'connection.answered + ready',
        'connection.answered + (index === 0 ? 1 : 0)',
      ),
    ],
    shownBy: 'Alice no longer waits, and the late answer is not taken for the next one',
    spec: brokenSpec('MCHttpConnectionBrokenOrder.cfg', 'ResponseMatchesRequestInv'),
  },
  {
    name: 'a weak tag is good enough for If-Match',
    source: 'RFC 9110, 8.8.3.2: the weak comparison, where states that differ share a tag',
    code: [
      patch(
        resources,
        'respond',
        '!matchesStrongly(request.ifMatch, etag)',
        // biome-ignore lint/suspicious/noTemplateCurlyInString: this is code.
        '!matchesStrongly(request.ifMatch, etag) && request.ifMatch !== `W/"${texts.length}"`',
      ),
    ],
    shownBy: 'a weak tag protects nothing, so it never fits',
    spec: brokenSpec('MCHttpConnectionBrokenWeak.cfg', 'NoLostUpdateInv'),
  },
  {
    name: 'an error is taken for a request that was not done',
    source: 'a timeout of a gateway, or an exception behind the commit',
    code: [
      patch(
        client,
        'outcomeOf',
        'if (status >= 500',
        "if (status >= 500) return { type: 'fail', reason: 'an error' };\n  if (status >= 500",
      ),
    ],
    shownBy: 'the server answers 500, and the work is done all the same',
    spec: brokenSpec('MCHttpConnectionBrokenError.cfg', 'ResponseMatchesRequestInv'),
  },
  {
    name: 'a connection that ends frees its slots, and the work goes on',
    source: 'CVE-2023-44487, HTTP/2 rapid reset',
    code: [
      patch(
        server,
        'take',
        'state.work.length >= workMax',
        'state.work.filter((one) => state.connections.get(one.client)?.number === one.connection).length >= workMax',
      ),
    ],
    shownBy:
      'Alice leaves one connection after another: what she has left behind still counts as work',
    spec: brokenSpec('MCHttpConnectionBrokenSlots.cfg', 'ConcurrencyLimitInv'),
  },
  {
    name: 'a client waits for ever',
    source: 'a client without a timeout, at a server that has died',
    code: [patch(client, 'sendRequest', "setTimer('patience', ticks.patience),", '')],
    shownBy: 'a request is sent again once, and then its client gives up',
    spec: brokenSpec('MCHttpConnectionBrokenPatience.cfg', 'EveryRequestTerminatesProp'),
  },
  {
    name: 'GOAWAY is taken for: nothing was done',
    source: 'RFC 9113, 6.8: streams up to the last one may have been processed',
    code: [patch(client, 'learnGoAway', 'state.sent > last', 'true')],
    shownBy: 'the server says GOAWAY while a POST is at work: it is finished, and not sent again',
  },
  {
    name: 'If-Match is compared as one text',
    source: 'RFC 9110, 13.1.1: a PUT with * or with a list that has the right tag gets 412',
    code: [
      patch(
        resources,
        'respond',
        '!matchesStrongly(request.ifMatch, etag)',
        'request.ifMatch !== etag',
      ),
    ],
    shownBy: 0,
  },
  {
    name: 'HEAD is not implemented',
    source: 'RFC 9110, 9.1: every general-purpose server must support HEAD',
    code: [patch(resources, 'respond', "case 'HEAD':", "case 'no method':")],
    shownBy: 0,
  },
  {
    name: 'a PUT that lists several tags is sent again',
    source: 'RFC 9110, 13.1.1: the second copy matches too, and overwrites a change in between',
    code: [patch(client, 'isRepeatable', 'tags.length <= 1 && ', '')],
    shownBy: 'soak',
  },
  {
    name: 'a PUT with If-Match: * is sent again',
    source: 'RFC 9110, 13.1.1: the second copy matches too, and overwrites a change in between',
    code: [patch(client, 'isRepeatable', " && !tags.includes('*')", '')],
  },
];
