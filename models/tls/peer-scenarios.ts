/** Scenarios with a faulty peer: it has the keys, but its records break the rules of the handshake. */
import {
  arrive,
  type FinishedRun,
  lose,
  type Moves,
  reboot,
  type Scenario,
  scenario,
} from 'lockstep/model';
import type { Content, Message } from '../../impl/tls/message.ts';
import { genuineIn } from './attacker.ts';
import { calls, deliver, mallory, summary } from './moves.ts';
import { partsOfRecord, symbolic } from './symbolic.ts';
import { close, connect, read, write } from './workload.ts';

type Change = (contents: readonly Content[]) => readonly Content[];

/** The message of this type is lost, and one arrives whose encrypted records have other contents, or another sequence number. */
const replaced = (type: Message['type'], change: Change, skipped = 0): Moves => [
  ...lose(type),
  mallory(type, (message) => ({
    ...message,
    records: message.records.map((record) => {
      if (record.type !== 'sealed') return record;
      const { traffic, number, contents } = partsOfRecord(record.sealed);
      return { ...record, sealed: symbolic.seal(traffic, number + skipped, change(contents)) };
    }),
  })),
  deliver,
];

const undecryptable = (type: Message['type']): Moves => replaced(type, (contents) => contents, 1);

/** `shop: bad_record_mac`: the fatal alerts that were sent. */
function alerts({ world }: FinishedRun): string {
  const texts = genuineIn(world).flatMap(({ type, source, records }) =>
    (type === 'Alert' ? records : [])
      .flatMap((record) =>
        record.type === 'sealed' ? partsOfRecord(record.sealed).contents : record,
      )
      .flatMap((content) => (content.type === 'alert' ? `${source}: ${content.alert}` : [])),
  );
  return texts.join('; ');
}

const wrongFinished = { type: 'Finished', mac: 'wrong' } as const;
const beforeFinished = [connect('alice'), ...arrive('ClientHello', 'ServerHello')];
const known = calls(connect('alice'), close('alice', 'alice 1'));
const again = connect('alice', 'shop', 'buy now!');
const ignoredEarly = [...known, ...reboot('shop'), ...calls(again)];

export const faultyPeers: readonly Scenario[] = [
  scenario("the server's Finished has a wrong MAC, and Alice aborts")
    .from('RFC 8446, section 4.4.4')
    .play(connect('alice'), arrive('ClientHello'))
    .play(replaced('ServerHello', (contents) => [...contents.slice(0, -1), wrongFinished]))
    .expect(summary, 'alice: decrypt_error')
    .expect(alerts, 'alice: decrypt_error'),
  scenario('the client sends data under its handshake key, and the shop aborts')
    .from('RFC 8446, section 2: no application data before Finished, except 0-RTT data')
    .play(
      beforeFinished,
      replaced('Finished', () => [{ type: 'data', bytes: 'soon' }]),
    )
    .expect(alerts, 'shop: unexpected_message'),
  scenario('the client ends 0-RTT data that it has not begun, and the shop aborts')
    .from('RFC 8446, section 4.5')
    .play(
      beforeFinished,
      replaced('Finished', () => [{ type: 'EndOfEarlyData' }]),
    )
    .expect(alerts, 'shop: unexpected_message'),
  scenario('the client sends Finished under its 0-RTT key, and the shop refuses the connection')
    .from('RFC 8446, section 4.5')
    .play(
      known,
      again,
      replaced('ClientHello', () => [wrongFinished]),
    )
    .expect(alerts, 'shop: unexpected_message')
    .check(({ world }) =>
      genuineIn(world).some(({ type, isLast }) => type === 'Alert' && isLast)
        ? undefined
        : 'the transport stays open',
    ),
  scenario('without 0-RTT data, the shop does not skip a handshake record that fails to decrypt')
    .from('RFC 8446, sections 4.2.10 and 5.2')
    .play(beforeFinished, undecryptable('Finished'))
    .expect(alerts, 'shop: bad_record_mac'),
  scenario('the shop skips rejected 0-RTT data only until the handshake is complete')
    .from('RFC 8446, sections 4.2.10 and 5.2')
    .play(ignoredEarly, write('alice', 'alice 2', 'pay'), undecryptable('Data'))
    .play(read('alice', 'alice 2'))
    .expect(alerts, 'shop: bad_record_mac')
    .expect(
      summary,
      'alice: connected',
      'alice: connected, early data ignored',
      'alice: there is no connection',
    ),
];
