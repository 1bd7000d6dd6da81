/**
 * Scenarios of the datagram transport. A result lists what the reads returned, and the addresses to
 * which data was sent.
 */
import {
  arrive,
  type FinishedRun,
  lose,
  overtake,
  type Scenario,
  scenario,
  timer,
  work,
} from 'lockstep/model';
import type { Output } from '../../impl/datagram-transport/endpoint.ts';
import type { Packet } from '../../impl/datagram-transport/packet.ts';
import { victim } from './scopes.ts';
import { latest, migrate, publish, read, spoof, write } from './workload.ts';

const exchange = work('client', 'server');
const up = 'Packet client server';

function reads({ world }: FinishedRun): string {
  const results = world.history.map(
    ({ outcome }) => outcome?.type === 'ok' && (outcome.output as Output).data,
  );
  return results.flatMap((data) => (typeof data === 'string' ? `"${data}"` : [])).join(' ');
}

function dataPaths({ world }: FinishedRun): string {
  const packets = world.network.everSent as readonly Packet[];
  return packets.flatMap(({ frame, path }) => (frame.type === 'Stream' ? path : [])).join();
}

export const scenarios: readonly Scenario[] = [
  scenario('a lost packet blocks only its own stream')
    .from('RFC 9000, section 13')
    .play(
      write('client', 0, 'a'),
      write('client', 1, 'b'),
      lose(up),
      exchange,
      read('server', 0),
      read('server', 1),
    )
    .play(timer('client', 'probe'), exchange, read('server', 0))
    .expect(reads, '"" "b" "a"'),
  scenario('a slow reader stops the sender until it reads')
    .from('RFC 9000, section 4')
    .play(write('client', 0, 'abcdefg'), exchange, read('server', 0), exchange, read('server', 0))
    .expect(reads, '"abcde" "fg"'),
  scenario('a late snapshot does not replace a newer one')
    .from('RFC 9221, section 5')
    .play(
      publish('client', 'old'),
      publish('client', 'new'),
      overtake(up),
      arrive(up),
      latest('server'),
    )
    .expect(reads, '"new"'),
  scenario('the server follows the client after validating its new address')
    .from('RFC 9000, section 9.3')
    .play(migrate(2), exchange, write('server', 0, 'a'))
    .expect(dataPaths, '2'),
  scenario('a forged address gets challenges, and no data')
    .from('RFC 9000, sections 8 and 9.3.1')
    .play(
      spoof(victim),
      arrive(up),
      write('server', 0, 'a'),
      timer('server', 'challenge'),
      timer('server', 'challenge'),
    )
    .expect(dataPaths, '1'),
];
