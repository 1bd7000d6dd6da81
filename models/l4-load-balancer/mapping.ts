/**
 * The mapping to specs/l4-load-balancer/L4LoadBalancer.tla. Packets that differ only in their
 * payload are one packet there.
 */
import { type ActionOf, defineSignature, type MappingContext, type World } from 'lockstep/model';
import { cookieOf } from '../../impl/l4-load-balancer/backend.ts';
import type { Balancer, Entry } from '../../impl/l4-load-balancer/balancer.ts';
import { type Controller, statusOf } from '../../impl/l4-load-balancer/controller.ts';
import { maglevTable } from '../../impl/l4-load-balancer/maglev.ts';
import {
  firstPool,
  type Message,
  type Packet,
  type Pool,
} from '../../impl/l4-load-balancer/message.ts';
import type { Settings } from '../../impl/l4-load-balancer/options.ts';
import type { Router } from '../../impl/l4-load-balancer/router.ts';
import { timerParts } from '../../impl/lib/timer-name.ts';
import { cached } from '../lib/cached.ts';
import { messagesIn } from '../lib/step-io.ts';
import { flowRecord, numberOf, settingsIn } from './scopes.ts';

const spec = defineSignature({
  module: 'L4LoadBalancer',
  variables: [
    'pools',
    'seen',
    'tracked',
    'halfOpen',
    'routes',
    'inbound',
    'routed',
    'tunnelled',
    'answers',
    'crashes',
  ],
  actions: {
    Connect: ['f'],
    Send: ['f', 'kind', 'b'],
    Route: ['p'],
    Announce: ['l'],
    Withdraw: ['l'],
    Forward: ['m'],
    LearnPool: ['l', 'g'],
    Expire: ['l', 'f'],
    Crash: ['l'],
    Answer: ['m'],
    DaisyChain: ['m'],
    ChangePool: ['b', 'status'],
  },
});

type Actions = readonly ActionOf<typeof spec>[];

/** Equal objects are converted once, because most of a world stays the same in a step. */
function perSettings<Key extends object, T>(convert: (key: Key, settings: Settings) => T) {
  const cacheOf = cached((_: Settings) => cached(convert));
  return (key: Key, settings: Settings): T => cacheOf(settings)(key, settings);
}

const packetOf = perSettings((packet: Packet, { slots, backends }) => {
  const { address, port } = packet.kind === 'TooBig' ? packet.quoted : packet.from;
  const flow = `${port} ${address}`;
  const issuer = backends.find((backend) => cookieOf(backend, flow) === packet.cookie);
  return { kind: packet.kind, flow: flowRecord(flow, slots), cookie: numberOf(issuer ?? null) };
});

const messageOf = perSettings((message: Message, settings): unknown => {
  const { type, source, dest } = message;
  if ('port' in message) {
    const flow = flowRecord(`${message.port} ${dest}`, settings.slots);
    return { type, source: numberOf(source), dest, flow };
  }
  if (!('packet' in message)) return undefined;
  const packet = packetOf(message.packet, settings);
  if (message.type === 'Inbound') return packet;
  if (message.type === 'Routed') return { dest: numberOf(dest), packet };
  const balancer = settings.balancers.includes(source) ? numberOf(source) : 0;
  const { previous, generation } = message;
  return { balancer, dest: numberOf(dest), packet, previous: numberOf(previous), generation };
});

const poolOf = perSettings(({ active, members }: Pool, { slots, backends }) => ({
  active: new Set(active.map(numberOf)),
  table: maglevTable(active, slots).map(numberOf),
  joined: backends
    .toSorted()
    .map((name) => members.find(({ backend }) => backend === name)?.joined ?? 0),
}));

const sentOf = perSettings((everSent: readonly Message[], settings) => {
  const all = (...types: readonly string[]) =>
    new Set(everSent.filter(({ type }) => types.includes(type)).map((m) => messageOf(m, settings)));
  const published = [poolOf(firstPool(settings.active), settings)];
  for (const one of everSent)
    if (one.type === 'Pool') published[one.pool.generation - 1] = poolOf(one.pool, settings);
  const sets = {
    inbound: all('Inbound'),
    routed: all('Routed'),
    tunnelled: all('Encapsulated'),
    answers: all('SynAck', 'Reply', 'Reset'),
  };
  return { published, sets };
});

const entryOf = perSettings(({ flow, backend, previous, generation }: Entry, { slots }) => ({
  flow: flowRecord(flow, slots),
  backend: numberOf(backend),
  previous: numberOf(previous),
  generation,
}));

function durablePool(world: World): Pool {
  const record = world.nodes.get('controller')?.records.at(-1) as Controller | undefined;
  return record?.pool ?? firstPool(settingsIn(world).active);
}

/** A router that is down has the routes with which it will start. */
function routesOf(world: World): readonly string[] {
  const router = world.nodes.get('router')?.state as Router | undefined;
  return router?.routes ?? settingsIn(world).balancers;
}

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const settings = settingsIn(world);
    const { published, sets } = sentOf(world.network.everSent as readonly Message[], settings);
    const pool = durablePool(world);
    const nodes = settings.balancers.toSorted().map((name) => world.nodes.get(name));
    const states = nodes.map((node) => node?.state as Balancer | undefined);
    const entries = (some: Iterable<Entry> = []) => [...some].map((one) => entryOf(one, settings));
    const isPublished = published.length >= pool.generation;
    return {
      pools: isPublished ? published : [...published, poolOf(pool, settings)],
      seen: nodes.map(
        (node, at) => (states[at]?.pool ?? (node?.records.at(-1) as Pool))?.generation ?? 1,
      ),
      tracked: states.map((state) => new Set(entries(state?.tracked.values()))),
      halfOpen: states.map((state) => entries(state?.halfOpen)),
      routes: new Set(routesOf(world).map(numberOf)),
      ...sets,
      crashes: nodes.reduce((sum, node) => sum + (node?.crashes ?? 0), 0),
    };
  },
  actions: {
    call: done,
    deliver: done,
    timer: done,
    input: done,
    restart: () => [],
    crash({ node, before }) {
      const { balancers } = settingsIn(before);
      if (balancers.includes(node)) return ['Crash', numberOf(node)];
      const announced = node === 'router' ? balancers : [];
      return announced.map((balancer) => ['Announce', numberOf(balancer)] as const);
    },
  },
});

/** The actions whose effects were carried out. */
function done({ event, node, effects, before, after }: MappingContext): Actions {
  const settings = settingsIn(before);
  if (node === 'controller') {
    const old = durablePool(before);
    const pool = durablePool(after);
    return settings.backends
      .filter((backend) => statusOf(old, backend) !== statusOf(pool, backend))
      .map((backend) => ['ChangePool', numberOf(backend), statusOf(pool, backend)]);
  }
  const [sent] = messagesIn<Message>(effects);
  if (sent?.type === 'Inbound') {
    const { kind, flow, cookie } = packetOf(sent.packet, settings);
    return [kind === 'Syn' ? ['Connect', flow] : ['Send', flow, kind, cookie]];
  }
  if (event.type === 'deliver') {
    const message = event.message as Message;
    if (message.type === 'Announce') return [['Announce', numberOf(message.source)]];
    if (message.type === 'Pool' && effects.length > 0)
      return [['LearnPool', numberOf(node), message.pool.generation]];
    if (sent === undefined || !('packet' in message)) return [];
    const last = sent.type === 'Encapsulated' ? 'DaisyChain' : 'Answer';
    const action = ({ Inbound: 'Route', Routed: 'Forward', Encapsulated: last } as const)[
      message.type
    ];
    return [[action, messageOf(message, settings)]];
  }
  // With manual timers, an input names the timer.
  const { timer = '' } = (event.type === 'input' ? event.input : event) as { timer?: string };
  const [what, subject] = timerParts(timer);
  if (what === 'hold') return [['Withdraw', numberOf(subject)]];
  return what === 'idle' ? [['Expire', numberOf(node), flowRecord(subject, settings.slots)]] : [];
}
