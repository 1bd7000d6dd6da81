/** The messages that the attacker of the textbook version can put together, as in its module. */
import type { NodeId, TypesOf, World } from 'lockstep/model';
import {
  type ClientHello,
  type Finished,
  keyOf,
  type Message,
  type ServerHello,
  type Share,
  shareOf,
  type textbookTls,
  transcriptOf,
} from '../../impl/tls/textbook.ts';

export type Tls = TypesOf<typeof textbookTls>;

const source = 'mallory';

/** The messages that the clients and the server have sent. */
export function genuineMessages({ network }: World<Tls>): readonly Message[] {
  return network.everSent.filter((message) => message.source !== source);
}

export function forgedClientHello(connection: NodeId, share: Share): ClientHello {
  return { type: 'ClientHello', source, dest: 'shop', connection, share };
}

/** Her own share, with a signature and a MAC that are both valid, under this certificate. */
export function forgedServerHello(client: NodeId, certificate: NodeId): ServerHello {
  const shares = [shareOf(client, client), shareOf(source, client)] as const;
  return {
    type: 'ServerHello',
    source,
    dest: client,
    share: shares[1],
    certificate,
    signature: { signer: source, over: transcriptOf(...shares) },
    mac: { key: keyOf(...shares), side: 'server' },
  };
}

/** A ServerHello has the client's share in its MAC, so she needs to have seen that share. */
function serverHellos(seen: readonly Message[], client: NodeId): readonly ServerHello[] {
  if (!seen.some((message) => message.source === client)) return [];
  const own = forgedServerHello(client, 'shop');
  const genuine = seen.filter((message) => message.type === 'ServerHello');
  const mixed = genuine.flatMap((hello) => [
    { ...hello, source, dest: client },
    { ...hello, source, dest: client, mac: own.mac },
    { ...own, signature: hello.signature },
  ]);
  return [own, forgedServerHello(client, source), ...mixed];
}

/** Her forgeries for one connection. */
export function forgeries(world: World<Tls>, connection: NodeId): readonly Message[] {
  const seen = genuineMessages(world);
  const own = shareOf(source, connection);
  const shares = seen.flatMap((message) => ('share' in message ? [message.share] : []));
  const macs = [
    ...seen.flatMap((message) => ('mac' in message ? [message.mac] : [])),
    ...shares.map((share) => ({ key: keyOf(own, share), side: 'client' as const })),
  ];
  return [
    ...[own, ...shares].map((share) => forgedClientHello(connection, share)),
    ...serverHellos(seen, connection),
    ...macs.map((mac): Finished => ({ type: 'Finished', source, dest: 'shop', connection, mac })),
  ];
}
