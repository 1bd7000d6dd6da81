/**
 * The manager's metadata as the checks read it: straight from its map, on the single server and on
 * Raft.
 */
import type { World } from 'lockstep/model';
import type { Blob } from '../../impl/blob-store/blob-index.ts';
import type { Extent } from '../../impl/blob-store/stream-manager.ts';
import type { Node } from '../../impl/raft/node/node-state.ts';
import type { Store } from '../../impl/raft/state-machine.ts';
import { isManager } from './cluster.ts';
import type { SingleServer } from './single-server.ts';

export type Manager = Pick<SingleServer, 'store'> | Node;

export const storeOf = (manager: Manager): Store =>
  'store' in manager ? manager.store : manager.stable.machine.store;

/** The state of the manager that has applied most, among those that are up. */
export function newestStore({ nodes }: World): Store {
  const applied = (manager: Manager): number => ('store' in manager ? 0 : manager.stable.applied);
  const managers = [...nodes].flatMap(([name, { up, state }]) =>
    up && isManager(name) ? [state as Manager] : [],
  );
  const [newest] = managers.sort((one, other) => applied(other) - applied(one));
  return newest === undefined ? new Map() : storeOf(newest);
}

const valuesIn = (store: Store, prefix: string) =>
  [...store].flatMap(([key, value]) => (key.startsWith(prefix) ? [value] : []));

export const extentsIn = (store: Store): readonly Extent[] => valuesIn(store, 'extent ');
export const blobsIn = (store: Store): readonly Blob[] => valuesIn(store, 'blob ');
