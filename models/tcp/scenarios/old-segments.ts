/** Scenarios: late segments of an earlier connection, with sequence numbers that the next one uses again. */
import {
  arrive,
  copy,
  type Event,
  giveUp,
  lose,
  type Move,
  overtakeIfSent,
  type Scenario,
  scenario,
  type World,
} from 'lockstep/model';
import type { Received } from '../../../impl/tcp/connection.ts';
import { keyOf } from '../../../impl/tcp/host.ts';
import { abort, close, hostOf, read, write } from '../workload.ts';
import { both, lastResults, results } from './checks.ts';
import {
  aliceConnects,
  bobListens,
  connectedAgain,
  exchange,
  handshake,
  ifSet,
  rtoExpires,
  timeWaitEnds,
} from './moves.ts';

/** All bytes are read, and the last acknowledgement is still in flight. */
function longWrite(writer: string, reader: string, bytes: number): readonly (Event | Move)[] {
  const exchangeMore: Move = (world) => (bytesRead(world, reader) === bytes ? [] : exchange(world));
  const take: Move = (world) => {
    const { operation, ...call } = read(reader, writer, 2);
    const { buffer } = hostOf(world, reader)?.connections.get(keyOf(operation)) ?? { buffer: '' };
    return buffer === '' ? [] : [{ operation, ...call }];
  };
  const text = Array.from({ length: bytes }, (_, index) => index % 10).join('');
  const rounds = Array.from({ length: Math.ceil(bytes / 4) }, () => [exchangeMore, take]).flat();
  return [write(writer, reader, text, 2), giveUp(writer), ...rounds];
}

function bytesRead({ history }: World, name: string): number {
  return history
    .filter(({ process, outcome }) => process === name && outcome?.type === 'ok')
    .map(({ outcome }) => (outcome as { readonly output: Received | null }).output?.bytes.length)
    .reduce((sum: number, length = 0) => sum + length, 0);
}

/**
 * Alice aborts a connection after these numbers of bytes, so there is no TIME-WAIT. Bob's last ACK arrives in the next connection
 * before her first write, and `second` says what happens to its copy after that write.
 */
function lateAcknowledgement(aliceBytes: number, bobBytes: number, second = arrive) {
  const old = [
    ...longWrite('bob', 'alice', bobBytes),
    exchange,
    ...longWrite('alice', 'bob', aliceBytes),
  ];
  return {
    events: [
      ...connectedAgain,
      ...old,
      ...copy('Ack bob alice'),
      abort('alice', 'bob', 2),
      ...arrive('Reset alice'),
      bobListens,
      aliceConnects,
      ...handshake,
      ...arrive('Ack bob alice'),
      write('alice', 'bob', 'new', 2),
      ...lose('Data alice'),
      ...second('Ack bob alice'),
      rtoExpires('alice', 'bob', 2),
      exchange,
      read('bob', 'alice', 2),
    ],
    wrong: lastResults(...both, 'alice write', 'bob read new'),
  };
}

export const oldSegmentScenarios: readonly Scenario[] = [
  scenario('TIME-WAIT keeps old data out of the next connection')
    .from('RFC 1337')
    .play(connectedAgain, write('alice', 'bob', `${'old '.repeat(10)}OLD`, 2))
    .play(Array.from({ length: 10 }, () => [exchange, read('bob', 'alice', 2)]).flat())
    // The next connection begins with the numbers of the bytes that are copied here.
    .play(arrive('Ack bob'), copy('Data alice'), arrive('Data alice'))
    .play(arrive('Ack bob'), read('bob', 'alice', 2), lose('Ack bob'))
    .play(close('alice', 'bob', 2), arrive('Fin alice', 'Ack bob'), close('bob', 'alice', 2))
    .play(arrive('Fin bob', 'Ack alice'), read('bob', 'alice', 2), read('alice', 'bob', 2))
    .play(aliceConnects, bobListens)
    // If the port were free already, bob would accept the old bytes.
    .play(['Syn alice', 'SynAck bob', 'Ack alice'].map(overtakeIfSent))
    .play(arrive('Data alice'), exchange, ifSet('alice', timeWaitEnds('alice', 'bob', 2)))
    .play(
      aliceConnects,
      exchange,
      write('alice', 'bob', 'new', 2),
      exchange,
      read('bob', 'alice', 2),
    )
    .check(
      results(
        ...both,
        'alice write',
        ...Array<string>(10).fill('bob read old '),
        'bob read OLD',
        'alice close',
        'bob close',
        'bob read the end',
        'alice read the end',
        'alice connect: the port is in use',
        'bob listen',
        'alice connect',
        'alice write',
        'bob read new',
      ),
    ),
  {
    name: 'an old ACK from before the window is ignored',
    source: 'RFC 9293, section 3.4',
    ...lateAcknowledgement(43, 1),
  },
  {
    name: 'an old ACK of a byte that was never sent is ignored',
    source: 'RFC 9293, section 3.10.7.4: SEG.ACK > SND.NXT',
    // After alice's first byte it would be accepted: an abort is safe only if connections share no numbers.
    ...lateAcknowledgement(41, 40, lose),
  },
  {
    name: 'an old ACK from beyond the window is ignored',
    source: 'RFC 9293, section 3.4',
    ...lateAcknowledgement(43, 60),
  },
];
