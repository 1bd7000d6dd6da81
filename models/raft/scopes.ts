/** The clusters in which Raft is checked, and the options that the mapping needs for each. */
import type { Protocol, World } from 'lockstep/model';
import type { NodeOptions } from '../../impl/raft/node-state.ts';
import { nodeOptions, type RaftOptions, raft } from '../../impl/raft/raft.ts';

export interface Setting extends RaftOptions {
  readonly keys: readonly string[];
}

/** Snapshots are frequent and have several chunks, the ring on disk soon wraps, and each client has a session. */
export const replayedRaft: Setting = {
  servers: ['s1', 's2', 's3'],
  clients: ['c1', 'c2', 'c3'],
  keys: ['x', 'y'],
  attemptsMax: 4,
  segments: 2,
  segmentFrames: 6,
  frameBytes: 512,
  snapshotEntries: 4,
  keptEntries: 1,
  chunkBytes: 60,
  batchMax: 2,
  inFlightMax: 3,
  // Time passes while a history settles, and rare heartbeats make that phase shorter.
  heartbeatTicks: 10,
  sessionsMax: 3,
  waitingMax: 16,
};

export const refinedRaft: Setting = {
  servers: ['s1', 's2'],
  clients: [],
  keys: ['x'],
  contenders: ['s1'],
  termMax: 1,
  waitingMax: 1,
  segments: 1,
  segmentFrames: 8,
  frameBytes: 512,
};

export const sectorBytes = 512;

interface Known {
  readonly setting: Setting;
  readonly options: NodeOptions;
}
const known = new WeakMap<Protocol, Known>();

/** The protocol in this setting; the mapping finds it by the protocol. */
export function configured(setting: Setting, adapt = (protocol: Protocol) => protocol): Protocol {
  const { keys: _, ...options } = setting;
  const protocol = adapt(raft(options));
  known.set(protocol, { setting, options: nodeOptions(setting) });
  return protocol;
}

export const replayed = configured(replayedRaft);
export const refined = configured(refinedRaft);

export function settingOf({ protocol }: World): Setting {
  return knownOf(protocol).setting;
}

export function optionsOf({ protocol }: World): NodeOptions {
  return knownOf(protocol).options;
}

function knownOf(protocol: Protocol): Known {
  const found = known.get(protocol);
  if (found === undefined) throw new Error('this protocol was not configured here');
  return found;
}
