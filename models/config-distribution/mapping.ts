/**
 * The mapping to specs/config-distribution/ConfigDistribution.tla. A value is mapped to its first
 * letter. A file counts as intact if the control plane sent it, so the mapping does not rely on the
 * checksum. A message to all stores or proxies counts as sent once one copy is, or its version is
 * durable: a crash in between looks like message loss.
 */

import {
  defineSignature,
  type MappedOf,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type { Config } from '../../impl/config-distribution/config.ts';
import type { Message, StoredObject } from '../../impl/config-distribution/message.ts';
import type { ProxyState } from '../../impl/config-distribution/proxy.ts';
import type { Store } from '../../impl/config-distribution/store.ts';
import { cachedPerProtocol } from '../lib/cached.ts';
import { mapOf, sumOf } from '../lib/collections.ts';
import { recordsOf, stateOf } from '../lib/world.ts';
import { bytesOf, clusterOf, control } from './scopes.ts';

const spec = defineSignature({
  module: 'ConfigDistribution',
  variables: [
    'published',
    'uploads',
    'deltas',
    'stored',
    'responses',
    'seen',
    'applied',
    'lkg',
    'up',
    'crashes',
    'corruptions',
  ],
  actions: {
    Publish: ['c'],
    WriteSnapshot: [],
    Put: ['s', 'snapshot'],
    Serve: ['s', 'p'],
    ReceiveSnapshot: ['p', 'm'],
    ReceiveDelta: ['p', 'v'],
    Crash: ['n'],
    Restart: ['n'],
    Corrupt: ['s'],
  },
});

function configOf(entries: Config['entries'], world: World): ReadonlyMap<string, string> {
  const { keys } = clusterOf(world);
  return new Map(keys.map((key, at) => [`k${at + 1}`, entries.get(key)?.slice(0, 1) ?? 'None']));
}

const nothing: Config = { version: 0, entries: new Map() };

const versionOf = cachedPerProtocol(({ version, entries }: Config, world) => ({
  version,
  config: configOf(entries, world),
}));

const publishedOf = cachedPerProtocol((records: readonly Config[], world) =>
  records.map((record) => versionOf(record, world).config),
);

const uploadOf = cachedPerProtocol(({ file }: StoredObject, world) => {
  const [version, entries] = JSON.parse(file.slice(file.indexOf('[')));
  return { version, config: configOf(new Map(entries), world), size: bytesOf(file), intact: true };
});

const uploadsOf = cachedPerProtocol((sent: readonly Message[], world) => {
  const puts = sent.filter((message) => message.type === 'Put');
  return new Map(puts.map((put) => [put.file, uploadOf(put, world)]));
});

const sentIn = ({ network }: World) => network.everSent as readonly Message[];

export const isIntact = (file: string, world: World): boolean =>
  uploadsOf(sentIn(world), world).has(file);

function snapshotOf({ version, file }: StoredObject, world: World) {
  const intact = uploadsOf(sentIn(world), world).get(file);
  return intact ?? { version, config: configOf(nothing.entries, world), size: 0, intact: false };
}

/** The store's records have the version of a corrupt file. */
const responseOf = cachedPerProtocol(
  ({ source, dest, file }: Message & { type: 'Snapshot' }, world) => {
    const record = recordsOf<StoredObject>(world, source).find((one) => one.file === file);
    return { dest, snapshot: snapshotOf(record ?? { version: 0, file }, world) };
  },
);

const messagesOf = cachedPerProtocol((sent: readonly Message[], world) => ({
  uploads: new Set(uploadsOf(sent, world).values()),
  responses: new Set(
    sent.flatMap((one) => (one.type === 'Snapshot' ? responseOf(one, world) : [])),
  ),
}));

export function corruptionsIn(world: World): number {
  const records = clusterOf(world).stores.flatMap((store) => recordsOf<StoredObject>(world, store));
  return records.filter(({ file }) => !isIntact(file, world)).length;
}

function storedOf(world: World, store: string): unknown {
  const running = stateOf<Store>(world, store);
  const stored = running ? running.stored : recordsOf<StoredObject>(world, store).at(-1);
  return stored === undefined ? 'None' : snapshotOf(stored, world);
}

export const mapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const { stores, proxies, mode } = clusterOf(world);
    const records = recordsOf<Config>(world, control);
    const byProxy = (pick: (proxy: string) => Config | undefined) =>
      mapOf(proxies, (proxy) => versionOf(pick(proxy) ?? nothing, world));
    const nodes = [...world.nodes];
    const pushed = mode === 'deltas' ? records : sentIn(world).filter((m) => m.type === 'Delta');
    return {
      published: publishedOf(records, world),
      deltas: new Set(pushed.map(({ version }) => version)),
      ...messagesOf(sentIn(world), world),
      stored: mapOf(stores, (store) => storedOf(world, store)),
      seen: byProxy((proxy) => stateOf<ProxyState>(world, proxy)?.seen),
      applied: byProxy((proxy) => stateOf<ProxyState>(world, proxy)?.applied),
      lkg: byProxy((proxy) => recordsOf<Config>(world, proxy).at(-1)),
      up: new Set(nodes.flatMap(([node, { up }]) => (up ? node : []))),
      crashes: sumOf(nodes, ([, { crashes }]) => crashes),
      corruptions: corruptionsIn(world),
    };
  },
  actions: {
    call(context) {
      const record = recordsOf<Config>(context.after, control).at(-1);
      if (record === undefined || !did(context, 'persist')) return stutter;
      return ['Publish', versionOf(record, context.after).config];
    },
    timer: (context) =>
      context.node === control && did(context, 'send') ? ['WriteSnapshot'] : stutter,
    deliver: (context) => delivered(context, context.event.message as Message),
    input: (context) => (did(context, 'persist') ? ['Corrupt', context.node] : stutter),
    crash: ({ node }) => ['Crash', node],
    restart: ({ node }) => ['Restart', node],
  },
});

function did({ effects }: MappingContext, kind: 'persist' | 'send'): boolean {
  return effects.some((effect) => effect.kind === kind);
}

function delivered(context: MappingContext, message: Message): MappedOf<typeof spec> {
  const { node, after } = context;
  // The node crashed before its first effect.
  if (context.effects.length === 0 && stateOf(after, node) === undefined) return stutter;
  const deltasAfter = ({ version }: Pick<Config, 'version'>) => {
    const last = stateOf<ProxyState>(after, node)?.seen ?? recordsOf<Config>(after, node).at(-1);
    const versions = [...(stateOf<ProxyState>(context.before, node)?.buffered.keys() ?? [])];
    const applied = versions.filter((one) => version < one && one <= (last?.version ?? 0));
    return applied.map((one) => ['ReceiveDelta', node, one] as const);
  };
  switch (message.type) {
    case 'Put':
      return ['Put', node, uploadOf(message, after)];
    case 'Get':
      return ['Serve', node, message.source];
    case 'Snapshot': {
      const response = responseOf(message, after);
      return [['ReceiveSnapshot', node, response], ...deltasAfter(response.snapshot)];
    }
    case 'Delta':
      // A delta that arrives early is only buffered.
      return [orStutter(['ReceiveDelta', node, message.version]), ...deltasAfter(message)];
  }
}
