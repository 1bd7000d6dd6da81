/** Bugs with a history: the ways in which an HTTP cache is got wrong, in the code and in the spec. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';
import { byDate } from './date-scenarios.ts';

const cache = 'impl/http-cache/cache.ts';
const origin = 'impl/http-cache/origin.ts';
const policy = 'impl/http-cache/policy.ts';
const store = 'impl/http-cache/store.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a shared cache stores responses to requests with Authorization',
    source: 'RFC 9111, section 3.5; moonrhythm/parapet, pull request 185',
    code: [patch(policy, 'mayStore', '!isAuthorized || ', 'true || ')],
    shownBy: 'a request with Authorization is enough to keep the answer private',
    spec: brokenSpec('MCHttpCacheBrokenAuthorization.cfg', 'PrivateStaysPrivateInv'),
  },
  {
    name: 'pages of users who are logged in are stored for everybody',
    source: 'Steam, 25 December 2015',
    code: [
      patch(policy, 'mayStore', `if (allows('private')) return false;`, ''),
      patch(policy, 'mayStore', '!isAuthorized || ', 'true || '),
    ],
    shownBy: 'Christmas 2015: Bob does not get the account page of Alice',
    spec: brokenSpec('MCHttpCacheBrokenLoggedIn.cfg', 'PrivateStaysPrivateInv'),
  },
  {
    name: 'Vary is ignored',
    source: 'RFC 9111, section 4.1',
    code: [patch(policy, 'matches', 'varyOf(response.fields).every', '[].every')],
    shownBy: 'Alice reads English, and Bob reads German',
    spec: brokenSpec('MCHttpCacheBrokenVary.cfg', 'VaryRespectedInv'),
  },
  {
    name: 'the age that a response comes with is not added',
    source: 'RFC 9111, section 4.2.3: each cache on the way adds a lifetime',
    code: [patch(cache, 'storeResponse', 'at - ageValueOf(response.fields)', 'at')],
    shownBy: 'what was old in the proxy is old in the browser',
    spec: brokenSpec('MCHttpCacheBrokenAge.cfg', 'StaleBoundInv'),
  },
  {
    name: 'an older response replaces a newer one',
    source: 'RFC 9111, section 4: the most recent one, by Date',
    code: [
      patch(
        store,
        'isNewer',
        '!(dateOf(one.response.fields) <= dateOf(other.response.fields))',
        'true',
      ),
    ],
    shownBy: 'an older answer comes last, and the newer one stays',
    spec: brokenSpec('MCHttpCacheBrokenOlder.cfg', 'MonotoneProp'),
  },
  {
    name: 'an unsafe method does not invalidate',
    source: 'RFC 9111, section 4.4',
    code: [patch(cache, 'invalidate', 'return { ...state, pages, open };', 'return state;')],
    shownBy: 'Carol writes, and what was under way is not stored',
    spec: brokenSpec('MCHttpCacheBrokenUnsafe.cfg', 'InvalidatedByUnsafeInv'),
  },
  {
    name: 'a response that was under way during a write is stored',
    source:
      'Nishtala et al., Scaling Memcache at Facebook, 2013, section 3.2.1: the stale set, which HTTP has as well',
    code: [patch(cache, 'invalidate', '...state, pages, open', '...state, pages')],
    shownBy: 'Carol writes, and what was under way is not stored',
    spec: brokenSpec('MCHttpCacheBrokenUnderWay.cfg', 'InvalidatedByUnsafeInv'),
  },
  {
    name: 'the age of a response counts from when it came',
    source: 'RFC 9111, section 4.2.3: response_delay',
    code: [patch(cache, 'storeResponse', 'const born = at -', 'const born = state.now -')],
    shownBy: 'an answer that was long under way is old when it comes',
    spec: brokenSpec('MCHttpCacheBrokenDelay.cfg', 'StaleBoundInv'),
  },
  {
    name: 'only the first Vary line is read',
    source: 'RFC 9110, section 5.3: one user gets the page of another',
    code: [
      patch(
        policy,
        'varyOf',
        "fieldOf(fields, 'vary')?",
        "fields.find(([name]) => name.toLowerCase() === 'vary')?.[1]",
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'a browser times out as soon as the proxy does',
    source: 'RFC 5861, section 4: the stale page arrives when the user already has a 504',
    code: [
      patch(
        'impl/http-cache/http-cache.ts',
        'httpCache',
        '2 * ticks.wait + ticks.second',
        'ticks.wait',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'after a failure the waiting requests are collapsed again',
    source: 'request serialization, as Varnish calls it: the last of n users waits for n timeouts',
    code: [patch(cache, 'giveUp', 'forward(then, asker)', 'serveOrAsk(then, asker)')],
    shownBy: 'a collapsed request times out, and each waiting user is forwarded',
  },
  {
    name: 'stale-if-error serves only the first waiting request',
    source: 'RFC 5861, section 4: the other users wait for another timeout',
    code: [patch(cache, 'giveUp', 'serveIfError(then, asker)', 'undefined')],
    shownBy: 'soak',
  },
  {
    name: 'the origin ignores the preconditions of a write',
    source: 'RFC 9110, section 13.1.1: a lost update',
    code: [patch(origin, 'originProgram', '!mayWrite(state, message.request)', 'false')],
    shownBy: 'soak',
  },
  {
    name: 'an Age with several members is read as 0',
    source: 'RFC 9111, section 5.1: a stale page is served as fresh',
    code: [
      patch(policy, 'ageValueOf', "listOf(fieldOf(fields, 'age'))[0]", "fieldOf(fields, 'age')"),
    ],
    shownBy: 'soak',
  },
  {
    name: 'fields that Connection names are stored',
    source: 'RFC 9111, section 3.1: users get fields that were meant for one connection',
    code: [
      patch(
        'impl/lib/http-fields/fields.ts',
        'withoutHopByHop',
        ' && !named.has(name.toLowerCase())',
        '',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'If-Modified-Since is ignored',
    source: 'RFC 9111, section 4.3.2: a client that has the page downloads it again',
    code: [patch(policy, 'isKnown', 'return modified <=', 'return false && modified <=')],
    shownBy: byDate.name,
  },
  {
    name: 'the obsolete date formats are not read',
    source: 'RFC 9110, section 5.6.7: a recipient must accept all three',
    code: [
      patch(
        'impl/lib/http-fields/http-date.ts',
        'parseDate',
        'formats.find',
        'formats.slice(0, 1).find',
      ),
    ],
    shownBy: byDate.name,
  },
];
