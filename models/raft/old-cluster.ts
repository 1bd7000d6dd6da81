/**
 * Clusters for the soak whose terms and log indexes are about to gain a digit or a byte, or to pass
 * 2^31 or 2^32.
 */
import type { FastCheck, Program, Protocol } from 'lockstep/model';
import { controlFile } from '../../impl/lib/control-file.ts';
import type { NodeOptions } from '../../impl/raft/node/node-state.ts';
import { nothingDurable } from '../../impl/raft/server.ts';
import { encodeControl } from '../../impl/raft/storage/storage.ts';

export interface Age {
  /** The term and the log index at which the servers start; default 0. */
  readonly age?: number;
}

export const ages = (fc: FastCheck) => fc.constantFrom(0, 8, 254, 2 ** 31 - 2, 2 ** 32 - 2);

/**
 * A server with an empty disk starts as if it had a snapshot of the empty state at this index and
 * term.
 */
export function aged(protocol: Protocol, { servers, log }: NodeOptions, age = 0): Protocol {
  if (age === 0) return protocol;
  const snapshot = { ...nothingDurable.snapshot, index: age, term: age };
  const durable = { ...nothingDurable, currentTerm: age, snapshot };
  const { segments, segmentFrames, frameBytes } = log;
  const ring = { segments, segmentFrames, frameBytes, isComplete: false };
  const control = encodeControl({ start: 1, durable, ring });
  const inner = protocol.program(servers[0] as string);
  const server: Program<unknown> = {
    ...inner,
    start: (self, records, files, now) =>
      inner.start(self, records, new Map([[controlFile, control], ...files]), now),
  };
  return {
    ...protocol,
    program: (name) => (servers.includes(name) ? server : protocol.program(name)),
  };
}
