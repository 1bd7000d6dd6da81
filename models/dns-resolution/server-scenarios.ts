/** Scenarios of authoritative servers: what a primary publishes and answers, and the transfers of a secondary. */
import {
  arrive,
  copy,
  type FinishedRun,
  lose,
  reboot,
  restart,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import { authorityProgram } from '../../impl/dns-resolution/authority.ts';
import type { Published } from '../../impl/dns-resolution/message.ts';
import { type Authoritative, answer } from '../../impl/dns-resolution/zone.ts';
import { calls, results, runWith } from './moves.ts';
import { fixed, stateOf } from './setup.ts';
import { address, alias, publish, resolve } from './workload.ts';

/** The records with which a server answers a query for the name. */
function answerOf(server: Authoritative | undefined, name: string): string {
  if (server === undefined) return 'down';
  const query = { source: 'resolver', dest: server.self, id: '', port: '', name };
  const [effect] = answer(server, { type: 'Question', ...query }).effects;
  const records =
    effect?.kind === 'send' && 'records' in effect.message ? effect.message.records : [];
  const values = records.map(({ content }) => (content.type === 'none' ? 'none' : content.value));
  return values.join(' ') || 'lame';
}

const answerAt =
  (server: string, name: string) =>
  ({ world }: FinishedRun): string =>
    answerOf(stateOf(world, server), name);

const atBank = (value: string, name = 'www.bank') => ({
  ...publish(address(value), name),
  node: 'bank',
});
const transfer = work('bank', 'bank2');
const refresh = timer('bank2', 'refresh');

const requestNumbers = ({ world }: FinishedRun): readonly number[] =>
  world.network.everSent.flatMap((message) =>
    message.type === 'Refresh' && 'number' in message ? Number(message.number) : [],
  );

export const serverScenarios: readonly Scenario[] = [
  scenario("a delegation and the address of a server's host name cannot be published")
    .from('README: delegations and the host names of servers are configuration')
    .play(publish({ type: 'NS', value: 'ns.bank' }, 'a.shop'), atBank('other', 'ns.bank'))
    .expect(({ world }) => world.history.map(({ outcome }) => outcome?.type).join(), 'fail,fail')
    .expect(answerAt('bank', 'ns.bank'), 'bank'),
  scenario('the first effect of a change makes it durable')
    .from('RFC 2136, section 3.5: an update is on stable storage before it is acknowledged')
    .play({ ...publish(address('new')), crashAfter: 1 }, restart('ns'), calls(resolve('alice')))
    .expect(results, 'alice: new for 4 s'),
  scenario('a server follows a loop of CNAME records in order, and stops after eight')
    .from('RFC 1034, section 3.6.2')
    .play(publish(alias('b.shop'), 'a.shop'), publish(alias('a.shop'), 'b.shop'))
    .expect(answerAt('ns', 'a.shop'), Array(4).fill('b.shop a.shop').join(' ')),
  scenario('a server is lame for a name outside its zones, and does not refer to the root')
    .from('RFC 1912, section 2.8')
    .expect(answerAt('ns', 'www.bank'), 'lame'),
  scenario('a primary starts on a CNAME record whose target is not a string')
    .from('records that were written before operations were validated')
    .expect(() => {
      const old = { name: 'a.shop', content: { type: 'alias', value: 7 } } as unknown as Published;
      return answerOf(authorityProgram(fixed).start('ns', [old], new Map()).state, 'a.shop');
    }, '7'),
  scenario('a secondary repeats a request that was lost')
    .from('RFC 1034, section 4.3.5: RETRY')
    .play(atBank('safe'), lose('Refresh'), refresh, transfer)
    .expect(answerAt('bank2', 'www.bank'), 'safe'),
  scenario('a secondary whose copy has expired is lame')
    .from('RFC 1034, section 4.3.5: EXPIRE')
    .play(atBank('safe'), transfer, timer('bank2', 'expire'))
    .expect(answerAt('bank2', 'www.bank'), 'lame'),
  scenario('a duplicate of a transfer does not renew the copy')
    .from('RFC 1034, section 4.3.5: EXPIRE counts from the last successful check')
    .play(arrive('Refresh'), copy('Transfer'), arrive('Transfer'), timer('bank2', 'expire'))
    .play(arrive('Transfer'))
    .expect(answerAt('bank2', 'www.bank'), 'lame'),
  scenario('a response after the timeout of the last allowed request is ignored')
    .from('RFC 1034, section 4.3.5: EXPIRE counts from the last successful check')
    .play(atBank('safe'), Array(fixed.refreshesMax).fill(refresh), transfer)
    .expect(answerAt('bank2', 'www.bank'), 'lame'),
  scenario('a secondary asks for the next batch without waiting for a timer')
    .from('RFC 1995, section 4')
    .expect(() => {
      const run = runWith({ batchMax: 1 }, atBank('first', 'a.bank'), atBank('second'), transfer);
      return answerAt('bank2', 'www.bank')(run);
    }, 'second'),
  scenario("a secondary's request numbers increase, also across a restart")
    .from('a delayed response must not renew the copy')
    .play(refresh, reboot('bank2'), refresh)
    .check((run) => {
      const numbers = requestNumbers(run);
      const increases = numbers.every((number, at) => number > (numbers[at - 1] ?? 0));
      return numbers.length === 4 && increases ? undefined : `the numbers are ${numbers.join()}`;
    }),
  scenario('a secondary sends exactly refreshesMax requests')
    .from('the documentation of the options')
    .play(refresh, refresh, transfer, atBank('late'), transfer)
    .expect((run) => `${requestNumbers(run).length} requests`, `${fixed.refreshesMax} requests`),
];
