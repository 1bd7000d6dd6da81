/**
 * The messages and operations of configuration distribution. No message goes to the control plane,
 * so nothing can overload it.
 */
import type { Envelope } from '../protocol.ts';
import type { Change } from './config.ts';

/**
 * A snapshot file in a store. The store knows its version from the upload, and never looks into the
 * file.
 */
export interface StoredObject {
  readonly version: number;
  readonly file: string;
}

export interface Put extends Envelope, StoredObject {
  readonly type: 'Put';
}

export interface Get extends Envelope {
  readonly type: 'Get';
  /**
   * The version that the proxy need not be sent, as in HTTP's `If-None-Match`. With 0 the request
   * is unconditional.
   */
  readonly ifNoneMatch: number;
}

export interface Snapshot extends Envelope {
  readonly type: 'Snapshot';
  readonly file: string;
}

/** The changes that lead from the version before to this one. */
export interface Delta extends Envelope {
  readonly type: 'Delta';
  readonly version: number;
  readonly changes: readonly Change[];
}

export type Message = Put | Get | Snapshot | Delta;

/**
 * The control plane's operation. All changes become one new version, whose number is the output.
 */
export interface Publish {
  readonly type: 'publish';
  readonly changes: readonly Change[];
}

/** A proxy's operation. */
export interface Read {
  readonly type: 'read';
  readonly keys: readonly string[];
}

/** The values of the keys in the version that the proxy serves. An absent key gives `null`. */
export interface ReadOutput {
  readonly version: number;
  readonly values: readonly (string | null)[];
}
