/**
 * A replica that returns with an empty disk, with or without an operator who knows that. The
 * records of the lost disk stay in the world, before a marker. The code never sees them, but the
 * mapping needs them as history.
 */
import {
  type Effect,
  type Event,
  input,
  type NodeId,
  type Protocol,
  type TimedProperty,
} from 'lockstep/model';
import { endOf, isBehind } from '../../impl/primary-backup/log.ts';
import {
  type PrimaryBackupOptions,
  primaryBackup,
} from '../../impl/primary-backup/primary-backup.ts';
import type { Replica } from '../../impl/primary-backup/replica.ts';

/** The input that replaces a replica, and the marker in its records. */
export interface DiskLost {
  readonly type: 'disk lost';
}

/**
 * How a lost disk is detected: the operator gives `recoveryId`, each start has a `startId`, or the
 * coordinator issues the IDs.
 */
export type Loss = 'announced' | 'unannounced' | 'default';

type Program = ReturnType<Protocol['program']>;

const diskLost: DiskLost = { type: 'disk lost' };
const isMarker = (value: unknown): boolean => (value as DiskLost)?.type === diskLost.type;

export const loseDisk = (replica: NodeId): Event => input(replica, diskLost);

/** The protocol, with replicas that accept `loseDisk`. */
export function replaceable(options: PrimaryBackupOptions, loss: Loss): Protocol {
  const protocol = primaryBackup(options);
  const servers = [...options.replicas, ...(options.standbys ?? [])];
  const idsOf = (losses: number, records: readonly unknown[]) => {
    const startId = `${records.length === 0 ? 'first' : 'later'} start of disk ${losses}`;
    if (loss === 'unannounced') return { startId };
    if (loss === 'default') return {};
    return losses === 0 ? { registersDisks: false } : { recoveryId: `disk ${losses}` };
  };
  const currentDisk = (records: readonly unknown[]) =>
    records.slice(records.findLastIndex(isMarker) + 1);
  const start = (self: NodeId, losses: number, records: readonly unknown[]) => {
    const own = primaryBackup({ ...options, ...idsOf(losses, records) }).program(self);
    const { state, effects } = own.start(self, records, new Map());
    return { state: { ...state, losses }, effects };
  };
  const program = protocol.program(options.replicas[0] as NodeId);
  const replica: Program = {
    ...program,
    start: (self, records) => start(self, records.filter(isMarker).length, currentDisk(records)),
    compacted: (self, records) => [
      ...records.filter(isMarker),
      ...(program.compacted?.(self, currentDisk(records)) ?? []),
    ],
    input({ self, losses }) {
      const { state, effects } = start(self, losses + 1, []);
      const stop: readonly Effect[] = [
        { kind: 'persist', record: diskLost },
        { kind: 'cancelTimer', timer: 'beat' },
      ];
      return { state, effects: [...stop, ...effects] };
    },
  };
  return {
    ...protocol,
    program: (node) => (servers.includes(node) ? replica : protocol.program(node)),
    validateInput: (given, node) =>
      isMarker(given) ? undefined : protocol.validateInput?.(given, node),
  };
}

/** Quorums overlap only if a replica remembers its promises and its confirmed entries. */
export const nothingIsForgotten: TimedProperty = {
  name: 'a replica never takes part with an older epoch or log than before, even with a new disk',
  observe() {
    const last = new Map<NodeId, Replica>();
    return {
      advance: () => undefined,
      step({ node, after }) {
        const replica = after as Replica | undefined;
        if (replica?.log === undefined || replica.recoveryId !== undefined) return undefined;
        const before = last.get(node) ?? replica;
        last.set(node, replica);
        if (replica.epoch < before.epoch) return `${node} went back to epoch ${replica.epoch}`;
        return isBehind(endOf(replica.log), endOf(before.log))
          ? `${node} has lost entries`
          : undefined;
      },
    };
  },
};
