/** Known bugs of HTTP caches, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const cache = 'impl/http-cache/cache.ts';
const policy = 'impl/http-cache/policy.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'pages of users who are logged in are stored for everybody',
    source: 'Steam, 25 December 2015',
    harm: "A user sees another user's account page.",
    code: [
      patch(policy, 'mayStore', `if (has('private')) return false;`, ''),
      patch(policy, 'mayStore', '!isAuthorized || ', 'true || '),
    ],
    spec: brokenSpec('MCHttpCacheBrokenLoggedIn.cfg', 'PrivateStaysPrivateInv'),
    demonstration: 'a private page is not served to another user',
  },
  {
    name: 'Vary is ignored',
    source: 'RFC 9111, section 4.1',
    harm: "A user gets the page in another user's language.",
    code: [patch(policy, 'matches', 'varyOf(response.fields).every', '[].every')],
    spec: brokenSpec('MCHttpCacheBrokenVary.cfg', 'VaryRespectedInv'),
    demonstration: 'Vary keeps the languages apart',
  },
  {
    name: 'the Age of a response is not added',
    source: 'RFC 9111, section 4.2.3',
    harm: 'Each cache on the way adds a lifetime, so a user gets an older page than the origin allows.',
    code: [patch(cache, 'storeResponse', 'at - ageValueOf(response.fields)', 'at')],
    spec: brokenSpec('MCHttpCacheBrokenAge.cfg', 'StaleBoundInv'),
  },
  {
    name: 'a response that was in flight during a write is stored',
    source: 'Nishtala et al., Scaling Memcache at Facebook, 2013, section 3.2.1: stale sets',
    harm: 'The old page returns after its invalidation, and is served even to the writer.',
    code: [
      patch(cache, 'invalidate', '{ ...withoutPage(state, uri), open }', 'withoutPage(state, uri)'),
    ],
    spec: brokenSpec('MCHttpCacheBrokenInFlight.cfg', 'InvalidatedByUnsafeInv'),
    demonstration: 'a response that is overtaken by a write is not stored',
  },
  {
    name: 'after a failure the waiting requests are collapsed again',
    source: 'request serialization, as Varnish calls it',
    harm: 'The last of n users waits for n timeouts.',
    code: [patch(cache, 'giveUp', 'forward(then, asker)', 'serveOrAsk(then, asker)')],
    spec: brokenSpec('MCCollapsedRequestsBrokenAgain.cfg', 'AnsweredInTimeInv'),
  },
  {
    name: 'the origin ignores preconditions',
    source: 'RFC 9110, section 13.1.1',
    harm: 'A conditional write overwrites a change that its client has never seen.',
    code: [patch('impl/http-cache/origin.ts', 'handle', 'preconditionsOf(request)', 'request')],
    spec: brokenSpec('MCConditionalRequestsBrokenOrigin.cfg', 'MatchIsCurrentInv'),
  },
  {
    name: 'a restarted cache reuses the ids of its requests',
    source: 'a counter that is not durable',
    harm: "A user gets the response to another user's request from before the crash.",
    code: [
      patch(cache, 'start', 'starts: startsIn(records)', 'starts: Math.min(1, startsIn(records))'),
    ],
  },
];
