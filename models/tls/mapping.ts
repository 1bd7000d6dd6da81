/** The mapping to TlsHandshake.tla, which remembers every handshake. record-mapping.ts covers what follows the handshake. */
import { defineSignature, type MappedOf, type MappingContext, stutter } from 'lockstep/model';
import type { Message } from '../../impl/tls/message.ts';
import { genuineIn, isGenuine } from './attacker.ts';
import { handshakesIn } from './handshakes.ts';

const spec = defineSignature({
  module: 'TlsHandshake',
  variables: ['client', 'server', 'finished', 'leaked'],
  actions: {
    Ask: ['ticket'],
    Connect: ['c', 'answer'],
    Respond: ['hello', 'resumes'],
    Finish: ['s'],
  },
});

export const mapping = spec.mapping({
  // secrecy.ts leaks the keys at the end of a run.
  abstraction: (world) => ({ ...handshakesIn(world), leaked: false }),
  actions: {
    call: happened,
    deliver: happened,
    timer: stutter,
    input: stutter,
    crash: stutter,
    restart: stutter,
  },
});

/** A step of a handshake is identified by the message that it sends. */
function happened({ effects, before, after }: MappingContext): MappedOf<typeof spec> {
  const [message] = effects.flatMap((effect) =>
    effect.kind === 'send' ? [effect.message as Message] : [],
  );
  if (message === undefined || !isGenuine(message)) return stutter;
  const { client, server, finished } = handshakesIn(after);
  switch (message.type) {
    case 'ClientHello':
      return ['Ask', client.at(-1)?.[0].ticket];
    case 'ServerHello':
      return ['Respond', server.at(-1)?.[0], server.at(-1)?.[1].certificate === 'none'];
    case 'Finished': {
      const hellos = genuineIn(after).filter(({ type }) => type === 'ClientHello');
      const c = hellos.findIndex(({ connection }) => connection === message.connection);
      return ['Connect', c + 1, client[c]?.[1]];
    }
    case 'Ticket': {
      const known = handshakesIn(before).finished;
      return ['Finish', [...finished].find((s) => !known.has(s))];
    }
    default:
      return stutter;
  }
}
