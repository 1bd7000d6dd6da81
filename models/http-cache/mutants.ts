/** Known bugs of HTTP caches, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const cache = 'impl/http-cache/cache.ts';
const policy = 'impl/http-cache/policy.ts';
const store = 'impl/http-cache/store.ts';
const conditional = 'a cache evaluates If-Modified-Since, and leaves If-Match to the origin';
const overtaken = 'a response that is overtaken by a write is not stored';

export const mutants: readonly Mutant[] = [
  {
    name: 'a shared cache stores responses to requests with Authorization',
    source: 'RFC 9111, section 3.5; moonrhythm/parapet, pull request 185',
    harm: 'A user gets a page that was made for another logged-in user.',
    code: [patch(policy, 'mayStore', '!isAuthorized || ', 'true || ')],
    shownBy: 'Authorization is enough to keep a response out of a shared cache',
    spec: brokenSpec('MCHttpCacheBrokenAuthorization.cfg', 'PrivateStaysPrivateInv'),
  },
  {
    name: 'pages of users who are logged in are stored for everybody',
    source: 'Steam, 25 December 2015',
    harm: "A user sees another user's account page.",
    code: [
      patch(policy, 'mayStore', `if (has('private')) return false;`, ''),
      patch(policy, 'mayStore', '!isAuthorized || ', 'true || '),
    ],
    shownBy: 'a private page is not served to another user',
    spec: brokenSpec('MCHttpCacheBrokenLoggedIn.cfg', 'PrivateStaysPrivateInv'),
  },
  {
    name: 'Vary is ignored',
    source: 'RFC 9111, section 4.1',
    harm: "A user gets the page in another user's language.",
    code: [patch(policy, 'matches', 'varyOf(response.fields).every', '[].every')],
    shownBy: 'Vary keeps the languages apart',
    spec: brokenSpec('MCHttpCacheBrokenVary.cfg', 'VaryRespectedInv'),
  },
  {
    name: 'the Age of a response is not added',
    source: 'RFC 9111, section 4.2.3',
    harm: 'Each cache on the way adds a lifetime, so a user gets an older page than the origin allows.',
    code: [patch(cache, 'storeResponse', 'at - ageValueOf(response.fields)', 'at')],
    shownBy: 'the age in the proxy counts in the browser',
    spec: brokenSpec('MCHttpCacheBrokenAge.cfg', 'StaleBoundInv'),
  },
  {
    name: 'an older response replaces a newer one',
    source: 'RFC 9111, section 4',
    harm: 'The cache goes back to an older copy of the page.',
    code: [
      patch(
        store,
        'isNewer',
        '!(dateOf(one.response.fields) <= dateOf(other.response.fields))',
        'true',
      ),
    ],
    shownBy: 'an older response arrives last, and the newer one stays',
    spec: brokenSpec('MCHttpCacheBrokenOlder.cfg', 'MonotoneProp'),
  },
  {
    name: 'an unsafe method does not invalidate',
    source: 'RFC 9111, section 4.4',
    harm: 'A user who has just written a page gets its old version.',
    code: [patch(cache, 'invalidate', '{ ...withoutPage(state, uri), open }', 'state')],
    shownBy: overtaken,
    spec: brokenSpec('MCHttpCacheBrokenUnsafe.cfg', 'InvalidatedByUnsafeInv'),
  },
  {
    name: 'a response that was in flight during a write is stored',
    source: 'Nishtala et al., Scaling Memcache at Facebook, 2013, section 3.2.1: stale sets',
    harm: 'The old page returns after its invalidation, and is served even to the writer.',
    code: [
      patch(cache, 'invalidate', '{ ...withoutPage(state, uri), open }', 'withoutPage(state, uri)'),
    ],
    shownBy: overtaken,
    spec: brokenSpec('MCHttpCacheBrokenInFlight.cfg', 'InvalidatedByUnsafeInv'),
  },
  {
    name: 'the age of a response counts from its arrival',
    source: 'RFC 9111, section 4.2.3: response_delay',
    harm: 'A delayed page is served as fresh after its lifetime.',
    code: [patch(cache, 'storeResponse', 'const born = at -', 'const born = state.now -')],
    shownBy: 'a delayed response is old when it arrives',
    spec: brokenSpec('MCHttpCacheBrokenDelay.cfg', 'StaleBoundInv'),
  },
  {
    name: 'only the first Vary line is read',
    source: 'RFC 9110, section 5.3',
    harm: 'A user gets the page of another, whose request differs in a field of the second line.',
    code: [
      patch(
        policy,
        'varyOf',
        "fieldOf(fields, 'vary')?",
        "fields.find(([name]) => name.toLowerCase() === 'vary')?.[1]",
      ),
    ],
    shownBy: 'every line of Vary counts',
  },
  {
    name: 'a browser times out as soon as the proxy does',
    source: 'RFC 5861, section 4',
    harm: 'The user gets a 504 just before the stale page arrives.',
    code: [
      patch(
        'impl/http-cache/http-cache.ts',
        'httpCache',
        '2 * timeoutTicks + ticks.second',
        'timeoutTicks',
      ),
    ],
    shownBy: 'soak',
    spec: brokenSpec('MCCollapsedRequestsBrokenTimeout.cfg', 'AnsweredInTimeInv'),
  },
  {
    name: 'after a failure the waiting requests are collapsed again',
    source: 'request serialization, as Varnish calls it',
    harm: 'The last of n users waits for n timeouts.',
    code: [patch(cache, 'giveUp', 'forward(then, asker)', 'serveOrAsk(then, asker)')],
    shownBy: 'a collapsed request times out, and each waiting user is forwarded',
    spec: brokenSpec('MCCollapsedRequestsBrokenAgain.cfg', 'AnsweredInTimeInv'),
  },
  {
    name: 'stale-if-error serves only the first waiting request',
    source: 'RFC 5861, section 4',
    harm: 'The other users wait for another timeout, although the cache could serve them.',
    code: [patch(cache, 'giveUp', 'serveIfError(then, asker)', 'undefined')],
    shownBy: 'stale-if-error serves all waiting users while the origin is down',
    spec: brokenSpec('MCCollapsedRequestsBrokenFirstOnly.cfg', 'StaleIfErrorProp'),
  },
  {
    name: 'the origin ignores preconditions',
    source: 'RFC 9110, section 13.1.1',
    harm: 'A conditional write overwrites a change that its client has never seen.',
    code: [patch('impl/http-cache/origin.ts', 'handle', 'preconditionsOf(request)', 'request')],
    shownBy: conditional,
    spec: brokenSpec('MCConditionalRequestsBrokenOrigin.cfg', 'MatchIsCurrentInv'),
  },
  {
    name: 'a cache answers a GET with If-Match itself',
    source: 'RFC 9111, section 4.3.2',
    harm: 'A client that resumes a download gets a part of another version instead of a 412.',
    code: [patch(policy, 'isCacheable', 'ifMatch ?? ifUnmodifiedSince', 'ifUnmodifiedSince')],
    shownBy: conditional,
    spec: brokenSpec('MCConditionalRequestsBrokenMatch.cfg', 'MatchIsCurrentInv'),
  },
  {
    name: 'a cache answers a GET with If-Unmodified-Since itself',
    source: 'RFC 9111, section 4.3.2',
    harm: 'A client gets a page that has changed since its date, instead of a 412.',
    code: [patch(policy, 'isCacheable', 'ifMatch ?? ifUnmodifiedSince', 'ifMatch')],
    shownBy: 40,
    spec: brokenSpec('MCConditionalRequestsBrokenUnmodified.cfg', 'TransparentInv'),
  },
  {
    name: 'an Age with several members is read as 0',
    source: 'RFC 9111, section 5.1',
    harm: 'A stale page is served as fresh.',
    code: [
      patch(policy, 'ageValueOf', "listOf(fieldOf(fields, 'age'))[0]", "fieldOf(fields, 'age')"),
    ],
    shownBy: 'soak',
  },
  {
    name: 'fields that Connection names are stored',
    source: 'RFC 9111, section 3.1',
    harm: 'Users get header fields that were meant for one connection.',
    code: [
      patch(
        'impl/lib/http-fields/fields.ts',
        'withoutHopByHop',
        ' && !named.has(name.toLowerCase())',
        '',
      ),
    ],
    shownBy: 'soak',
    spec: brokenSpec('MCStoredFieldsBrokenConnection.cfg', 'EndToEndInv'),
  },
  {
    name: 'If-Modified-Since is ignored',
    source: 'RFC 9111, section 4.3.2',
    harm: 'A client that has the page downloads it again.',
    code: [patch(policy, 'preconditionsOf', "fieldOf(fields, 'if-modified-since')", 'undefined')],
    shownBy: conditional,
    spec: brokenSpec('MCConditionalRequestsBrokenDate.cfg', 'NoNeedlessTransferInv'),
  },
  {
    name: 'the obsolete date formats are not parsed',
    source: 'RFC 9110, section 5.6.7',
    harm: "An old client's preconditions are ignored, and an old server's pages expire at once.",
    code: [
      patch(
        'impl/lib/http-fields/http-date.ts',
        'parseDate',
        'formats.find',
        'formats.slice(0, 1).find',
      ),
    ],
    shownBy: conditional,
  },
  {
    name: 'a restarted cache reuses the ids of its requests',
    source: 'a counter that is not durable',
    harm: "A user gets the response to another user's request from before the crash.",
    code: [
      patch(cache, 'start', 'starts: startsIn(records)', 'starts: Math.min(1, startsIn(records))'),
    ],
    shownBy: 'a restarted proxy does not match an old response to a new request',
  },
  {
    name: 'compaction drops the deletion of an initial page',
    source: 'a tombstone that is collected too early',
    harm: 'A deleted page returns after the origin restarts.',
    code: [patch('impl/http-cache/origin.ts', 'compact', 'initial.has(uri) || ', '')],
    shownBy: 'soak',
  },
];
