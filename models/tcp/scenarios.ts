/** The runs that the README shows. */
import {
  arrive,
  copy,
  giveUp,
  lose,
  overtake,
  type RecordedOperation,
  type RunCheck,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Received } from '../../impl/tcp/connection.ts';
import { keyOf } from '../../impl/tcp/host.ts';
import type { Operation } from '../../impl/tcp/user.ts';
import { close, connect, controlled, listen, read, write } from './workload.ts';

const rtoExpires = (node: string, peer: string) => timer(node, `again ${keyOf({ peer, port: 1 })}`);
const handshake = arrive('Syn alice', 'SynAck bob', 'Ack alice bob');
const connected = [listen('bob', 'alice'), connect('alice', 'bob'), ...handshake];
/** On port 2, which may be opened repeatedly. */
const aliceConnects = connect('alice', 'bob', 2);
const bobListens = listen('bob', 'alice', 2);
/** All segments in flight arrive, and their replies. No timer fires. */
const exchange = work('alice', 'bob');

const withNewReno = [listen('bob', 'alice'), controlled(connect('alice', 'bob')), ...handshake];

const fourSegments = [
  ...[...'abc'].flatMap((byte) => [write('alice', 'bob', byte), giveUp('alice')]),
  write('alice', 'bob', 'd'),
];

/** For example `bob read ab and the end`, `alice connect`, `alice close: reset`. */
function inWords({ process, operation, outcome }: RecordedOperation): string {
  const { type } = operation as Operation;
  if (outcome === undefined) return `${process} waits for ${type}`;
  if (outcome.type !== 'ok') return `${process} ${type}: ${outcome.reason}`;
  const { bytes, hasEnded } = (outcome.output ?? { bytes: '', hasEnded: false }) as Received;
  const what = [...(bytes === '' ? [] : [bytes]), ...(hasEnded ? ['the end'] : [])];
  return `${process} ${type}${what.length === 0 ? '' : ` ${what.join(' and ')}`}`;
}

/** The results of the last calls. */
function lastResults(...wanted: readonly string[]): RunCheck {
  return ({ world }) => {
    const seen = world.history.slice(-wanted.length).map(inWords);
    return seen.join('; ') === wanted.join('; ') ? undefined : `the results are ${seen.join('; ')}`;
  };
}

const both = ['bob listen', 'alice connect'];

export const scenarios: readonly Scenario[] = [
  scenario('a handshake, and a write that is larger than the receive window')
    .from('RFC 9293, sections 3.5 and 3.8.6')
    .play(connected, write('alice', 'bob', 'abcdef'), exchange, read('bob', 'alice'), exchange)
    .play(read('bob', 'alice'))
    .check(lastResults('bob read abcd', 'bob read ef')),
  scenario('three duplicate ACKs trigger a fast retransmit')
    .from('RFC 5681, section 3.2')
    .play(withNewReno, fourSegments, lose('Data alice'), exchange, read('bob', 'alice'))
    .check(lastResults('alice write', 'bob read abcd')),
  scenario('a zero-window probe recovers a lost window update')
    .from('RFC 9293, section 3.8.6.1')
    .play(connected, write('alice', 'bob', 'abcdef'), exchange, read('bob', 'alice'))
    .play(lose('Ack bob'), rtoExpires('alice', 'bob'), exchange, read('bob', 'alice'))
    .check(lastResults('bob read abcd', 'bob read ef')),
  scenario('an old duplicate SYN opens no connection')
    .from('RFC 9293, figure 8')
    .play(aliceConnects, copy('Syn alice'), arrive('Syn alice', 'Reset bob'))
    .play(bobListens, arrive('Syn alice', 'SynAck bob', 'Reset alice'), aliceConnects, exchange)
    .check(lastResults('alice connect: reset', ...both)),
  scenario('TIME-WAIT answers a retransmitted FIN')
    .from('RFC 9293, section 3.6')
    .play(connected, close('alice', 'bob'), exchange, close('bob', 'alice'), arrive('Fin bob'))
    .play(lose('Ack alice'), rtoExpires('bob', 'alice'), exchange)
    .check(lastResults(...both, 'alice close', 'bob close')),
  scenario('a segment overtakes another one')
    .from('RFC 9293, section 3.4')
    .play(connected, write('alice', 'bob', 'abcd'), overtake('Data alice'), exchange)
    .play(read('bob', 'alice'))
    .check(lastResults('alice write', 'bob read abcd')),
];
