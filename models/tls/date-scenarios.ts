/** Scenarios with dates: validity periods, clock skew and the expiry of tickets. */
import { type Move, type Scenario, scenario, tryInput } from 'lockstep/model';
import type { Credential } from '../../impl/tls/connection.ts';
import { calls, summary } from './moves.ts';
import { credential } from './scopes.ts';
import { close, connect, install, today } from './workload.ts';

const one = 'alice 1';
const two = 'alice 2';
const connected = 'alice: connected';
const again = connect('alice', 'shop', 'buy now!');

const renewed = (made = 'shop', until = 25) =>
  credential('<new key of shop>', made, [15, until])[0];

export const dates: readonly Scenario[] = [
  scenario('the shop has a new certificate, and clients with a slow clock can still connect')
    .from('clocks that are wrong: Acer et al., Where the Wild Warnings Are, CCS 2017')
    .play(
      calls(
        today('shop', 15),
        install('shop', renewed()),
        today('alice', 14),
        connect('alice'),
        // From the next day on it is presented, and the old one may expire.
        today('shop', 16),
        today('bob', 21),
        connect('bob'),
      ),
    )
    .expect(summary, connected, 'bob: connected'),
  scenario('Alice asks the shop for a bank, and gets the certificate of the shop')
    .from('RFC 6066, section 3: a server may not know the name')
    .play(calls(connect('alice', 'shop', '', 'bank')))
    .expect(summary, 'alice: bad_certificate'),
  scenario('the shop is given a wrong certificate, and keeps the one that it has')
    .from('a renewal that went wrong must not take the server down')
    .play(
      calls(
        today('shop', 16),
        refused(renewed('fake')),
        refused(renewed('shop', 15)),
        connect('alice'),
      ),
    )
    .expect(summary, connected),
  scenario('a certificate is valid on its first and on its last day, and not on the next one')
    .from('RFC 5280, section 4.1.2.5: both days belong to it')
    .play(
      calls(
        connect('alice'),
        today('alice', 20),
        connect('alice', 'shop2'),
        today('bob', 21),
        connect('bob'),
        today('bob', 9),
        connect('bob'),
      ),
    )
    .expect(summary, connected, connected, ...Array<string>(2).fill('bob: certificate_expired')),
  scenario('a certificate that expired three hours ago is refused')
    .from('RFC 5280, section 4.1.2.5: validity is given to the second')
    .play(calls(today('bob', 20.125), connect('bob')))
    .expect(summary, 'bob: certificate_expired'),
  scenario('the ticket of Alice expires with the certificate of the shop')
    .from('a ticket stands for a certificate: without an end it would outlive a stolen key')
    .play(
      calls(
        today('alice', 16),
        connect('alice'),
        close('alice', one),
        today('alice', 20),
        again,
        close('alice', two),
        today('alice', 21),
        again,
      ),
    )
    .expect(summary, connected, 'alice: connected, early data taken', 'alice: certificate_expired'),
  scenario('a ticket is valid for a week, however often Alice resumes')
    .from('RFC 8446, section 4.6.1: seven days, and no endless chain of tickets')
    .play(calls(connect('alice'), close('alice', one), today('alice', 17), again))
    .play(calls(close('alice', two), today('alice', 18), again))
    .expect(summary, connected, 'alice: connected, early data taken', connected),
];

/** An installation that the server should refuse. */
function refused(wrong: Credential): Move {
  return tryInput('shop', { type: 'install', credential: wrong });
}
