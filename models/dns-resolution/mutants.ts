/** Bugs with a history: the ways in which resolvers go wrong, in the code and in the spec. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const resolver = 'impl/dns-resolution/resolver.ts';
const stale = 'the servers are down: readers get the stale answer, until it is too old';
const rest = '{ ...state, questions: without(state.questions, name) }';
const withCache = (cache: string) =>
  `{ ...state, questions: without(state.questions, name), cache: ${cache} }`;

export const mutants: readonly Mutant[] = [
  {
    name: 'records of other zones are taken',
    source: 'Kashpureff, 1997; RFC 5452, section 6',
    code: [patch(resolver, 'believed', 'isWithin(name, zone)', 'true')],
    shownBy: 'the liar is asked for a name of its own, and speaks of others',
    spec: brokenSpec('MCDnsResolutionBrokenBailiwick.cfg', 'BailiwickOnlyInv'),
  },
  {
    name: 'a server renews its own delegation',
    source: 'Jiang et al., Ghost Domain Names: Revoked Yet Still Resolvable, NDSS 2012',
    code: [patch(resolver, 'believed', ' && !isOwn(name, content)', '')],
    shownBy: 'the liar says that it still serves its zone, and the root is asked all the same',
  },
  {
    name: 'an answer need not name the identifier of the question',
    source: 'RFC 5452, section 4.3',
    code: [patch(resolver, 'questionOf', 'question?.id !== id', 'question === undefined')],
    shownBy: 'the liar guesses the identifier or the port, but not both',
    spec: brokenSpec('MCDnsResolutionBrokenIdentifier.cfg', 'NoSpoofAcceptedInv'),
  },
  {
    name: 'all questions have one port',
    source: 'CERT VU#800113, 2008: 16 bits are guessed in seconds',
    code: [patch(resolver, 'questionOf', 'if (question.port !== port) return undefined;', '')],
    shownBy: 'the liar guesses the identifier or the port, but not both',
  },
  {
    name: 'the time to live begins anew with each answer from the cache',
    source: 'RFC 1035, section 6.1.3: a cache must count down, or no change is ever seen',
    code: [
      patch(
        resolver,
        'serve',
        'tell(state, waiter)',
        'tell({ ...state, cache: new Map(state.cache).set(`name ${waiter.name}`, { ...entry, until: state.now + entry.record.ttl }) }, waiter)',
      ),
    ],
    shownBy: 'the address changes, and the old one is served until its time is over',
    spec: brokenSpec('MCDnsAgesBrokenAnew.cfg', 'StaleBoundInv'),
  },
  {
    name: 'a denial is kept as long as a record',
    source: 'RFC 2308, section 5',
    code: [
      patch(
        'impl/dns-resolution/authority.ts',
        'lifeOf',
        "type === 'none' ? negativeTtl : ttl",
        'ttl',
      ),
    ],
    shownBy: 'a new name is found soon, though somebody asked for it too early',
    spec: brokenSpec('MCDnsAgesBrokenNegative.cfg', 'NegativeBoundInv'),
  },
  {
    name: 'a stale answer that was served is fresh again',
    source: 'RFC 8767, section 5: stale for ever',
    code: [
      patch(
        resolver,
        'giveUp',
        rest,
        withCache(
          'new Map([...state.cache].map(([key, entry]) => [key, { ...entry, until: state.now + 1 }]))',
        ),
      ),
    ],
    shownBy: stale,
    spec: brokenSpec('MCDnsAgesBrokenRenewed.cfg', 'StaleBoundInv'),
  },
  {
    name: 'a failure throws away a good stale answer',
    source: 'RFC 8767, section 5: the outage of a server becomes one of all its readers',
    code: [patch(resolver, 'giveUp', rest, withCache('without(state.cache, `name ${name}`)'))],
    shownBy: stale,
    spec: brokenSpec('MCDnsResolutionBrokenFailure.cfg', 'FailureKeepsAnswerProp'),
  },
  {
    name: 'a chain of aliases has no end',
    source: 'RFC 1034, section 3.6.2',
    code: [
      patch(
        resolver,
        'tell',
        'if (records.length >= aliasesMax) return { state, effects: [reply(state, waiter, [])] };',
        '',
      ),
    ],
    shownBy: 'two aliases lead in a circle, and the reader is told that this goes nowhere',
  },
  {
    name: 'stale answers have no limit',
    source: 'RFC 8767, section 5: the maximum stale timer',
    code: [patch(resolver, 'tick', 'until + staleMax > now', 'true')],
    shownBy: stale,
    spec: brokenSpec('MCDnsResolutionBrokenForever.cfg', 'ConvergesProp'),
  },
  {
    name: 'nobody gives up',
    source: 'RFC 1034, section 5.3.3: the work for a request must have a bound',
    code: [patch(resolver, 'tick', 'tries > triesMax ? undefined : ', '')],
    shownBy: stale,
    spec: brokenSpec('MCDnsResolutionBrokenWaiting.cfg', 'ResolvesProp'),
  },
  {
    name: 'the bailiwick check compares suffixes, not labels',
    source: 'RFC 5452, section 6: the server of ample can poison names in example',
    code: [patch(resolver, 'believed', 'isWithin(name, zone)', 'name.endsWith(zone)')],
    shownBy: 'soak',
  },
  {
    name: 'an answer may come from any address',
    source: 'RFC 5452, section 9.1: an attacker need not even spoof its address',
    code: [patch(resolver, 'questionOf', 'if (question.server !== source) return undefined;', '')],
    shownBy: 0,
  },
  {
    name: 'an alias does not age while its target is looked up',
    source: 'RFC 1035, section 6.1.3: a client keeps a replaced alias for another whole TTL',
    code: [
      patch(
        resolver,
        'tell',
        'aliases: records',
        'aliases: records.map((one) => ({ ...one, left: one.left ?? one.until - state.now }))',
      ),
      patch(resolver, 'reply', '{ record, until }', '{ record, until, left }'),
      patch(resolver, 'reply', 'until - now', 'left ?? until - now'),
    ],
    shownBy: 'soak',
  },
  {
    name: 'a referral is read back from the cache',
    source: 'RFC 1035, section 3.2.1: with a TTL of 0 no delegated name resolves',
    code: [
      patch(
        resolver,
        'refer',
        'return referral',
        'if (closestZone(state.cache, name, state.now)?.zone !== referral?.zone) return;\n  return referral',
      ),
    ],
    shownBy: 'soak',
  },
  {
    name: 'an answer is read back from the cache',
    source: 'RFC 1035, section 3.2.1: a lookup fails if the cache does not keep its answer',
    code: [patch(resolver, 'tellAll', 'waiter, entry)', 'waiter)')],
    shownBy: 'soak',
  },
  {
    name: 'a record with a TTL of 0 is kept as a stale answer',
    source: 'RFC 8767, section 7: a client gets a record that its owner forbade to cache',
    code: [patch('impl/dns-resolution/cache.ts', 'withRecord', 'entry.record.ttl === 0', 'false')],
    shownBy: 'soak',
  },
];
