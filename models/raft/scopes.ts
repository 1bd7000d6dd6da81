/** The clusters in which Raft is checked, and the options that the mapping needs for each. */
import { type Protocol, setupOf, type World, withSetup } from 'lockstep/model';
import type { NodeOptions } from '../../impl/raft/node/node-state.ts';
import { nodeOptions, type RaftOptions, raft } from '../../impl/raft/raft.ts';

export interface Setting extends RaftOptions {
  readonly keys: readonly string[];
}

/**
 * Snapshots are frequent and have several chunks, the ring on disk soon wraps, and each client has
 * a session.
 */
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

export interface Setup {
  readonly setting: Setting;
  readonly options: NodeOptions;
}

/** The protocol in this setting, with the setup that the mappings and the checks read. */
export function configured(setting: Setting, adapt = (protocol: Protocol) => protocol): Protocol {
  const { keys: _, ...options } = setting;
  return withSetup(adapt(raft(options)), { setting, options: nodeOptions(setting) });
}

export const replayed = configured(replayedRaft);
export const refined = configured(refinedRaft);

export const settingOf = (world: World): Setting => setupOf<Setup>(world).setting;
export const optionsOf = (world: World): NodeOptions => setupOf<Setup>(world).options;
