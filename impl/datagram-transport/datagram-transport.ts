/**
 * A transport on datagrams, after QUIC (RFC 9000, 9002 and 9221): independent reliable streams and
 * an unreliable latest-wins channel in both directions, on one connection that survives a change of
 * the client's address.
 */

import { Programs, protocolOf } from '../lib/define-protocol.ts';
import { withOptions } from '../lib/option-classes.ts';
import { integer, refined, text, variants } from '../lib/validation/shape.ts';
import { validated } from '../lib/validation/validated.ts';
import type { Protocol } from '../protocol.ts';
import { type ClientInput, endpointProgram, type Operation } from './endpoint.ts';
import { type Settings, settingsOf } from './options.ts';

/** A snapshot is never split, so it must fit into one packet. */
const snapshotBytesMax = 1200;

/**
 * The nodes `client` and `server` both take the operations `write`, `read`, `publish` and `latest`,
 * which give `{ connection, data }`. The client takes the input `{ type: 'migrate', address }`.
 * Throws RangeError if an option is out of range.
 */
export function datagramTransport(options: Partial<Settings> = {}): Protocol {
  const settings = settingsOf(options);
  const nodes = ['client', 'server'];
  const program = endpointProgram(settings);
  const programs = new Programs(nodes.map((node) => [node, program]));
  const { stream, data, address } = {
    stream: integer(0, settings.streams - 1),
    data: refined(text(), (value) =>
      /[\u0100-\uffff]/.test(value) ? 'must be bytes: characters 0 to 255' : undefined,
    ),
    address: integer(1, 65_535),
  } satisfies object;
  const operations = variants<Operation>({
    write: { stream, data },
    read: { stream },
    publish: { value: text(snapshotBytesMax) },
    latest: {},
  } satisfies object);
  const inputs = variants<ClientInput>({ migrate: { address }, spoof: { address } });
  const checked = validated(
    { ...protocolOf('datagram-transport', programs, nodes), readsClock: true },
    { operations, inputs: [[['client'], inputs]] },
  );
  return withOptions(checked, settings, {
    fixed: ['streams', 'streamWindowBytes', 'connectionWindowBytes'],
    changeable: [
      'controller',
      'frameBytes',
      'sendBufferBytes',
      'rangesMax',
      'packetThreshold',
      'initialWindow',
      'windowMax',
      'probeTicksMin',
      'probeTicksMax',
      'challengeTicks',
    ],
  });
}
