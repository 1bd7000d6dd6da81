/** Scenarios: how connections work, and the attacks that TLS is there for. */
import {
  arrive,
  type FinishedRun,
  lose,
  loseAll,
  overtake,
  reboot,
  type Scenario,
  scenario,
  textIs,
  type World,
} from 'lockstep/model';
import type { Message } from '../../impl/tls/message.ts';
import type { Received } from '../../impl/tls/tls.ts';
import { downgraded, genuineIn } from './attacker.ts';
import { dates } from './date-scenarios.ts';
import { directCalls } from './direct-scenarios.ts';
import { finishedBy, transplanted, withoutProofs } from './downgrade-attack.ts';
import { agreedIn } from './handshakes.ts';
import { calls, deliver, mallory, sealedBy, summary } from './moves.ts';
import { faultyPeers } from './peer-scenarios.ts';
import { partsOfRecord, symbolic } from './symbolic.ts';
import { close, connect, read, write } from './workload.ts';

const one = 'alice 1';
const two = 'alice 2';
const connected = 'alice: connected';

const long = 'abcdefghijklmnopqrstuvwxyz'.repeat(2);

const connections: readonly Scenario[] = [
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
  scenario('the shop can still write after the close_notify of Alice')
    .from('RFC 8446, section 6.1: each side closes for itself')
    .play(
      calls(
        connect('alice'),
        write('alice', one, 'bye'),
        close('alice', one),
        read('shop', one),

        write('shop', one, 'see you'),
        close('shop', one),
        read('alice', one),
        read('alice', one),
        write('alice', one, 'more'),
      ),
    )
    .expect(
      summary,
      connected,
      "shop: 'bye' and the end",
      "alice: 'see you' and the end",
      'alice: there is no connection',
      'alice: there is no connection',
    ),
  scenario('a long text needs seven records, and the key changes twice')
    .from('RFC 8446, sections 5.1 and 5.5: how much a record holds, and a key may seal')
    .play(calls(connect('alice'), write('alice', one, long), read('shop', one)))
    .check((run) => {
      // Finished has a key of its own. Each change of the key is a record, too.
      const sealed = sealedBy(run, 'alice');
      if (sealed !== '10 records with 4 keys') return `Alice has sealed ${sealed}`;
      return textIs(summary, connected, `shop: '${long}'`)(run);
    }),
];

/** Alice has a ticket of the shop. */
const known = calls(connect('alice'), close('alice', one));
const again = connect('alice', 'shop', 'buy now!');

/** What each read of the shop says about 0-RTT data. */
const earlyAtShop = ({ world }: FinishedRun): string =>
  world.history
    .flatMap(({ process, outcome }) =>
      process === 'shop' && outcome?.type === 'ok' ? (outcome.output as Received).early : [],
    )
    .join(', ');

const earlyData: readonly Scenario[] = [
  scenario('Alice resumes with a ticket, and sends 0-RTT data')
    .from('RFC 8446, section 2.3')
    .play(known, again, arrive('ClientHello'), read('shop', two), deliver)
    .play(calls(write('alice', two, '!'), read('shop', two)))
    .expect(
      summary,
      connected,
      'alice: connected, early data taken',
      "shop: 'buy now!'",
      "shop: '!'",
    ),
  scenario('Alice resumes without 0-RTT data, and then with it on the ticket of that session')
    .from('RFC 8446, section 2.2')
    .play(known, calls(connect('alice'), write('alice', two, 'hello'), read('shop', two)))
    .play(calls(again, read('shop', 'alice 3')))
    .expect(
      summary,
      connected,
      connected,
      "shop: 'hello'",
      'alice: connected, early data taken',
      "shop: 'buy now!'",
    )
    .expect(earlyAtShop, 'not sent, taken'),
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
  scenario('two servers are sent the same early data, and Alice does not send it a third time')
    .from('RFC 8446, section 8: a client that tries again is a replay, too')
    .play(known, again, arrive('ClientHello'), read('shop', two), lose('ServerHello'))
    .play(calls(mallory('ClientHello', (message) => ({ ...message, dest: 'shop2' }))))
    .play(calls(read('shop2', two)))
    .expect(
      summary,
      connected,
      'alice: connected, early data ignored',
      "shop: 'buy now!'",
      "shop2: ''",
    ),
  scenario('Mallory modifies a ClientHello with a ticket, and its binder fails')
    .from('RFC 8446, section 4.2.11.2: the binder covers the whole hello')
    .play(known, connect('alice'), lose('ClientHello'), mallory('ClientHello', downgraded), deliver)
    .expect(summary, connected, 'alice: peer: decrypt_error'),
  scenario('the shop crashes and forgets its tickets, so the next handshake is a full one')
    .from('RFC 8446, section 4.2.10: early data is ignored')
    .play(known, reboot('shop'), calls(again, read('shop', two)))
    .expect(summary, connected, 'alice: connected, early data ignored', "shop: ''"),
];

/** The record that a malicious client could send after this one. */
function ticketFromClient(message: Message): Message | undefined {
  const [record] = message.records;
  if (record?.type !== 'sealed') return undefined;
  const { traffic, number } = partsOfRecord(record.sealed);
  const ticket = { type: 'NewSessionTicket', identity: 'forged', nonce: '' } as const;
  return {
    ...message,
    records: [{ type: 'sealed', sealed: symbolic.seal(traffic, number + 1, [ticket]) }],
  };
}

const firstData = (world: World) => genuineIn(world).find(({ type }) => type === 'Data');

/** The hello of Alice does not arrive where it should. */
const intercepted = [connect('alice'), ...lose('ClientHello')];

const attacks: readonly Scenario[] = [
  scenario('Mallory answers with a certificate for another name')
    .from('Georgiev et al., The Most Dangerous Code in the World, CCS 2012')
    .play(intercepted, calls(mallory('ClientHello', (message) => ({ ...message, dest: 'fake' }))))
    .expect(summary, 'alice: bad_certificate'),
  scenario('Mallory presents the certificate of the shop without its private key')
    .from('CVE-2014-1266 (goto fail): the signature was not verified')
    .play(intercepted, calls(mallory('ClientHello', (message) => ({ ...message, dest: 'copy' }))))
    .expect(summary, 'alice: decrypt_error'),
  scenario('Mallory skips Certificate and CertificateVerify')
    .from('Beurdouche et al., A Messy State of the Union (SMACK), S&P 2015')
    .play(intercepted, calls(mallory('ClientHello', withoutProofs)))
    .expect(summary, 'alice: unexpected_message'),
  scenario('Mallory sends the ServerHello twice, and Alice aborts')
    .from('Beurdouche et al., 2015: the order of handshake messages is fixed')
    .play(connect('alice'), arrive('ClientHello'))
    .play(mallory('ServerHello', (answer) => ({ ...answer, records: answer.records.slice(0, 1) })))
    .play(overtake('ServerHello'), deliver)
    .expect(summary, 'alice: unexpected_message'),
  scenario('Mallory ends the transport before the shop can answer')
    .from('RFC 8446, section 6.1')
    .play(connect('alice'), arrive('ClientHello'), lose('ServerHello'))
    .play(calls(mallory('ServerHello', (answer) => ({ ...answer, records: [], isLast: true }))))
    .expect(summary, 'alice: peer: close_notify'),
  scenario('Mallory has stolen the key of a certificate, and it has expired')
    .from('RFC 5280, section 6.1.3: why certificates expire')
    .play(intercepted, calls(mallory('ClientHello', (message) => ({ ...message, dest: 'thief' }))))
    .expect(summary, 'alice: certificate_expired'),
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
  scenario('Mallory has the handshake key, and sends a Finished for another transcript')
    .from('RFC 8446, section 4.4.4: Finished covers the whole transcript')
    .play(intercepted, mallory('ClientHello', downgraded), arrive('ClientHello'))
    .play(lose('ServerHello'))
    .play(
      calls(
        mallory('ServerHello', (answer, world) => {
          const [hello] = agreedIn(world, answer) ?? [];
          return hello && finishedBy(answer, hello, { ...hello, name: 'another' });
        }),
      ),
    )
    .play(read('shop', one))
    // She cannot read the alert of the shop either.
    .expect(summary, 'alice: bad_record_mac', 'shop: there is no connection'),
  scenario('Mallory replays a record, and the connection ends')
    .from('RFC 8446, section 5.3: each record has its number')
    .play(calls(connect('alice'), write('alice', one, 'pay '), read('shop', one)))
    .play(
      calls(
        mallory('Data', (message) => message),
        read('shop', one),
      ),
    )
    .expect(summary, connected, "shop: 'pay '", 'shop: there is no connection'),
  scenario('Mallory replays a record from before a key update, and the connection ends')
    .from('Vanhoef and Piessens, Key Reinstallation Attacks (KRACK), CCS 2017')
    .play(calls(connect('alice'), write('alice', one, 'pay '), write('alice', one, 'x'.repeat(24))))
    .play(
      calls(
        mallory('Data', (_, world) => firstData(world)),
        read('shop', one),
      ),
    )
    .expect(summary, connected, 'shop: there is no connection'),
  scenario('Alice sends a ticket to the shop, and the connection ends')
    .from('RFC 8446, section 4.6.1: only servers issue tickets')
    .play(calls(connect('alice'), write('alice', one, 'a')))
    .play(calls(mallory('Data', ticketFromClient), read('shop', one)))
    .expect(summary, connected, 'shop: there is no connection'),
  scenario('Mallory sends Alice her own record, and the connection ends')
    .from('RFC 8446, section 7.3: each direction has its own keys')
    .play(calls(connect('alice'), write('alice', one, 'pay ')))
    .play(
      calls(
        mallory('Data', (message) => ({ ...message, source: 'shop', dest: 'alice' })),
        read('alice', one),
      ),
    )
    .expect(summary, connected, 'alice: there is no connection'),
  scenario('Mallory truncates the stream, and the shop gets an error')
    .from('Smyth and Pironti, Truncating TLS Connections, WOOT 2013')
    .play(calls(connect('alice'), write('alice', one, 'pay 1')), write('alice', one, '000'))
    .play(loseAll, calls(mallory('Data', (message) => ({ ...message, records: [], isLast: true }))))
    .play(read('shop', one))
    .expect(summary, connected, 'shop: there is no connection'),
];

const limits: readonly Scenario[] = [
  scenario('the shop does not read, and Alice may not fill its memory')
    .from('memory is bounded')
    .play(
      calls(
        connect('alice'),
        write('alice', one, 'x'.repeat(100)),
        write('alice', one, 'y'),
        read('shop', one),
      ),
    )
    .expect(summary, connected, 'shop: there is no connection'),
  scenario('invalid calls fail')
    .from('input validation')
    .play(
      calls(
        connect('alice', 'nobody'),
        connect('alice', 'shop', 'too long for one'),
        connect('alice', 'shop', '€'),
        write('alice', one, 'a'),
        connect('alice'),
        write('alice', one, '€'),
        close('alice', one),
        close('alice', one),
      ),
    )
    .expect(
      summary,
      'alice: there is no such server',
      'alice: early data has to fit into a record',
      'alice: early data has to fit into a record',
      'alice: there is no connection',
      connected,
      'alice: these are not bytes',
      'alice: nothing can be written',
    ),
];

export const scenarios: readonly Scenario[] = [
  ...connections,
  ...earlyData,
  ...attacks,
  ...dates,
  ...limits,
  ...faultyPeers,
  ...directCalls,
];
