/** The mapping to specs/consistent-hashing/ConsistentHashing.tla, for one key. */
import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { Message, ServerRecord } from '../../impl/consistent-hashing/message.ts';
import type { Command } from '../../impl/consistent-hashing/ring-service.ts';
import type { Server } from '../../impl/consistent-hashing/store.ts';
import { pieceOf } from '../../impl/lib/collections/large-map.ts';
import {
  isHandedOver,
  isServer,
  serverOf,
  serversOf,
  service,
  toldAtFirst,
  toldBy,
  versionAt,
  versionIn,
  viewsOf,
  x,
} from './projection.ts';

const spec = defineSignature({
  module: 'ConsistentHashing',
  variables: ['views', 'known', 'data', 'told', 'copied'],
  actions: {
    Join: ['n'],
    Leave: ['n'],
    Commit: [],
    Hear: ['n', 'i'],
    Store: ['n', 'version'],
    Tell: ['n'],
    TakeCopy: ['n', 'copy'],
    Crash: ['n'],
  },
});
type Action = ActionOf<typeof spec>;
type Mapped = MappedOf<typeof spec>;

/** The old owners whose streams have passed the key. */
function copiedBy(
  world: World,
  { self: to, view: { version }, copied }: Server,
): ReadonlySet<string> {
  const sources = [...copied].filter(([, next]) => next > pieceOf(x)).map(([from]) => from);
  return new Set(sources.filter((from) => isHandedOver(world, { version, from, to })));
}

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const servers = serversOf(world).map((name) => serverOf(world, name));
    const told = (world.network.everSent as readonly Message[]).flatMap((one) =>
      toldBy(world, one),
    );
    return {
      views: viewsOf(world).map((view) => ({ old: new Set(view.old), new: new Set(view.new) })),
      known: new Map(servers.map(({ self, view }) => [self, view.version])),
      data: new Map(servers.map(({ self }) => [self, versionAt(world, self)])),
      told: new Set([...toldAtFirst(world.protocol), ...told]),
      copied: new Map(servers.map((server) => [server.self, copiedBy(world, server)])),
    };
  },

  actions: {
    deliver: actionsOf,
    timer: actionsOf,
    call: stutter,
    input: actionsOf,
    crash: ({ node }) => (isServer(node) ? ['Crash', node] : stutter),
    restart: actionsOf,
  },
});

/** A step is named by the records that it writes and the messages that it sends. */
function actionsOf(context: MappingContext): Mapped {
  const { after, node, effects } = context;
  if (after.protocol.clients.includes(node)) return stutter;
  return effects.flatMap((effect): readonly Action[] => {
    if (effect.kind === 'send')
      return toldBy(after, effect.message as Message).map(() => ['Tell', node]);
    if (effect.kind !== 'persist') return [];
    return node === service ? [decided(context)] : written(context, effect.record as ServerRecord);
  });
}

function decided({ event }: MappingContext): Action {
  if (event.type !== 'input') return ['Commit'];
  const { type, node } = event.input as Command;
  return type === 'join' ? ['Join', node] : ['Leave', node];
}

function written(
  { event, before, after, node }: MappingContext,
  record: ServerRecord,
): readonly Action[] {
  if (record.type === 'view') return [['Hear', node, record.view.version]];
  if (record.type === 'stored') {
    const version = versionIn(record.entries);
    return version > versionAt(before, node) ? [['Store', node, version]] : [];
  }
  if (event.type !== 'deliver') return [];
  return toldBy(after, event.message as Message).map((copy) => ['TakeCopy', node, copy]);
}
