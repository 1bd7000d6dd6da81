/**
 * The messages and operations of the reconciliation loop. All of them go to or come from the API
 * server.
 */
import type { Envelope, Outcome } from '../protocol.ts';
import type { Change, Group } from './objects.ts';

export type Operation =
  /** Creates the set, or changes its desired state. The output is its generation. */
  | {
      readonly type: 'apply';
      readonly name: string;
      readonly replicas: number;
      readonly image: string;
    }
  /**
   * In the `foreground` the set stays until its pods are gone. In the `background` it goes first.
   */
  | {
      readonly type: 'delete';
      readonly name: string;
      readonly propagation: 'foreground' | 'background';
    }
  /** Removes a pod, as a failure of its machine would. */
  | { readonly type: 'kill'; readonly name: string; readonly ordinal: number }
  | { readonly type: 'get'; readonly name: string };

export type Output = Group | number | null;

/** A pod by name, with the precondition that it is still the same pod. */
interface PodReference {
  readonly ordinal: number;
  readonly uid: number;
}

/** The writes that need the set to be unchanged. */
export type Decision =
  | { readonly kind: 'create'; readonly ordinal: number; readonly image: string }
  | ({ readonly kind: 'delete' | 'evict' } & PodReference)
  | { readonly kind: 'status'; readonly observedGeneration: number }
  | { readonly kind: 'finalize' }
  | { readonly kind: 'scale'; readonly replicas: number };

/**
 * `resourceVersion` is a precondition: that of the set which the writer saw, or 0 if it saw none.
 */
export type Mutation =
  | (Decision & { readonly resourceVersion: number })
  | ({ readonly kind: 'ready' } & PodReference);

export interface Request extends Envelope {
  readonly type: 'Request';
  readonly number: number;
  readonly operation: Operation;
}

export interface Reply extends Envelope {
  readonly type: 'Reply';
  readonly number: number;
  readonly outcome: Outcome<Output>;
}

/** It has no reply. The writer sees the result in its watch. */
export interface Write extends Envelope {
  readonly type: 'Write';
  readonly name: string;
  readonly mutation: Mutation;
}

/** Asks for what has happened after a revision. */
export interface Watch extends Envelope {
  readonly type: 'Watch';
  readonly after: number;
}

/** The consecutive revisions that follow `after`. */
export interface Events extends Envelope {
  readonly type: 'Events';
  readonly after: number;
  readonly changes: readonly Change[];
}

/** The whole store, for a watcher whose events have been compacted. */
export interface Listing extends Envelope {
  readonly type: 'Listing';
  readonly revision: number;
  readonly groups: readonly (readonly [name: string, group: Group])[];
}

export type Message = Request | Reply | Write | Watch | Events | Listing;

/** The autoscaler's input: one sample of the usage of each ready pod of a set. */
export interface Metrics {
  readonly type: 'metrics';
  readonly name: string;
  readonly usage: readonly number[];
  /**
   * When it was measured, in any unit of the source's clock. Without it, a repeated or late sample
   * counts as a new one.
   */
  readonly timestamp?: number;
}
