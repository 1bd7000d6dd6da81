/** The model of the textbook version. It is mapped by name, without the attacker's messages. */
import {
  brokenSpec,
  call,
  defineModel,
  type Event,
  type FinishedRun,
  freeClients,
  input,
  type Mutant,
  mapByName,
  patch,
  type World,
} from 'lockstep/model';
import { isSame, type Key, type Server, textbookTls } from '../../impl/tls/textbook.ts';
import { recoveredState } from '../lib/recovered-state.ts';
import { forgeries, genuineMessages, type Tls } from './textbook-attacker.ts';
import { lesson, lessonScenarios } from './textbook-lesson.ts';

const clients = ['alice', 'bob'];

/**
 * A client also tries a second call, which must not begin another handshake with the same share.
 * The attacker waits for the first ClientHello, or most connections would be hers.
 */
function workload(world: World<Tls>): readonly Event[] {
  const calls = freeClients(world, 2).map((client) => call(client, { type: 'connect' }));
  if (world.history.length === 0) return calls;
  const forged = clients.flatMap((client) => forgeries(world, client));
  return [...calls, ...forged.map((message) => input('mallory', message))];
}

const mapping = mapByName({
  variables: { messages: (world: World<Tls>) => new Set(genuineMessages(world)) },
});

const condition = {
  name: 'a client connects only with a key that the server has, and the attacker has not',
  judge({ world }: FinishedRun): true | string {
    const serverKeys = [...recoveredState<Server>(world, 'shop').serverKey.values()];
    for (const { process, outcome } of world.history) {
      if (outcome?.type !== 'ok') continue;
      const key = outcome.output as Key;
      if (key.some(({ owner }) => owner === 'mallory')) return `mallory has the key of ${process}`;
      if (!serverKeys.some((other) => other !== null && isSame(other, key)))
        return `the shop does not have the key of ${process}`;
    }
    return true;
  },
};

const file = 'impl/tls/textbook.ts';

const mutants: readonly Mutant[] = [
  {
    name: 'the name in the certificate is not checked',
    source: 'Georgiev et al. 2012, The Most Dangerous Code in the World',
    harm: 'Anybody with a valid certificate can pose as the shop, and read all data.',
    code: [patch(file, 'connect', 'if (hello.certificate !== shop) return undefined;', '')],
  },
  {
    name: 'the signature is not verified',
    source: "the naive design, an unauthenticated key exchange, as after Apple's CVE-2014-1266",
    harm: "The attacker presents the shop's certificate with her own share.",
    code: [patch(file, 'connect', 'hello.signature.signer !== hello.certificate', 'false')],
    demonstration: 'Mallory answers with a copy of the certificate of the shop',
  },
  {
    name: 'the signature does not cover the shares',
    source: 'RFC 8446, section 4.4.3: CertificateVerify signs the transcript',
    harm: "The attacker copies one of the shop's signatures, and adds her own share.",
    code: [patch(file, 'transcriptOf', '[clientShare, serverShare]', '[]')],
    spec: brokenSpec('MCTextbookTlsBrokenTranscript.cfg', 'SecrecyInv'),
  },
  {
    name: 'the server accepts its own Finished',
    source: 'RFC 8446, section 4.4.4: each side has its own Finished key',
    harm: 'The server confirms a connection whose client has no key.',
    code: [patch(file, 'confirm', ` || mac.side !== 'client'`, '')],
    spec: brokenSpec('MCTextbookTlsBrokenReflection.cfg', 'KeyConfirmedInv'),
  },
];

export const model = defineModel({
  name: 'tls/textbook',
  mapping,
  replay: {
    config: 'MCTextbookTls.cfg',
    protocol: textbookTls(clients),
    options: { link: () => ({ order: 'any', lossy: false, duplicating: true }) },
    workload,
    faults: ['duplication', 'reordering'],
    isRare: () => true,
    histories: 300,
    eventsMax: 25,
  },
  condition,
  scenarios: lessonScenarios,
  mutants,
  lesson,
});
