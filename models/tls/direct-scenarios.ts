/** Scenarios that call the implementation directly: a server with several certificates, the key schedule, and the size of a write. */
import { type Scenario, scenario } from 'lockstep/model';
import { chosen, install } from '../../impl/tls/certificates.ts';
import type { Credential } from '../../impl/tls/connection.ts';
import { applicationTraffic, earlyTraffic } from '../../impl/tls/key-schedule.ts';
import type { ClientHello } from '../../impl/tls/message.ts';
import { tls } from '../../impl/tls/tls.ts';
import { credentials, setting } from './scopes.ts';
import { certificate, symbolic } from './symbolic.ts';

/** A certificate that is valid from this day until day 30. Its key says which one it is: `shop 10`. */
function issued(name: string, from: number): Credential {
  const key = `${name} ${from}`;
  return { name, key, from, chain: [certificate(name, key, [from, 30])] };
}

/** The certificates of a server that installs `added` today. */
function keptOn(today: number, held: readonly Credential[], added: Credential): string {
  const kept = install(held, added, { suite: symbolic, today });
  return kept?.map(({ key }) => key).join(', ') ?? 'refused';
}

const bank = issued('bank', 5);
const shop = (from: number): Credential => issued('shop', from);

const hello: ClientHello = {
  type: 'ClientHello',
  name: 'shop',
  hasEarlyData: true,
  shares: [],
  identities: [],
  binders: [],
};

function acceptsWrite(length: number): boolean {
  const operation = { type: 'write', connection: 'alice 1', bytes: 'x'.repeat(length) };
  return tls(setting, symbolic, credentials).validateOperation?.(operation, 'alice') === undefined;
}

export const directCalls: readonly Scenario[] = [
  scenario('a new certificate replaces past ones, and pending ones that are not valid before it')
    .from('TlsRotation.tla: Install')
    .expect(
      () => keptOn(12, [...[5, 10, 14, 18].map(shop), bank], shop(16)),
      'bank 5, shop 10, shop 14, shop 16',
    ),
  scenario('a certificate can be installed on its last day')
    .from('RFC 5280, section 4.1.2.5')
    .expect(() => keptOn(30, [], shop(10)), 'shop 10'),
  scenario('a server presents a certificate for the requested name, even one that is still pending')
    .from('RFC 6066, section 3')
    .expect(() => `${chosen([bank, shop(10)], { name: 'shop', today: 10 })?.key}`, 'shop 10'),
  scenario('the 0-RTT secret and the master secret are derived as the RFC says')
    .from('RFC 8446, section 7.1')
    .expect(
      () => earlyTraffic(symbolic, 'PSK', hello),
      `expand(extract(0, PSK), c e traffic, ${symbolic.hash([hello])})`,
    )
    .expect(
      () => applicationTraffic(symbolic, 'handshake secret', []).secret,
      `extract(expand(handshake secret, derived, ${symbolic.hash([])}), 0)`,
    ),
  scenario('a write has at most 256 records')
    .from("its message must fit into the runtime's frame")
    .expect(
      () => [0, 1].map((more) => acceptsWrite(256 * setting.recordBytes + more)).join(),
      'true,false',
    ),
];
