/**
 * The stores' part of a migration. The target pulls the tenant's changes in batches while the
 * source still serves. After one pass the source fences itself, and the target takes over once it
 * has the rest. Stores have no timers: the controller repeats its command, and every step is
 * idempotent.
 */
import { send } from '../lib/effects.ts';
import { sequence } from '../lib/steps.ts';
import type { NodeId } from '../protocol.ts';
import { changesAfter } from './change-feed.ts';
import type { MessageOf, Placement } from './message.ts';
import type { Config } from './options.ts';
import { recorded, replicaOf, type Store, type StoreStep, staged } from './replica.ts';

/** @spec Cells!BeginImport */
function beginImport(
  store: Store,
  { tenant, epoch, from }: MessageOf<'Import'>,
): StoreStep | undefined {
  if (replicaOf(store, tenant).epoch >= epoch) return undefined;
  return staged(store, tenant, { status: from === null ? 'active' : 'importing', epoch });
}

/** Asks for the next batch, or reports that the import is complete. */
function proceed(
  store: Store,
  { tenant, epoch }: Placement,
  peers: { from: NodeId | null; controller: NodeId },
): StoreStep {
  const { status, rows } = replicaOf(store, tenant);
  const common = { source: store.self, tenant, epoch };
  const message =
    status === 'importing'
      ? send({ type: 'Pull', ...common, dest: peers.from as NodeId, cursor: rows.version })
      : send({ type: 'Imported', ...common, dest: peers.controller });
  return { state: store, effects: [message] };
}

export function receiveImport(store: Store, message: MessageOf<'Import'>): StoreStep | undefined {
  const { tenant, epoch, from, source: controller } = message;
  if (replicaOf(store, tenant).epoch > epoch) return undefined;
  return sequence(store, [
    (state) => beginImport(state, message),
    (state) => proceed(state, message, { from, controller }),
  ]);
}

/** @spec Cells!BeginExport */
function beginExport(store: Store, tenant: string): StoreStep | undefined {
  const { status, rows } = replicaOf(store, tenant);
  if (status !== 'active') return undefined;
  return staged(store, tenant, { status: 'exporting', mark: rows.version });
}

/** Waiting for the target to catch up instead would never end under enough load.
 *  @spec Cells!Fence */
function fence(store: Store, { tenant, cursor }: MessageOf<'Pull'>): StoreStep | undefined {
  const { status, mark } = replicaOf(store, tenant);
  if (status !== 'exporting' || cursor < mark) return undefined;
  return staged(store, tenant, { status: 'fenced' });
}

function sendBatch(
  store: Store,
  { source: dest, tenant, epoch, cursor }: MessageOf<'Pull'>,
  batchMax: number,
): StoreStep {
  const { status, rows } = replicaOf(store, tenant);
  const changes = changesAfter(rows, cursor, batchMax);
  const isLast = status === 'fenced' && (changes.at(-1)?.version ?? cursor) === rows.version;
  return {
    state: store,
    effects: [
      send({ type: 'Batch', source: store.self, dest, tenant, epoch, cursor, changes, isLast }),
    ],
  };
}

export function receivePull(
  store: Store,
  pull: MessageOf<'Pull'>,
  { batchMax }: Config,
): StoreStep | undefined {
  const { status, epoch } = replicaOf(store, pull.tenant);
  if (status === 'absent' || epoch !== pull.epoch - 1) return undefined;
  return sequence(store, [
    (state) => beginExport(state, pull.tenant),
    (state) => fence(state, pull),
    (state) => sendBatch(state, pull, batchMax),
  ]);
}

/** @spec Cells!Copy */
function copy(store: Store, { tenant, changes }: MessageOf<'Batch'>): StoreStep | undefined {
  return changes.length > 0 ? recorded(store, { type: 'rows', tenant, changes }) : undefined;
}

/** @spec Cells!Activate */
function activate(store: Store, { tenant, isLast }: MessageOf<'Batch'>): StoreStep | undefined {
  return isLast ? staged(store, tenant, { status: 'active' }) : undefined;
}

/**
 * Only the batch at the cursor causes another pull. Otherwise each duplicate would start a stream
 * of its own.
 */
export function receiveBatch(
  store: Store,
  batch: MessageOf<'Batch'>,
  { controller }: Config,
): StoreStep | undefined {
  const { status, epoch, rows } = replicaOf(store, batch.tenant);
  if (status !== 'importing' || epoch !== batch.epoch || rows.version !== batch.cursor)
    return undefined;
  return sequence(store, [
    (state) => copy(state, batch),
    (state) => activate(state, batch),
    (state) => proceed(state, batch, { from: batch.source, controller }),
  ]);
}

/** The tenant may have returned since the command was sent.
 *  @spec Cells!Drop */
function drop(store: Store, { tenant, epoch }: Placement): StoreStep | undefined {
  const replica = replicaOf(store, tenant);
  if (replica.status === 'absent' || replica.epoch >= epoch) return undefined;
  return staged(store, tenant, { status: 'absent', mark: 0 });
}

export function receiveDrop(store: Store, message: MessageOf<'Drop'>): StoreStep {
  const { source: dest, tenant, epoch } = message;
  const { state, effects } = drop(store, message) ?? { state: store, effects: [] };
  return {
    state,
    effects: [...effects, send({ type: 'Dropped', source: store.self, dest, tenant, epoch })],
  };
}
