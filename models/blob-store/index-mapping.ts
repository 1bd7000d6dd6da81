/**
 * The mapping to specs/blob-store/BlobIndex.tla. It reads the single server's state, and stays in
 * the initial state with Raft.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  sameData,
  type World,
} from 'lockstep/model';
import { blobAt } from '../../impl/blob-store/blob-index.ts';
import type { Command } from '../../impl/blob-store/manager.ts';
import { extentAt, nextId } from '../../impl/blob-store/stream-manager.ts';
import type { Request } from '../../impl/raft/command.ts';
import type { Store } from '../../impl/raft/state-machine.ts';
import { keysOf } from './settings.ts';
import type { SingleServer } from './single-server.ts';

const spec = defineSignature({
  module: 'BlobIndex',
  variables: ['status', 'blob'],
  actions: {
    Allocate: [],
    Close: ['e'],
    Seal: ['e'],
    Collect: ['e'],
    Commit: ['k', 'extents'],
    Remove: ['k'],
  },
});
type Action = ActionOf<typeof spec>;

function durableStore({ nodes, protocol }: World): Store {
  const node = nodes.get('manager');
  if (node === undefined) return new Map();
  const server: SingleServer =
    node.state ?? protocol.program('manager').start('manager', node.records, new Map()).state;
  return server.store;
}

/** The scope without clients has two keys. */
export const indexedKeys = (world: World): readonly string[] =>
  world.protocol.clients.length === 0 ? ['a', 'b'] : keysOf(world);

function abstraction(world: World) {
  const store = durableStore(world);
  return {
    status: Array.from(
      { length: nextId(store) - 1 },
      (_, index) => extentAt(store, index + 1)?.status ?? 'collected',
    ),
    blob: indexedKeys(world).map(
      (key) => new Set(blobAt(store, key)?.blocks.map(({ extent }) => extent)),
    ),
  };
}

const actionOfStatus = {
  open: 'Close',
  closing: 'Close',
  sealed: 'Seal',
  collected: 'Collect',
} as const;

function actionsOf(
  command: Command | undefined,
  { before, after }: MappingContext,
): readonly Action[] {
  const old = abstraction(before);
  const now = abstraction(after);
  if (command?.type === 'commit' || command?.type === 'delete') {
    const key = indexedKeys(after).indexOf(command.key);
    if (sameData(old.blob[key], now.blob[key])) return [];
    return [command.type === 'delete' ? ['Remove', key + 1] : ['Commit', key + 1, now.blob[key]]];
  }
  return now.status.flatMap((status, index): Action[] => {
    if (index >= old.status.length) return [['Allocate']];
    return status === old.status[index] ? [] : [[actionOfStatus[status], index + 1]];
  });
}

export const indexMapping = spec.mapping({
  strict: true,
  abstraction,
  actions: {
    crash: () => [],
    deliver(context) {
      const request = context.effects.find((effect) => effect.kind === 'persist')?.record as
        | Request
        | undefined;
      return actionsOf(request?.operation, context);
    },
    input: (context) => actionsOf((context.event.input as Request).operation, context),
  },
});
