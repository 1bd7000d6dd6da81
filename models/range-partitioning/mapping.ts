/** The mapping to specs/range-partitioning/RangeMove.tla, for one key. */

import {
  type ActionOf,
  defineSignature,
  type MappedOf,
  type MappingContext,
  orStutter,
  stutter,
} from 'lockstep/model';
import type { Command } from '../../impl/range-partitioning/map-service.ts';
import { keyName, type Message, type ServerRecord } from '../../impl/range-partitioning/message.ts';
import { versionOf } from '../../impl/range-partitioning/shards.ts';
import { recordsOf } from '../lib/world.ts';
import {
  copiedIn,
  copyIn,
  epochAt,
  isServer,
  numberAt,
  sent,
  serverOf,
  serversOf,
  service,
  versionsOf,
  x,
} from './projection.ts';

const spec = defineSignature({
  module: 'RangeMove',
  variables: ['map', 'known', 'fenced', 'data', 'copies', 'copied', 'ready', 'asked'],
  actions: {
    StartMove: ['s'],
    Commit: [],
    GiveUp: [],
    Split: [],
    Merge: [],
    Hear: ['s', 'n'],
    SendCopy: ['s'],
    TakeCopy: ['s', 'copy'],
    SendCopied: ['s', 'n'],
    Fence: ['s'],
    SendReady: ['s'],
    Write: ['epoch'],
    Restart: ['s'],
    Ask: ['epoch'],
  },
});
type Action = ActionOf<typeof spec>;
type Mapped = MappedOf<typeof spec>;

export const mapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const versions = versionsOf(world);
    const servers = serversOf(world).map((name) => [name, serverOf(world, name)] as const);
    const fenced = serversOf(world).flatMap((name) =>
      recordsOf<ServerRecord>(world, name).flatMap((record) =>
        record.type === 'fenced' ? epochAt(versions, record.epoch) : [],
      ),
    );
    const asked = sent(world, 'Request').filter(({ operation }) => operation.key === x);
    return {
      map: versions.map(({ range: { owner, to } }) => ({ owner, to: to ?? 'Nobody' })),
      known: new Map(servers.map(([name, { map }]) => [name, numberAt(versions, map)])),
      fenced: new Set(fenced),
      data: new Map(servers.map(([name, server]) => [name, versionOf(server, keyName(x))])),
      copies: new Set(sent(world, 'Copy').flatMap((message) => copyIn(versions, message))),
      copied: new Set(sent(world, 'Copied').flatMap((message) => copiedIn(versions, message))),
      ready: new Set(sent(world, 'Ready').flatMap(({ epoch }) => epochAt(versions, epoch))),
      asked: new Set([1, ...asked.flatMap(({ epoch }) => epochAt(versions, epoch))]),
    };
  },

  actions: {
    deliver: actionsOf,
    timer: actionsOf,
    call: actionsOf,
    input: actionsOf,
    crash: ({ node }) => (isServer(node) ? ['Restart', node] : stutter),
    restart: stutter,
  },
});

/** A step is named by the records that it writes and the messages that it sends. */
function actionsOf(context: MappingContext): Mapped {
  const { after, node, effects } = context;
  const versions = versionsOf(after);
  return effects.flatMap((effect): readonly Action[] => {
    if (effect.kind === 'persist') {
      // The decision may be about another range.
      if (node === service) return [orStutter(decided(context))];
      return after.protocol.clients.includes(node)
        ? []
        : written(context, effect.record as ServerRecord);
    }
    if (effect.kind !== 'send') return [];
    const message = effect.message as Message;
    if (message.type === 'Copy')
      return copyIn(versions, message).map((): Action => ['SendCopy', node]);
    if (message.type === 'Copied')
      return copiedIn(versions, message).map(({ data }): Action => ['SendCopied', node, data]);
    if (message.type === 'Ready')
      return epochAt(versions, message.epoch).map((): Action => ['SendReady', node]);
    if (message.type !== 'Request' || message.operation.key !== x) return [];
    return epochAt(versions, message.epoch).map((epoch): Action => ['Ask', epoch]);
  });
}

function decided({ event }: MappingContext): Action {
  if (event.type === 'timer') return ['GiveUp'];
  if (event.type !== 'input') return ['Commit'];
  const command = event.input as Command;
  if (command.type === 'move') return ['StartMove', command.to];
  return command.type === 'split' ? ['Split'] : ['Merge'];
}

function written({ event, after, node }: MappingContext, record: ServerRecord): readonly Action[] {
  const versions = versionsOf(after);
  // The new map may differ only in other ranges.
  if (record.type === 'map') return [orStutter(['Hear', node, numberAt(versions, record.map)])];
  if (record.type === 'fenced') return epochAt(versions, record.epoch).map(() => ['Fence', node]);
  if (event.type !== 'deliver' || !record.entries.some(([name]) => name === keyName(x))) return [];
  const message = event.message as Message;
  if (message.type === 'Copy')
    return copyIn(versions, message).map((copy) => ['TakeCopy', node, copy]);
  return message.type === 'Request'
    ? epochAt(versions, message.epoch).map((epoch) => ['Write', epoch])
    : [];
}
