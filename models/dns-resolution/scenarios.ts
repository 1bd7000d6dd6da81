/** Scenarios of name resolution: caching, failover, stale answers and two attacks. */
import {
  arrive,
  crash,
  type Event,
  type FinishedRun,
  lose,
  type Move,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { DnsRecord, Message, MessageOf } from '../../impl/dns-resolution/message.ts';
import { messageReaders } from '../lib/step-io.ts';
import { fanOut } from './attacker.ts';
import { fixed } from './setup.ts';
import { address, publish, resolve } from './workload.ts';

type Script = readonly (Event | Move)[];

const { sent } = messageReaders<Message>();

/** Every message arrives, and no time passes. */
const deliver = work(...fixed.stubs, 'resolver', 'root', 'ns', 'sub', 'liar');
const seconds = (count: number): Script => Array<Event>(count).fill(timer('resolver', 'clock'));
const calls = (...events: readonly Event[]): Script => events.flatMap((event) => [event, deliver]);
const timeOut: Script = [...lose('Question'), ...seconds(2)];

/** `alice: old for 4 s`: the result of each lookup, and its TTL. */
function results({ world }: FinishedRun): string {
  const reads = world.history.filter(({ process }) => fixed.stubs.includes(process));
  const texts = reads.map(({ process, outcome }) => {
    if (outcome?.type !== 'ok') return `${process}: ${outcome?.type ?? 'waits'}`;
    const { content, ttl } = (outcome.output as readonly DnsRecord[]).at(-1) as DnsRecord;
    return `${process}: ${content.type === 'none' ? 'none' : content.value} for ${ttl} s`;
  });
  return texts.join(', ');
}

const queries = ({ steps }: FinishedRun): readonly MessageOf<'Question'>[] =>
  steps.flatMap((step) => sent(step, 'Question'));

const serversAsked = (run: FinishedRun): string =>
  queries(run)
    .map(({ dest }) => dest)
    .join(' ');

const first = publish(address('old'));
const second = publish(address('new'));
const cached = calls(first, resolve('alice'));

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
  scenario('a tree of delegations without glue costs one budget of queries')
    .from('Afek, Bremler-Barr and Shafir, NXNSAttack, USENIX Security 2020')
    .play(calls(resolve('alice', fanOut)))
    .expect(results, 'alice: fail')
    .check((run) => (queries(run).length > fixed.queriesMax ? 'too many queries' : undefined)),
];
