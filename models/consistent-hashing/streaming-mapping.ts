/**
 * The mapping to specs/consistent-hashing/Streaming.tla: the cursors of all streams, and the
 * reports of readiness.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { Message, MessageOf, ServerRecord } from '../../impl/consistent-hashing/message.ts';
import type { Server } from '../../impl/consistent-hashing/store.ts';
import type { View } from '../../impl/consistent-hashing/view.ts';
import { mapOf } from '../lib/collections.ts';
import { serverOf, serversOf } from './projection.ts';

const spec = defineSignature({
  module: 'Streaming',
  variables: ['known', 'sources', 'cursor', 'batches', 'ready'],
  actions: {
    Hear: ['n', 'view', 'old'],
    SendCopy: ['m', 'n', 'from', 'to'],
    TakeCopy: ['batch'],
    Ready: ['n'],
  },
});
type Action = ActionOf<typeof spec>;

/**
 * A node may get keys if it joins, or if another leaves. It then streams from all other old nodes.
 */
export function sourcesOf(node: string, view: View): ReadonlySet<string> {
  const isChange = !view.old.includes(node) || !view.old.every((old) => view.new.includes(old));
  return new Set(view.new.includes(node) && isChange ? view.old.filter((old) => old !== node) : []);
}

export const streamingMapping = spec.mapping({
  strict: true,
  abstraction: (world) => {
    const names = serversOf(world);
    const servers = mapOf(names, (name) => serverOf(world, name));
    const each = <T>(value: (server: Server) => T): ReadonlyMap<string, T> =>
      new Map([...servers].map(([name, server]) => [name, value(server)]));
    const messages = world.network.everSent as readonly Message[];
    const isCurrent = (node: string, view: number): boolean =>
      servers.get(node)?.view.version === view;
    return {
      known: each(({ view }) => view.version),
      sources: each(({ self, view }) => sourcesOf(self, view)),
      cursor: each(({ copied }) => mapOf(names, (name) => copied.get(name) ?? 0)),
      batches: new Set(
        messages.flatMap((m) =>
          m.type === 'Copy' && isCurrent(m.dest, m.view) ? [batchOf(m)] : [],
        ),
      ),
      ready: new Set(
        messages.flatMap((m) =>
          m.type === 'Ready' && isCurrent(m.source, m.view) ? [m.source] : [],
        ),
      ),
    };
  },
  actions: { deliver: actionsOf, timer: actionsOf, crash: stutter, restart: actionsOf },
});

function batchOf({ source, dest, piece: from, next: to }: MessageOf<'Copy'>): object {
  return { source, dest, from, to };
}

function actionsOf({ node, event, after, effects }: MappingContext): readonly Action[] {
  if (!serversOf(after).includes(node)) return [];
  return effects.flatMap((effect): readonly Action[] => {
    if (effect.kind === 'send') return actionsOfSending(after, effect.message as Message);
    const record = effect.kind === 'persist' ? (effect.record as ServerRecord) : undefined;
    if (record?.type === 'view')
      return [['Hear', node, record.view.version, sourcesOf(node, record.view)]];
    if (record?.type !== 'copied' || event.type !== 'deliver') return [];
    return [['TakeCopy', batchOf(event.message as MessageOf<'Copy'>)]];
  });
}

function actionsOfSending(world: World, message: Message): readonly Action[] {
  if (message.type === 'Ready') return [['Ready', message.source]];
  if (message.type !== 'Copy') return [];
  const { source, dest, view, piece, next } = message;
  return serverOf(world, dest).view.version === view
    ? [['SendCopy', source, dest, piece, next]]
    : [];
}
