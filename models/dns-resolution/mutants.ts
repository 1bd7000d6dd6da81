/**
 * Known and plausible bugs of resolvers and name servers, in the code and in the specifications.
 */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/dns-resolution/${name}.ts`;
const resolver = file('resolver');
const response = file('response');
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
    spec: brokenSpec('MCDnsResolutionBrokenBailiwick.cfg', 'BailiwickOnlyInv'),
    demonstration: 'the attacker adds a record of another zone to its response',
  },
  {
    name: 'a server renews its own delegation',
    source: 'Jiang et al., Ghost Domain Names: Revoked Yet Still Resolvable, NDSS 2012',
    harm: 'A domain that was revoked keeps resolving.',
    code: [patch(response, 'inBailiwick', ' && !isOwnDelegation(record)', '')],
  },
  {
    name: 'the port of a response is not checked',
    source: 'Kaminsky, 2008; CERT VU#800113',
    harm: 'An attacker poisons the cache by guessing only 16 bits.',
    code: [patch(resolver, 'receive', 'response.port !== port', 'false')],
    spec: brokenSpec('MCDnsResponsesBrokenPort.cfg', 'NotPoisonedInv'),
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
    spec: brokenSpec('MCDnsAgesBrokenAnew.cfg', 'StaleBoundInv'),
    demonstration: 'a changed record is served until its TTL ends',
  },
  {
    name: 'a failed lookup evicts the stale answer',
    source: 'RFC 8767, section 5',
    harm: 'An outage of the name servers becomes an outage of the service.',
    code: [giveUpWith('purge(state.cache, state.now)')],
    spec: brokenSpec('MCDnsResolutionBrokenFailure.cfg', 'FailureKeepsAnswerProp'),
    demonstration: 'no server responds, and the stale answer is served until it is too old',
  },
  {
    name: 'a cycle of delegations without glue is not detected',
    source: 'Moura et al., TsuNAME, IMC 2021',
    harm: 'Lookups wait for each other for ever, and fill the table of the resolver.',
    code: [patch(resolver, 'waitsFor', 'from === to) return true', 'true) return false')],
  },
  {
    name: 'a nested lookup has its own budget of queries',
    source: 'CVE-2014-8500; Afek, Bremler-Barr and Shafir, NXNSAttack, USENIX Security 2020',
    harm: 'Retries multiply with each level of delegations without glue, so one request floods name servers while its client waits.',
    code: [
      patch(resolver, 'lookUpAddress', 'queries: lookup.queries', 'queries: 0'),
      patch(resolver, 'finish', 'task.depth > 0', 'false'),
    ],
    spec: brokenSpec('MCDnsLookupBrokenOwnBudget.cfg', 'BoundedQueriesInv'),
    demonstration: 'a tree of delegations without glue costs one budget of queries',
  },
  {
    name: 'a secondary serves an incomplete transfer',
    source: 'RFC 1995, section 4',
    harm: 'A secondary answers NXDOMAIN for names that it has not received yet.',
    code: [
      patch(
        file('secondary'),
        'load',
        'refresh(next,',
        'refresh({ ...next, served: staged, loadedAt: now },',
      ),
    ],
    spec: brokenSpec('MCZoneTransferBrokenPartial.cfg', 'SnapshotInv'),
  },
];
