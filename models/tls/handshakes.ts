/**
 * The handshakes of a world as the specification has them: derived from the messages, since nodes
 * forget.
 */
import type { World } from 'lockstep/model';
import type { ClientHello, Handshake, Message, ServerHello } from '../../impl/tls/message.ts';
import { cachedBySent } from '../lib/cached.ts';
import { genuineIn, sentIn } from './attacker.ts';
import { partsOfRecord, publicKey, secretIn, symbolic } from './symbolic.ts';

interface Said {
  readonly share: number;
  readonly groups: ReadonlySet<string>;
  readonly ticket: number;
}

interface Answered {
  readonly share: number;
  readonly group: string;
  readonly certificate: string;
}

interface Handshakes {
  readonly client: readonly (readonly [Said, Answered?])[];
  readonly server: readonly (readonly [Said, Answered])[];
  readonly finished: ReadonlySet<number>;
}

export const handshakesIn = cachedBySent(handshakesOf);

function handshakesOf(world: World): Handshakes {
  const genuine = genuineIn(world);
  const hellos = genuine.flatMap(({ records: [first] }) =>
    first?.type === 'ClientHello' ? [first] : [],
  );
  const answers = genuine.flatMap(({ records: [first] }) =>
    first?.type === 'ServerHello' ? [first] : [],
  );
  const said = (hello: ClientHello): Said => ({
    share: 1 + hellos.findIndex((one) => one.shares.some((share) => isIn(hello, share.share))),
    groups: new Set(hello.shares.map(({ group }) => group)),
    ticket: 1 + answers.findIndex((answer) => hello.identities.includes(ticketOf(answer))),
  });
  const answered = (answer: ServerHello): Answered => {
    const { isResumed } = answer;
    const { share, group } = answer.share;
    const index = 1 + answers.findIndex((one) => one.share.share === share);
    return { share: index, group, certificate: isResumed ? 'none' : certificateOf(world, answer) };
  };
  const transcriptOf = (message: Message | undefined) => {
    const [hello, answer] = agreedIn(world, message) ?? [];
    return hello && answer && ([said(hello), answered(answer)] as const);
  };
  const ofType = (type: Message['type']) => genuine.filter((message) => message.type === type);
  const tickets = ofType('Ticket').map(sealedIn);
  return {
    client: ofType('ClientHello').map(({ connection, records: [hello] }) => {
      const end = ofType('Finished').find((message) => message.connection === connection);
      return transcriptOf(end) ?? [said(hello as ClientHello)];
    }),
    server: ofType('ServerHello').flatMap((message) => {
      const transcript = transcriptOf(message);
      return transcript === undefined ? [] : [transcript];
    }),
    finished: new Set(
      answers.flatMap((answer, index) =>
        tickets.some((sealed) => sealed.includes(ticketOf(answer))) ? [index + 1] : [],
      ),
    ),
  };
}

function isIn({ shares }: ClientHello, share: string): boolean {
  return shares.some((one) => one.share === share);
}

/** `<shop 2 ticket>`, if the server's secret was `<shop 2 Strong>`. */
function ticketOf({ share: { group, share } }: ServerHello): string {
  return secretIn(group, share).replace(`${group}>`, 'ticket>');
}

function sealedIn({ records }: Message): string {
  return records.map((record) => (record.type === 'sealed' ? record.sealed : '')).join();
}

/**
 * The two hellos that the keys of this message were made of. The attacker may have sent others on
 * the same connection.
 */
export function agreedIn(
  world: World,
  message: Message | undefined,
): readonly [ClientHello, ServerHello] | undefined {
  if (message === undefined) return undefined;
  const sealed = sealedIn(message);
  const records = sentIn(world)
    .filter(({ connection }) => connection === message.connection)
    .flatMap((one) => one.records);
  const answers = records.filter((record) => record.type === 'ServerHello');
  for (const hello of records) {
    if (hello.type !== 'ClientHello') continue;
    const answer = answers.find((one) => sealed.includes(symbolic.hash([hello, one])));
    if (answer !== undefined) return [hello, answer];
  }
  return undefined;
}

/** The encrypted flights that came with a ServerHello. The attacker may have made a second one. */
function flightsOf(world: World, answer: ServerHello) {
  return sentIn(world).flatMap(({ records: [first, second] }) =>
    first?.type === 'ServerHello' &&
    first.share.share === answer.share.share &&
    second?.type === 'sealed'
      ? [partsOfRecord(second.sealed)]
      : [],
  );
}

/**
 * The kind of the certificate that was presented, whether or not its sender has the private key.
 */
function certificateOf(world: World, answer: ServerHello): string {
  const contents = flightsOf(world, answer).flatMap((flight) => flight.contents);
  const { chain } = contents.find((content) => content.type === 'Certificate') ?? {};
  const certified = chain && symbolic.inspect(chain, 'shop');
  if (!certified?.isForName) return 'other';
  return certified.key === publicKey('<old key of shop>') ? 'expired' : 'valid';
}

const sessions = new WeakMap<Message, string>();

/** The transcript hash of the session that a client has completed with this Finished. */
export function sessionOf(world: World, finished: Message): string {
  const known = sessions.get(finished);
  if (known !== undefined) return known;
  const hellos = agreedIn(world, finished);
  if (hellos === undefined) return '';
  const flight = flightsOf(world, hellos[1]).find(({ traffic }) =>
    traffic.includes(symbolic.hash(hellos)),
  );
  const session = symbolic.hash([...hellos, ...((flight?.contents ?? []) as readonly Handshake[])]);
  sessions.set(finished, session);
  return session;
}
