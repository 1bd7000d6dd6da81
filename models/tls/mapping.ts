/**
 * The mapping to TlsHandshake.tla, which remembers every handshake. record-mapping.ts covers what
 * follows the handshake.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import { type Host, isConnecting } from '../../impl/tls/host.ts';
import type { Message } from '../../impl/tls/message.ts';
import { foldSent } from '../lib/fold-sent.ts';
import { messagesIn } from '../lib/step-io.ts';
import { isGenuine } from './attacker.ts';
import { handshakesIn } from './handshakes.ts';

const spec = defineSignature({
  module: 'TlsHandshake',
  variables: ['client', 'aborted', 'server', 'finished', 'leaked'],
  actions: {
    Ask: ['ticket'],
    Connect: ['c', 'answer'],
    Abort: ['c'],
    Respond: ['hello', 'resumes'],
    Finish: ['s'],
  },
});
type Action = ActionOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  // secrecy.ts leaks the keys at the end of a run.
  abstraction: (world) => ({ ...handshakesIn(world), aborted: abortedIn(world), leaked: false }),
  actions: {
    call: happened,
    deliver: happened,
    timer: happened,
    input: happened,
    crash: aborts,
    restart: stutter,
  },
});

const hellosIn = foldSent<readonly Message[], Message>([], (all, message) =>
  message.type === 'ClientHello' && isGenuine(message) ? [...all, message] : all,
);

/** The handshakes that their client has neither completed nor kept. */
function abortedIn(world: World): ReadonlySet<number> {
  const { client } = handshakesIn(world);
  return new Set(
    hellosIn(world).flatMap(({ source, connection }, index) => {
      const host = world.nodes.get(source)?.state as Host | undefined;
      const known = host?.connections.get(connection);
      const isPending = known !== undefined && isConnecting(known);
      return isPending || client[index]?.length === 2 ? [] : [index + 1];
    }),
  );
}

function aborts({ before, after }: MappingContext): readonly Action[] {
  const earlier = abortedIn(before);
  return [...abortedIn(after)].filter((c) => !earlier.has(c)).map((c) => ['Abort', c]);
}

/** If a crash interrupts the step, its rule adds the aborts. */
function happened(context: MappingContext): readonly Action[] {
  const action = sentAction(context);
  const isUp = context.after.nodes.get(context.node)?.up;
  return [...(action === undefined ? [] : [action]), ...(isUp ? aborts(context) : [])];
}

/** A step of a handshake is identified by the message that it sends. */
function sentAction({ effects, before, after }: MappingContext): Action | undefined {
  const [message] = messagesIn<Message>(effects);
  if (message === undefined || !isGenuine(message)) return undefined;
  const { client, server, finished } = handshakesIn(after);
  switch (message.type) {
    case 'ClientHello':
      return ['Ask', client.at(-1)?.[0].ticket];
    case 'ServerHello':
      return ['Respond', server.at(-1)?.[0], server.at(-1)?.[1].certificate === 'none'];
    case 'Finished': {
      const c = hellosIn(after).findIndex(({ connection }) => connection === message.connection);
      return ['Connect', c + 1, client[c]?.[1]];
    }
    case 'Ticket': {
      const known = handshakesIn(before).finished;
      return ['Finish', [...finished].find((s) => !known.has(s))];
    }
    default:
      return undefined;
  }
}
