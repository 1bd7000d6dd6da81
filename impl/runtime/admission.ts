/**
 * Decides which peers a node communicates with. A peer must be listed, have the same fixed options and the disk that it had
 * before, and have lost nothing that it had announced as durable.
 */
import type { NodeId } from '../protocol.ts';
import { type FixedOptions, optionChanges } from './fixed-options.ts';
import type { Credentials, Greeting, RefusalCause } from './greeting.ts';
import type { Configuration } from './node-options.ts';
import type { Storage } from './storage.ts';

interface AdmissionOptions extends Pick<Configuration, 'protocol' | 'mayLoseDisk'> {
  readonly fixed: FixedOptions;
  readonly storage: Storage;
  /** Called at every attempt of a refused peer. */
  readonly onWarning: (text: string) => void;
  /** The disk of a new peer could not be recorded. The error is thrown afterwards. */
  readonly onFailure: (peer: NodeId, error: unknown) => void;
}

export class Admission {
  readonly #options: AdmissionOptions;

  constructor(options: AdmissionOptions) {
    this.#options = options;
  }

  /** Undefined if the peer is admitted. */
  refusalOf(peer: NodeId, { options, disk, timeline }: Credentials): RefusalCause | undefined {
    const { protocol, storage, onWarning } = this.#options;
    if (!protocol.nodes.includes(peer)) {
      onWarning(`refuses ${JSON.stringify(peer.slice(0, 100))}, which is not in its list of nodes`);
      return 'unlisted';
    }
    // This comes before the disk is recorded, so a misconfigured new node can start again with an empty folder.
    if (!this.hasSameOptions(peer, options)) return 'options';
    if (!this.hasSameDisk(peer, disk)) return 'new disk';
    // An older version does not count its writes, so its last position will mean nothing when it is upgraded again.
    if (timeline === undefined) storage.peers.forget(peer);
    else if (storage.peers.hasGoneBack(peer, disk, timeline)) {
      onWarning(`refuses ${peer}, which has come back with an older copy of its data folder`);
      return 'older copy';
    }
    return undefined;
  }

  hasSameOptions(peer: NodeId, theirs: FixedOptions = {}): boolean {
    const { fixed, onWarning } = this.#options;
    const changes = optionChanges(theirs, fixed);
    if (changes !== undefined) onWarning(`refuses ${peer}, which runs with ${changes}`);
    return changes === undefined;
  }

  hasSameDisk(peer: NodeId, disk: string | undefined): boolean {
    const { mayLoseDisk, storage, onWarning, onFailure } = this.#options;
    if (disk === undefined || mayLoseDisk?.(peer) === true) return true;
    try {
      if (storage.recognises(peer, disk)) return true;
    } catch (error) {
      onFailure(peer, error);
      throw error;
    }
    onWarning(`refuses ${peer}, which has come back with another data folder`);
    return false;
  }

  /** An admitted peer has announced this number of durable writes. */
  noteWrites({ source, disk, timeline }: Greeting, writes: number): void {
    const last = timeline?.at(-1);
    if (disk !== undefined && last !== undefined)
      this.#options.storage.peers.advance(source, { ...last, writes, disk });
  }
}
