/**
 * An object store with one object. It takes the load of the data plane, and keeps answering while
 * the control plane is down.
 */
import { persist, send } from '../lib/effects.ts';
import type { Effect, Program, Step } from '../protocol.ts';
import type { Get, Put, Snapshot, StoredObject } from './message.ts';

export interface Store {
  /** It is durable. */
  readonly stored: StoredObject | undefined;
}

type StoreEffect = Effect<Snapshot, StoredObject>;
type StoreStep = Step<Store, StoreEffect> | undefined;

export function storeProgram(): Program<Store, Put | Get, StoredObject, never, never, StoreEffect> {
  return {
    start: (_self, records) => ({ state: { stored: records.at(-1) }, effects: [] }),
    receive: (state, message) =>
      message.type === 'Put' ? put(state, message) : serve(state, message),
    compacted: (_self, records) => records.slice(-1),
  };
}

/**
 * A conditional write: a delayed upload does not replace a later one. An upload of the same version
 * does replace a corrupt file.
 * @spec ConfigDistribution!Put
 */
export function put({ stored }: Store, { version, file }: Put): StoreStep {
  if (stored !== undefined && (version < stored.version || file === stored.file)) return undefined;
  return { state: { stored: { version, file } }, effects: [persist({ version, file })] };
}

/**
 * Silence stands for HTTP's 404 and 304, after which a proxy would do nothing.
 * @spec ConfigDistribution!Serve
 */
export function serve(state: Store, { source: dest, dest: source, ifNoneMatch }: Get): StoreStep {
  const { stored } = state;
  if (stored === undefined || stored.version === ifNoneMatch) return undefined;
  return { state, effects: [send({ type: 'Snapshot', source, dest, file: stored.file })] };
}
