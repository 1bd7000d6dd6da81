/** Scenarios: a connection, and four attacks that TLS withstands. */
import {
  arrive,
  type Event,
  type FinishedRun,
  lose,
  loseAll,
  type Move,
  type Moves,
  type Scenario,
  scenario,
  type World,
  work,
} from 'lockstep/model';
import type { Message } from '../../impl/tls/message.ts';
import type { Operation, Received } from '../../impl/tls/tls.ts';
import { downgraded, genuineIn, say } from './attacker.ts';
import { transplanted } from './downgrade-attack.ts';
import { close, connect, read, write } from './workload.ts';

/** All messages in flight arrive. */
const deliver = work('alice', 'bob', 'shop', 'shop2', 'thief', 'fake', 'copy');

/** Plays the events in order, and delivers all messages after each. */
const calls = (...events: readonly (Event | Move)[]): Moves =>
  events.flatMap((event) => [event, deliver]);

/** Mallory sends a modified copy of the last message of this type. */
const mallory =
  (type: Message['type'], change: (message: Message, world: World) => Message | undefined): Move =>
  (world) => {
    const message = genuineIn(world).findLast((one) => one.type === type);
    const changed = message && change(message, world);
    return changed === undefined ? [] : [say(changed)];
  };

/**
 * `alice: connected; shop: 'hello' and the end`: the result of each call, except successful writes
 * and closes.
 */
function summary({ world }: FinishedRun): string {
  const words = world.history.flatMap(({ process, operation, outcome }) => {
    const { type } = operation as Operation;
    if (outcome?.type !== 'ok') return [`${process}: ${outcome?.reason ?? 'waits'}`];
    if (type === 'write' || type === 'close') return [];
    const { early, bytes, hasEnded } = outcome.output as Received;
    if (type === 'read') return [`${process}: '${bytes}'${hasEnded ? ' and the end' : ''}`];
    return [`${process}: connected${early === 'not sent' ? '' : `, early data ${early}`}`];
  });
  return words.join('; ');
}

const one = 'alice 1';
const two = 'alice 2';
const connected = 'alice: connected';
/** Alice has a ticket of the shop. */
const known = calls(connect('alice'), close('alice', one));
const again = connect('alice', 'shop', 'buy now!');
/** The hello of Alice does not arrive where it should. */
const intercepted = [connect('alice'), ...lose('ClientHello')];

export const scenarios: readonly Scenario[] = [
  scenario('a full handshake, and data in both directions')
    .from('RFC 8446, figure 1')
    .play(
      calls(
        connect('alice'),
        write('alice', one, 'hello'),
        read('shop', one),
        write('shop', one, 'welcome'),
        read('alice', one),
        read('alice', one),
      ),
    )
    .expect(summary, connected, "shop: 'hello'", "alice: 'welcome'", "alice: ''"),
  scenario('Mallory removes the strong group from the ClientHello')
    .from('Adrian et al., Imperfect Forward Secrecy (Logjam), CCS 2015')
    .play(intercepted, mallory('ClientHello', downgraded), arrive('ClientHello'))
    .play(lose('ServerHello'))
    .play(
      calls(
        mallory('ServerHello', (answer, { network }) => {
          const [first] = network.everSent as readonly (typeof answer)[];
          const hello = first?.records[0];
          return hello?.type === 'ClientHello' ? transplanted(answer, hello) : undefined;
        }),
      ),
    )
    .expect(summary, 'alice: decrypt_error'),
  scenario('Mallory presents the certificate of the shop without its private key')
    .from('CVE-2014-1266 (goto fail): the signature was not verified')
    .play(intercepted, calls(mallory('ClientHello', (message) => ({ ...message, dest: 'copy' }))))
    .expect(summary, 'alice: decrypt_error'),
  scenario('Mallory replays 0-RTT data, and the shop rejects it')
    .from('RFC 8446, section 8: a replay on a connection of its own')
    .play(known, calls(again, read('shop', two)))
    .play(calls(mallory('ClientHello', (message) => ({ ...message, connection: 'mallory 1' }))))
    .play(calls(read('shop', 'mallory 1')))
    .expect(
      summary,
      connected,
      'alice: connected, early data taken',
      "shop: 'buy now!'",
      "shop: ''",
    ),
  scenario('Mallory truncates the stream, and the shop gets an error')
    .from('Smyth and Pironti, Truncating TLS Connections, WOOT 2013')
    .play(calls(connect('alice'), write('alice', one, 'pay 1')), write('alice', one, '000'))
    .play(loseAll, calls(mallory('Data', (message) => ({ ...message, records: [], isLast: true }))))
    .play(read('shop', one))
    .expect(summary, connected, 'shop: there is no connection'),
];
