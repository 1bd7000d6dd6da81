/** Scenarios of name resolution. The README shows the first five; the others reach limits that random histories do not. */
import { arrive, crash, type Moves, type Scenario, scenario, work } from 'lockstep/model';
import { cycleOf, fanOut } from './attacker.ts';
import { calls, deliver, queries, results, seconds, serversAsked, timeOut } from './moves.ts';
import { optionScenarios } from './option-scenarios.ts';
import { resolverScenarios } from './resolver-scenarios.ts';
import { serverScenarios } from './server-scenarios.ts';
import { fixed } from './setup.ts';
import { address, alias, guesses, publish, resolve } from './workload.ts';

const [first, second] = [publish(address('old')), publish(address('new'))];
const cached = calls(first, resolve('alice'));

/** `length` CNAME records, each in another zone than the one before, and then an address. */
function chain(length: number): Moves {
  const names = Array.from({ length: length + 1 }, (_, at) => `${at}.${at % 2 ? 'web' : 'shop'}`);
  const changes = names.map((name, at) =>
    publish(at === length ? address('end') : alias(names[at + 1] as string), name),
  );
  return calls(...changes, resolve('alice', '0.shop'));
}

/** Two stubs enter a cycle at once, at opposite hosts. So a long cycle closes before either reaches the limit of depth. */
function enterCycle(length: number): Moves {
  const hosts = cycleOf(length);
  const requests = [resolve('alice', hosts[0]), resolve('bob', hosts[length >> 1])];
  return [...requests, ...arrive('Resolve', 'Resolve'), deliver];
}

const cycleLengths = [1, 2, 3, 4, 5, 6];

export const scenarios: readonly Scenario[] = [
  scenario('a lookup follows a referral, and the next one hits the cache')
    .from('RFC 1034, section 5.3.3')
    .play(cached, calls(resolve('bob')))
    .expect(results, 'alice: old for 4 s, bob: old for 4 s')
    .expect(serversAsked, 'root ns'),
  scenario('a changed record is served until its TTL ends')
    .from('RFC 1034, section 3.6')
    .play(cached, calls(second), seconds(3), calls(resolve('bob')))
    .play(seconds(1), calls(resolve('bob')))
    .expect(results, 'alice: old for 4 s, bob: old for 1 s, bob: new for 4 s'),
  scenario('the primary is down, and the resolver fails over to the secondary')
    .from('RFC 2182, section 3')
    .play({ ...publish(address('safe'), 'www.bank'), node: 'bank' }, work('bank', 'bank2'))
    .play(crash('bank'), resolve('alice', 'www.bank'), arrive('Resolve', 'Question', 'Answer'))
    .play(timeOut, arrive('Question', 'Answer', 'Resolved'))
    .play(resolve('bob', 'ftp.bank'), arrive('Resolve', 'Question', 'Answer', 'Resolved'))
    .expect(results, 'alice: safe for 4 s, bob: none for 3 s')
    .expect(serversAsked, 'root bank bank2 bank2'),
  scenario('no server responds, and the stale answer is served until it is too old')
    .from('RFC 8767, section 4; the outage of Dyn, 2016')
    .play(cached, seconds(4), resolve('bob'), arrive('Resolve'), timeOut, timeOut, deliver)
    .play(resolve('bob'), arrive('Resolve'), timeOut, timeOut, deliver)
    .expect(results, 'alice: old for 4 s, bob: old for 0 s, bob: fail'),
  scenario('the attacker adds a record of another zone to its response')
    .from('Kashpureff, 1997; RFC 5452, section 6')
    .play(calls(first, resolve('alice', 'www.evil'), resolve('bob')))
    .expect(results, 'alice: evil for 3 s, bob: old for 4 s')
    .expect(serversAsked, 'root liar root ns'),
  scenario('the attacker guesses two of the ID, the port and the address')
    .from('Kaminsky, 2008; RFC 5452, sections 4.3 to 4.5')
    .play(first, resolve('alice'), arrive('Resolve'), guesses, arrive('Answer', 'Answer', 'Answer'))
    .play(deliver, calls(resolve('bob')))
    .expect(results, 'alice: old for 4 s, bob: old for 4 s')
    .check((run) =>
      queries(run).every(({ id, port }) => id.length === 4 && port.length === 4 && id !== port)
        ? undefined
        : 'the ID and the port are not 16 independent bits each',
    ),
  scenario('the attacker renews its own delegation, and the root is asked all the same')
    .from('Jiang et al., Ghost Domain Names: Revoked Yet Still Resolvable, NDSS 2012')
    .play(calls(resolve('alice', 'www.evil')), seconds(2))
    .play(calls(resolve('alice', 'ftp.evil')), seconds(2), calls(resolve('bob', 'x.evil')))
    .expect(serversAsked, 'root liar liar root liar'),
  scenario('delegations without glue are followed to a depth of three, and never in a cycle')
    .from('CVE-2014-8500; Moura et al., TsuNAME, IMC 2021')
    .play(calls(resolve('alice', '1.deep.evil'), resolve('bob', 'ping.evil')))
    .expect(results, 'alice: fail, bob: fail')
    .expect(serversAsked, 'root liar liar liar liar liar root liar'),
  scenario('two lookups enter cycles of one to six delegations without glue, and fail')
    .from('Moura et al., TsuNAME, IMC 2021')
    .play(cycleLengths.flatMap(enterCycle))
    .expect(results, cycleLengths.map(() => 'alice: fail, bob: fail').join(', ')),
  scenario('a lookup leaves a cycle of delegations through a second server')
    .from('RFC 1034, section 5.3.3')
    .play(calls(resolve('alice', cycleOf(3, 'exit')[0])))
    .expect(serversAsked, 'root liar liar liar ns'),
  scenario('a tree of delegations without glue costs one budget of queries')
    .from('Afek, Bremler-Barr and Shafir, NXNSAttack, USENIX Security 2020')
    .play(calls(resolve('alice', fanOut)))
    .expect(results, 'alice: fail')
    .expect((run) => `${queries(run).length} queries`, `${fixed.queriesMax} queries`),
  scenario('the attacker supplies glue for a host of another zone')
    .from('RFC 2181, section 5.4.1')
    .play(calls(resolve('alice', 'glue.evil')))
    .expect(serversAsked, 'root liar root ns'),
  scenario('a new name is found when the negative answer has expired')
    .from('RFC 2308, section 5')
    .play(calls(resolve('alice'), first), seconds(3), calls(resolve('bob')))
    .expect(results, 'alice: none for 3 s, bob: old for 4 s'),
  scenario('a chain of seven CNAME records resolves')
    .from('RFC 1034, section 3.6.2')
    .play(chain(7))
    .expect(results, 'alice: end for 4 s'),
  scenario('a chain of eight CNAME records is too long')
    .from('RFC 1034, section 5.3.3')
    .play(chain(8))
    .expect(results, 'alice: fail'),
  scenario('a CNAME and its target come in one response')
    .from('RFC 1034, section 3.6.2')
    .play(calls(publish(alias('b.shop'), 'a.shop'), publish(address('shop'), 'b.shop')))
    .play(calls(resolve('alice', 'a.shop'), resolve('bob', 'b.shop')))
    .expect(results, 'alice: shop for 4 s, bob: shop for 4 s')
    .expect(serversAsked, 'root ns'),
  scenario('a name of more than 253 characters is not looked up')
    .from('RFC 1035, section 2.3.4')
    .play(calls(resolve('alice', 'x'.repeat(254)), resolve('alice', 'x'.repeat(253))))
    .expect(results, 'alice: fail, alice: none for 3 s'),
  ...resolverScenarios,
  ...serverScenarios,
  ...optionScenarios,
];
