/** The soak of name resolution: nested zones, aliases between them, TTLs down to 0, and a server that tries to poison the cache. */
import { defineSoak, type Effect, type Protocol, type SoakView } from 'lockstep/model';
import { dnsResolution } from '../../impl/dns-resolution/dns-resolution.ts';
import type { Content, DnsRecord, Message } from '../../impl/dns-resolution/message.ts';
import { liar } from './attacker.ts';
import { authorityOf, honestTtl } from './honest-ttl.ts';
import { address, alias, none } from './workload.ts';

/** The names of the liar's zones are suffixes of other zones' names, but not at a dot. */
const zones = new Map([
  ['', 'root'],
  ['example', 'ns'],
  ['shop.example', 'shop'],
  ['ample', liar],
  ['op.example', liar],
]);
const servers = [...new Set(zones.values())];
const stubs = ['alice', 'bob', 'carol'];

/** An alias points to a later name of this list, so every name resolves. */
const chain = ['a.example', 'b.example', 'c.example', 'example', 'a.shop.example', 'top'] as const;
const names = [...chain, 'a.ample', 'a.op.example'];

const poison: readonly DnsRecord[] = chain
  .filter((name) => name.startsWith('a.'))
  .map((name) => ({ name, content: address('poison'), ttl: 9, serial: 0 }));

function poisoned(effect: Effect): Effect {
  const message = effect.kind === 'send' ? (effect.message as Message) : undefined;
  if (message?.type !== 'Answer') return effect;
  const answer: Message = { ...message, records: [...message.records, ...poison] };
  return { kind: 'send', message: answer };
}

/** The liar serves its own zones correctly, and appends records for other zones to every answer. */
function withPoison(protocol: Protocol): Protocol {
  const honest = protocol.program(liar);
  const lying: typeof honest = {
    ...honest,
    receive(state, message, now) {
      const step = honest.receive(state, message, now);
      return step && { ...step, effects: step.effects.map(poisoned) };
    },
  };
  return { ...protocol, program: (node) => (node === liar ? lying : protocol.program(node)) };
}

function contentFor(name: string, random: SoakView['random'], sequence: number): Content {
  const at = chain.findIndex((other) => other === name);
  const [next, ...later] = at < 0 ? [] : chain.slice(at + 1);
  if (next !== undefined && random.chance(0.7))
    return alias(random.chance(0.7) ? next : random.pick([next, ...later]));
  return random.chance(0.2) ? none : address(`${sequence}`);
}

const secondTicks = 10;
const patience = 2;
/** Each alias may need a question to each of three levels of zones. */
const questionsMax = 3 * chain.length;
/** A round trip for each question and for the stub, and one retransmission if the resolver was full. */
const lookupTicks = 2 * (questionsMax + 1) + secondTicks;
const slowTicks = 5;

export const soak = defineSoak({
  draw: (fc) =>
    fc.record({
      ttl: fc.constantFrom(0, 1, 4, 4),
      staleMax: fc.constantFrom(0, 6, 60),
      triesMax: fc.constantFrom(1, 3),
      capacity: fc.constantFrom(stubs.length, 100),
    }),
  cluster: (setting) =>
    withPoison(
      dnsResolution({
        ...setting,
        resolver: 'resolver',
        stubs,
        zones,
        negativeTtl: Math.min(setting.ttl, 2),
        patience,
        secret: 'soak',
        secondTicks,
      }),
    ),
  servers: ['resolver', ...servers],
  load({ client, random, sequence }) {
    if (stubs.includes(client)) return { type: 'resolve', name: random.pick(names) };
    const name = random.pick(names.filter((one) => authorityOf(one, zones) === client));
    return { type: 'publish', name, content: contentFor(name, random, sequence) };
  },
  thinkTicks: ({ client }) => (stubs.includes(client) ? [0, 4] : [5, 20]),
  finalReads: ({ client }) =>
    stubs.includes(client) ? names.map((name) => ({ type: 'resolve', name })) : [],
  survives: [{ kind: 'slow node', among: servers, delayTicks: slowTicks }],
  recoversFrom: [
    { kind: 'node down', among: ['resolver'] },
    { kind: 'node isolated', among: ['ns', 'shop'] },
    { kind: 'all down', among: servers },
    'network outage',
    { kind: 'packet loss', lossRate: 0.3 },
  ],
  timed: [honestTtl(zones, secondTicks)],
  bounds: {
    // The lookup in progress may fail after one more timeout. The next one succeeds.
    recoveryTicks: patience * secondTicks + 2 * lookupTicks,
    failoverTicks: lookupTicks + questionsMax * slowTicks,
    starvationTicks: lookupTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerOperation: 2 * (questionsMax + 1),
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    // The cache is anywhere between empty and one entry for each name and zone.
    stateGrowth: { factor: 1.5, slackBytes: 1000 },
    diskGrowth: 1.5,
  },
});
