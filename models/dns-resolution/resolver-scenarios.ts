/** Scenarios of the resolver: servers without glue, the budget of queries, short TTLs and restarts. */
import {
  arrive,
  type FinishedRun,
  overtake,
  reboot,
  type Scenario,
  scenario,
  timer,
} from 'lockstep/model';
import { type Failures, withFailure } from '../../impl/dns-resolution/name-servers.ts';
import type { Setting } from '../../impl/dns-resolution/options.ts';
import {
  calls,
  deliver,
  queries,
  results,
  runWith,
  seconds,
  serversAsked,
  timeOut,
} from './moves.ts';
import { address, none, publish, resolve } from './workload.ts';

/** Only the referral to `example` has glue. The zones are listed with the deepest first, which must not matter. */
const glueless: Partial<Setting> = {
  zones: new Map([
    ['sub.example', ['sub']],
    ['example', ['ns']],
    ['shop', ['sub']],
    ['web', ['sub']],
    ['', ['root']],
  ]),
  hostnames: new Map([
    ['ns', 'ns.sub.example'],
    ['sub', 'host.example'],
  ]),
};

const outcome = (run: FinishedRun): string => `${results(run)}; ${serversAsked(run)}`;

/** The failures that are remembered after servers with these one-letter names have failed. */
const remembered = (names: string): string =>
  [...names]
    .reduce((all: Failures, name) => withFailure(all, { name, address: name }), [])
    .join('');

export const resolverScenarios: readonly Scenario[] = [
  scenario('the address of a server without glue is looked up once, and then cached')
    .from('RFC 1034, section 5.3.3')
    .expect(
      () => outcome(runWith(glueless, calls(resolve('alice', 'a.shop'), resolve('bob', 'a.web')))),
      'alice: none for 3 s, bob: none for 3 s',
      'root root ns sub root sub',
    ),
  scenario("a lookup joins a stub's lookup of its server's address, and is not charged for it")
    .from('README: a lookup that joins an open one is not charged for it')
    .expect(
      () => {
        // Bob's query to ns is in flight. He does not wait for the address that Alice wants, so there is no cycle.
        const bob = [resolve('bob', 'host.example'), ...arrive('Resolve', 'Question', 'Answer')];
        const alice = [resolve('alice', 'ns.sub.example'), ...arrive('Resolve')];
        const options = { ...glueless, queriesMax: 2 };
        return outcome(
          runWith(options, bob, alice, overtake('Question'), arrive('Answer'), deliver),
        );
      },
      'bob: sub for 4 s, alice: ns for 4 s',
      'root ns ns sub',
    ),
  scenario('a nested lookup uses up the budget of the lookup that started it, and of no other')
    .from('Afek, Bremler-Barr and Shafir, NXNSAttack, USENIX Security 2020')
    .expect(
      () => {
        const both = [resolve('alice', 'a.shop'), resolve('bob', 'a.web')];
        return outcome(runWith({ ...glueless, queriesMax: 3 }, both, deliver));
      },
      'alice: fail, bob: none for 3 s',
      'root root root ns sub',
    ),
  scenario('a nested lookup has as many tries as any other')
    .from('the documentation of triesMax')
    .expect(
      () => {
        const referred = [resolve('alice', 'a.shop'), ...arrive('Resolve', 'Question', 'Answer')];
        return outcome(runWith(glueless, referred, timeOut, timeOut, deliver));
      },
      'alice: fail',
      'root root root',
    ),
  scenario('a record with a TTL of 0 is not even served stale, and one of 1 s is cached')
    .from('RFC 1035, section 3.2.1; RFC 8767, section 7')
    .expect(() => {
      const cached = calls(publish(address('old')), resolve('alice'));
      const unanswered = [resolve('bob'), ...arrive('Resolve'), ...timeOut, ...timeOut];
      return results(runWith({ ttl: 0 }, cached, unanswered, deliver));
    }, 'alice: old for 0 s, bob: fail')
    .expect(() => {
      const twice = calls(publish(address('old')), resolve('alice'), resolve('bob'));
      return serversAsked(runWith({ ttl: 1 }, twice));
    }, 'root ns'),
  scenario('a negative answer with a TTL of 0 supersedes the stale address')
    .from('RFC 8767, section 4')
    .expect(() => {
      const stale = [...calls(publish(address('old')), resolve('alice')), ...seconds(4)];
      const deleted = calls(publish(none), resolve('alice'));
      const unanswered = [resolve('alice'), ...arrive('Resolve'), ...timeOut, ...timeOut];
      return results(runWith({ negativeTtl: 0 }, stale, deleted, unanswered, deliver));
    }, 'alice: old for 4 s, alice: none for 0 s, alice: fail'),
  scenario('a record at the apex of a zone resolves')
    .from("RFC 1034, section 4.2.1: only the apex's NS records belong to the parent too")
    .play(calls(publish(address('apex'), 'shop'), resolve('alice', 'shop')))
    .expect(results, 'alice: apex for 4 s'),
  scenario('a restarted resolver does not reuse the ID and the port of an earlier query')
    .from('RFC 5452, section 9.2')
    .play(resolve('alice'), arrive('Resolve'), reboot('resolver'))
    .play(timer('alice', 'retry'), arrive('Resolve'))
    .expect((run) => `${new Set(queries(run).map(({ id, port }) => id + port)).size} IDs`, '2 IDs'),
  scenario('the last eight servers that failed are remembered, each by its latest failure')
    .from('README: servers are ordered by their last failure')
    .expect(() => remembered('abcdefghi'), 'bcdefghi')
    .expect(() => remembered('abca'), 'bca'),
];
