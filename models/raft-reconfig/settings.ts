/**
 * The settings of generated histories and of the soak: the first voters, the spare servers, and
 * small limits.
 */
import { defineSettings, type FastCheck, nodeNames, similarNames } from 'lockstep/model';
import { readBack } from '../raft/workload.ts';
import { storeWithMembers } from './object.ts';
import { configured, replayedSetting, type Setting } from './scopes.ts';
import { workload } from './workload.ts';

export interface Drawn {
  readonly voters: number;
  readonly servers: number;
  readonly roundsMax: number;
  readonly batchMax: number;
  readonly snapshotEntries: number;
  readonly sessionsMax: number;
  /** Records span frames, and the log and the store are in snapshot files. */
  readonly isLarge: boolean;
}

export const limits = (fc: FastCheck) => ({
  roundsMax: fc.constantFrom(2, 3, 5),
  batchMax: fc.constantFrom(1, 2, 4),
  snapshotEntries: fc.constantFrom(1, 2, 5),
  isLarge: fc.boolean(),
});

/** One name is a prefix of another, and their order is not alphabetical. */
export function settingFor({ voters, servers, isLarge, ...rest }: Drawn): Setting {
  const names = [...new Set(['s10', ...nodeNames('s', servers)])].slice(0, servers);
  const large = isLarge
    ? { frameBytes: 128, segmentFrames: 24, pieceBytes: 8, chunkBytes: 120 }
    : {};
  return { ...replayedSetting, ...large, ...rest, servers: names, voters: names.slice(0, voters) };
}

export const settings = defineSettings({
  histories: 24,
  draw: (fc) =>
    fc.record({
      ...limits(fc),
      voters: fc.constantFrom(1, 2, 3, 4),
      spare: fc.constantFrom(1, 2),
      sessionsMax: fc.constantFrom(2, 1),
      heartbeatTicks: fc.constantFrom(10, 7),
      callsMax: fc.constantFrom(4, 8),
      keys: similarNames(fc, 2),
    }),
  scope({ keys, spare, callsMax = 8, ...drawn }) {
    const setting = settingFor({
      ...drawn,
      servers: Math.min(5, Math.max(3, drawn.voters + spare)),
    });
    const { servers, clients, voters } = setting;
    const all = new Set(servers);
    const calls = workload(callsMax, keys);
    const reads = keys.map((key) => ({ type: 'get', key }));
    return {
      protocol: configured(setting),
      workload: (world) => [...calls(world), ...readBack(world, callsMax, reads)],
      crashable: [...servers, ...clients],
      clock: { share: 0.4 },
      survives: servers.map((name) => [name]),
      object: storeWithMembers(voters),
      constants: {
        Server: all,
        Up: all,
        Addable: all,
        Removable: all,
        FirstVoter: new Set(voters),
      },
    };
  },
});
