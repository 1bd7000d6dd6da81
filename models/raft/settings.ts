/**
 * The settings of generated histories and of the soak: cluster sizes, small limits, and the paths
 * of large data.
 */
import {
  createWorld,
  defineSettings,
  type FastCheck,
  type Mapping,
  minoritiesOf,
  nodeNames,
  type Protocol,
  similarNames,
} from 'lockstep/model';
import { mapping } from './mapping.ts';
import { configured, replayedRaft, type Setting, sectorBytes } from './scopes.ts';
import { readBack, transfers, withDeletes, workload } from './workload.ts';

export interface Drawn {
  readonly servers: number;
  readonly batchMax: number;
  readonly inFlightMax: number;
  readonly snapshotEntries: number;
  readonly keptEntries: number;
  readonly chunkBytes: number;
  /** Records span frames, the store is in snapshot files, and it travels as keys and values. */
  readonly isLarge: boolean;
}

export const limits = (fc: FastCheck) => ({
  servers: fc.constantFrom(3, 3, 4, 5),
  batchMax: fc.constantFrom(1, 2, 4),
  inFlightMax: fc.constantFrom(1, 3, 256),
  snapshotEntries: fc.constantFrom(1, 2, 4),
  keptEntries: fc.constantFrom(1, 2),
  chunkBytes: fc.constantFrom(30, 60, 262_144),
  isLarge: fc.boolean(),
});

/** The drawn limits are so small that three clients reach them. These are about the defaults. */
export const roomy = {
  isLarge: false,
  segmentFrames: 640,
  snapshotEntries: 1000,
  keptEntries: 100,
  batchMax: 4,
  inFlightMax: 256,
  waitingMax: 1000,
  sessionsMax: 1000,
};

export function settingFor({ servers, isLarge, ...rest }: Drawn): Setting {
  const large = isLarge ? { frameBytes: 64, segmentFrames: 12, pieceBytes: 8 } : {};
  return { ...replayedRaft, ...large, ...rest, servers: nodeNames('s', servers) };
}

/**
 * Sessions never expire in Raft.tla. A history in which they do stays in its initial state, and
 * Sessions.tla checks it.
 */
function withoutRaftSpec(protocol: Protocol): Mapping {
  const initial = mapping.abstraction(createWorld(protocol, { sectorBytes }));
  return { ...mapping, abstraction: () => initial, actions: {} };
}

export const settings = defineSettings({
  histories: 35,
  draw: (fc) =>
    fc.record({
      ...limits(fc),
      sessionsMax: fc.constantFrom(3, 3, 3, 3, 3, 2, 2, 1),
      heartbeatTicks: fc.constantFrom(10, 7),
      attemptsMax: fc.constantFrom(4, 2, 6),
      callsMax: fc.constantFrom(2, 5),
      keys: similarNames(fc, 2, { stem: 'k', separators: '' }),
    }),
  scope({ keys, sessionsMax, callsMax = 5, ...drawn }) {
    const setting = { ...settingFor(drawn), sessionsMax, keys };
    const { servers, clients } = setting;
    const calls = workload(withDeletes(keys), callsMax);
    const reads = keys.map((key) => ({ type: 'get', key }));
    const protocol = configured(setting);
    return {
      protocol,
      ...(sessionsMax < clients.length ? { mapping: withoutRaftSpec(protocol) } : {}),
      workload: (world) => [
        ...calls(world),
        ...readBack(world, callsMax, reads),
        ...transfers(world),
      ],
      crashable: [...servers, ...clients],
      clock: { share: 0.4 },
      survives: minoritiesOf(servers),
      eventsMax: 130 * servers.length,
      constants: {
        Server: new Set(servers),
        Torn: new Set(servers),
        Crashable: new Set([...servers, ...clients]),
        Key: new Set(keys),
        SessionsMax: sessionsMax,
      },
    };
  },
});
