/** The clusters in which membership changes are checked. */
import { type Protocol, setupOf, type World, withSetup } from 'lockstep/model';
import type { NodeOptions } from '../../impl/raft/node/node-state.ts';
import {
  nodeOptions,
  type RaftReconfigOptions,
  raftReconfig,
} from '../../impl/raft-reconfig/raft-reconfig.ts';
import { withHistory } from './history.ts';

export type Setting = RaftReconfigOptions & {
  readonly voters: readonly string[];
  readonly roundsMax: number;
};

/** Snapshots are frequent, so most learners need one. */
export const replayedSetting: Setting = {
  servers: ['s1', 's2', 's3', 's4', 's5'],
  voters: ['s1', 's2', 's3'],
  clients: ['c1', 'c2'],
  segments: 2,
  segmentFrames: 8,
  frameBytes: 512,
  snapshotEntries: 3,
  keptEntries: 1,
  heartbeatTicks: 10,
  waitingMax: 16,
  roundsMax: 3,
};

export const sectorBytes = 512;

/** The protocol with its history variables. Its setup is the options of a server. */
export function configured(setting: Setting, adapt = (protocol: Protocol) => protocol): Protocol {
  const options = nodeOptions(setting);
  return withSetup(adapt(withHistory(raftReconfig(setting), options)), options);
}

export const optionsOf = (world: World): NodeOptions => setupOf(world);
