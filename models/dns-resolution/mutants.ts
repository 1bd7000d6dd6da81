/** Known and plausible bugs of resolvers and name servers, in the code and in the specifications. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/dns-resolution/${name}.ts`;
const [resolver, response] = [file('resolver'), file('response')];
const stale = 'no server responds, and the stale answer is served until it is too old';
const spoofed = 'the attacker guesses two of the ID, the port and the address';
const nested = 'delegations without glue are followed to a depth of three, and never in a cycle';
const noBudget = patch(resolver, 'hasBudget', 'queries < setting.queriesMax', 'true');
const giveUpWith = (cache: string) =>
  patch(resolver, 'giveUp', 'finish(state,', `finish({ ...state, cache: ${cache} },`);
const renewed = (question: string, until: string): string =>
  `((old) => old ? store(state.cache, [keyOfQuestion(${question}), { ...old, until: ${until} }], state.setting.capacity) : state.cache)(cachedAnswer(state.cache, ${question}))`;

export const mutants: readonly Mutant[] = [
  {
    name: 'there is no bailiwick check',
    source: 'Kashpureff, 1997; RFC 5452, section 6',
    harm: "Clients of any name are sent to the attacker's address.",
    code: [patch(response, 'inBailiwick', 'isWithin(record.name, zone)', 'true')],
    shownBy: 'the attacker adds a record of another zone to its response',
    spec: brokenSpec('MCDnsResolutionBrokenBailiwick.cfg', 'BailiwickOnlyInv'),
  },
  {
    name: 'the bailiwick check compares suffixes, not labels',
    source: 'RFC 5452, section 6',
    harm: 'The server of the zone ample can poison names in the zone example.',
    code: [
      patch(response, 'inBailiwick', 'isWithin(record.name, zone)', 'record.name.endsWith(zone)'),
    ],
    shownBy: 'soak',
  },
  {
    name: 'glue is accepted from outside the bailiwick',
    source: 'RFC 2181, section 5.4.1',
    harm: "The attacker chooses the address at which another zone's name server is queried.",
    code: [
      patch(response, 'entriesOf', 'inBailiwick(response.glue ?? [], zone)', 'response.glue ?? []'),
    ],
    shownBy: 'the attacker supplies glue for a host of another zone',
  },
  {
    name: 'a server renews its own delegation',
    source: 'Jiang et al., Ghost Domain Names: Revoked Yet Still Resolvable, NDSS 2012',
    harm: 'A domain that was revoked keeps resolving.',
    code: [patch(response, 'inBailiwick', ' && !isOwnDelegation(record)', '')],
    shownBy: 'the attacker renews its own delegation, and the root is asked all the same',
  },
  {
    name: 'the ID of a response is not checked',
    source: 'RFC 5452, section 4.3',
    harm: 'An attacker that guesses the port poisons the cache.',
    code: [patch(resolver, 'receive', 'response.id !== id', 'false')],
    shownBy: spoofed,
    spec: brokenSpec('MCDnsResolutionBrokenIdentifier.cfg', 'NoSpoofAcceptedInv'),
  },
  {
    name: 'the port of a response is not checked',
    source: 'Kaminsky, 2008; CERT VU#800113',
    harm: 'An attacker poisons the cache by guessing only 16 bits.',
    code: [patch(resolver, 'receive', 'response.port !== port', 'false')],
    shownBy: spoofed,
    spec: brokenSpec('MCDnsResponsesBrokenPort.cfg', 'NotPoisonedInv'),
  },
  {
    name: 'the source address of a response is not checked',
    source: 'RFC 5452, section 9.1',
    harm: 'An attacker poisons the cache without spoofing its address.',
    code: [patch(resolver, 'receive', 'response.source !== address', 'false')],
    shownBy: spoofed,
    spec: brokenSpec('MCDnsResponsesBrokenAddress.cfg', 'NotPoisonedInv'),
  },
  {
    name: 'every cache hit restarts the TTL',
    source: 'RFC 1035, section 6.1.3',
    harm: 'Clients of a popular name never see its new address.',
    code: [
      patch(
        resolver,
        'serve',
        'respond(state,',
        `respond({ ...state, cache: ${renewed('waiter.question', 'state.now + old.record.ttl')} },`,
      ),
    ],
    shownBy: 'a changed record is served until its TTL ends',
    spec: brokenSpec('MCDnsAgesBrokenAnew.cfg', 'StaleBoundInv'),
  },
  {
    name: 'a negative answer has the positive TTL',
    source: 'RFC 2308, section 5',
    harm: 'A new name stays unreachable for longer than its owner allowed.',
    code: [patch(file('zone'), 'recordOf', 'setting.negativeTtl', 'setting.ttl')],
    shownBy: 'a new name is found when the negative answer has expired',
    spec: brokenSpec('MCDnsAgesBrokenNegative.cfg', 'NegativeBoundInv'),
  },
  {
    name: 'a missing type is reported as NXDOMAIN',
    source: 'RFC 4074, section 4.2',
    harm: 'A client that asks for AAAA first concludes that the host does not exist.',
    code: [patch(file('zone'), 'recordFor', 'records.length > 0', 'false')],
    shownBy: 1,
    spec: brokenSpec('MCRecordTypesBrokenNxdomain.cfg', 'NxdomainProp'),
  },
  {
    name: 'serving a stale answer renews it',
    source: 'RFC 8767, section 5',
    harm: 'Clients get an outdated address for as long as the outage lasts.',
    code: [giveUpWith(renewed('task.question', 'state.now + 1'))],
    shownBy: stale,
    spec: brokenSpec('MCDnsAgesBrokenRenewed.cfg', 'StaleBoundInv'),
  },
  {
    name: 'a failed lookup evicts the stale answer',
    source: 'RFC 8767, section 5',
    harm: 'An outage of the name servers becomes an outage of the service.',
    code: [giveUpWith('purge(state.cache, state.now)')],
    shownBy: stale,
    spec: brokenSpec('MCDnsResolutionBrokenFailure.cfg', 'FailureKeepsAnswerProp'),
  },
  {
    name: 'stale answers have no age limit',
    source: 'RFC 8767, section 5: the maximum stale timer',
    harm: 'Clients are sent to an address that was given up long ago.',
    code: [patch(resolver, 'tick', 'purge(state.cache, now - staleMax)', 'state.cache')],
    shownBy: stale,
    spec: brokenSpec('MCDnsResolutionBrokenForever.cfg', 'ConvergesProp'),
  },
  {
    name: 'a lookup never gives up',
    source: 'RFC 1034, section 5.3.3',
    harm: 'A client waits for ever, though a stale answer is in the cache.',
    code: [patch(resolver, 'retry', 'lookup.tries >= state.setting.triesMax', 'false'), noBudget],
    shownBy: stale,
    spec: brokenSpec('MCDnsResolutionBrokenWaiting.cfg', 'ResolvesProp'),
  },
  {
    name: 'the resolver keeps only one server of a referral',
    source: 'RFC 2182, section 3',
    harm: 'A zone is unreachable while its primary is down, though a secondary is up.',
    code: [
      patch(
        response,
        'delegationOf',
        '{ zone, servers }',
        '{ zone, servers: servers.slice(0, 1) }',
      ),
    ],
    shownBy: 'the primary is down, and the resolver fails over to the secondary',
    spec: brokenSpec('MCDnsLookupBrokenOneServer.cfg', 'FailoverInv'),
  },
  {
    name: 'failover returns to servers that have failed',
    source: 'RFC 4697, section 2.2',
    harm: 'A client waits for ever while the resolver floods dead servers.',
    code: [
      patch(
        resolver,
        'failOver',
        'lookup.untried',
        'lookup.untried.length > 0 ? [...lookup.untried, lookup.server] : []',
      ),
      noBudget,
    ],
    shownBy: 'the primary is down, and the resolver fails over to the secondary',
    spec: brokenSpec('MCDnsLookupBrokenEndless.cfg', 'TerminatesProp'),
  },
  {
    name: 'a cycle of delegations without glue is not detected',
    source: 'Moura et al., TsuNAME, IMC 2021',
    harm: 'Lookups wait for each other for ever, and fill the table of the resolver.',
    code: [patch(resolver, 'waitsFor', 'from === to) return true', 'true) return false')],
    shownBy: nested,
  },
  {
    name: 'the check for a cycle of delegations is not transitive',
    source: 'Moura et al., TsuNAME, IMC 2021',
    harm: 'Three lookups wait for each other for ever, so a client gets neither an answer nor SERVFAIL.',
    code: [
      patch(
        resolver,
        'waitsFor',
        'waitsFor(state, keyOfQuestion({ name: lookup.server.name }), to)',
        'keyOfQuestion({ name: lookup.server.name }) === to',
      ),
    ],
    shownBy: 'two lookups enter cycles of one to six delegations without glue, and fail',
  },
  {
    name: 'a nested lookup has its own budget of queries',
    source: 'CVE-2014-8500; Afek, Bremler-Barr and Shafir, NXNSAttack, USENIX Security 2020',
    harm: 'Retries multiply with each level of delegations without glue, so one request floods name servers while its client waits.',
    code: [
      patch(resolver, 'lookUpAddress', 'queries: lookup.queries', 'queries: 0'),
      patch(resolver, 'finish', 'task.depth > 0', 'false'),
    ],
    shownBy: 'a tree of delegations without glue costs one budget of queries',
    spec: brokenSpec('MCDnsLookupBrokenOwnBudget.cfg', 'BoundedQueriesInv'),
  },
  {
    name: 'a nested lookup does not hand back its count of queries',
    source: 'Afek, Bremler-Barr and Shafir, NXNSAttack, USENIX Security 2020',
    harm: 'Each server without glue gets the rest of the budget again, so one request floods name servers.',
    code: [patch(resolver, 'finish', 'task.depth > 0', 'false')],
    shownBy: 34,
  },
  {
    name: 'a secondary serves an incomplete transfer',
    source: 'RFC 1995, section 4',
    harm: 'A secondary answers NXDOMAIN for names that it has not received yet.',
    code: [
      patch(file('secondary'), 'load', 'refresh(next)', 'refresh({ ...next, served: staged })'),
    ],
    shownBy: 34,
    spec: brokenSpec('MCZoneTransferBrokenPartial.cfg', 'SnapshotInv'),
  },
  {
    name: 'the copy of a secondary never expires',
    source: 'RFC 1034, section 4.3.5',
    harm: 'A secondary that is cut off serves old records as authoritative for ever.',
    code: [patch(file('secondary'), 'expire', 'served: undefined', '')],
    shownBy: 1,
  },
  {
    name: 'the last request of a secondary never times out',
    source: 'RFC 1034, section 4.3.5',
    harm: 'A response that was delayed for longer than EXPIRE is served as a fresh copy.',
    code: [patch(file('secondary'), 'abandon', 'state.number + 1', 'state.number')],
    shownBy: 'a response after the timeout of the last allowed request is ignored',
  },
  {
    name: 'CNAME chains have no limit',
    source: 'RFC 1034, section 3.6.2',
    harm: 'Two CNAME records that point at each other crash the resolver.',
    code: [patch(resolver, 'respond', 'entries.length >= recordsMax', 'false')],
    shownBy: 'a chain of eight CNAME records is too long',
  },
  {
    name: 'a CNAME does not age while its target is looked up',
    source: 'RFC 1035, section 6.1.3',
    harm: 'A client caches a replaced CNAME for another whole TTL.',
    code: [
      patch(
        resolver,
        'respond',
        'aliases: entries',
        'aliases: entries.map((one: Entry & { left?: number }) => ({ ...one, left: one.left ?? one.until - state.now }))',
      ),
      patch(
        resolver,
        'reply',
        '{ record, until }',
        '{ record, until, left }: Entry & { left?: number }',
      ),
      patch(resolver, 'reply', 'until - state.now', 'left ?? until - state.now'),
    ],
    shownBy: 'soak',
    spec: brokenSpec('MCCnameChainBrokenFrozen.cfg', 'ChainExpiresInv'),
  },
  {
    name: 'a referral is read back from the cache',
    source: 'RFC 1035, section 3.2.1',
    harm: 'With a TTL of 0, no delegated name resolves.',
    code: [
      patch(
        resolver,
        'refer',
        'mayQuery(state)',
        'closestDelegation(state.cache, lookup.question.name, state.now)?.zone === referral.zone',
      ),
    ],
    shownBy: 'soak',
    spec: brokenSpec('MCDnsResolutionBrokenReferral.cfg', 'ResolvesProp'),
  },
  {
    name: 'an answer is read back from the cache',
    source: 'RFC 1035, section 3.2.1',
    harm: 'A lookup fails if the cache does not keep its answer.',
    code: [patch(resolver, 'receive', 'lookup, answer)', 'lookup, cache.entries.get(key))')],
    shownBy: 'soak',
    spec: brokenSpec('MCDnsResponsesBrokenReadBack.cfg', 'AnswerIsServedProp'),
  },
  {
    name: 'a record with a TTL of 0 is kept as a stale answer',
    source: 'RFC 8767, section 7',
    harm: 'A client gets an old record whose owner forbade caching.',
    code: [patch(file('cache'), 'store', 'entry.record.ttl === 0', 'false')],
    shownBy: 'soak',
    spec: brokenSpec('MCDnsResolutionBrokenZeroTtl.cfg', 'ZeroTtlInv'),
  },
  {
    name: 'a record with a TTL of 0 leaves the stale answer in the cache',
    source: 'RFC 8767, section 4',
    harm: 'A client that was told that a name is deleted gets its old address again in an outage.',
    code: [patch(file('cache'), 'store', 'return others', 'return cache')],
    shownBy: 'a negative answer with a TTL of 0 supersedes the stale address',
    spec: brokenSpec('MCDnsResolutionBrokenSuperseded.cfg', 'SupersedesProp'),
  },
];
