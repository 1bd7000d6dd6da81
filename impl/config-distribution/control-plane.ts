/**
 * The control plane owns the configuration. It uploads a whole snapshot to every store in every
 * period, whether or not anything has changed. So it needs no acknowledgements and no retries: the
 * next upload repairs a lost one, or a corrupt file.
 */
import { complete, persist, send, setTimer } from '../lib/effects.ts';
import type { Effect, Program, Step } from '../protocol.ts';
import { type Config, nextConfig, noConfig } from './config.ts';
import type { Delta, Publish, Put } from './message.ts';
import type { DistributionSettings } from './options.ts';
import { encodeSnapshot } from './snapshot.ts';

export interface ControlPlane {
  /** The latest version. It is durable. */
  readonly published: Config;
}

type ControlEffect = Effect<Put | Delta, Config, number>;
type ControlStep = Step<ControlPlane, ControlEffect>;

export const uploadTimer = 'upload';

export function controlPlaneProgram(
  settings: DistributionSettings,
): Program<ControlPlane, never, Config, Publish, never, ControlEffect> {
  return {
    start: (_self, records) => ({
      state: { published: records.at(-1) ?? noConfig },
      effects: [setTimer(uploadTimer, 1)],
    }),
    receive: () => undefined,
    call: (state, operation) => publish(settings, state, operation),
    timeout: (state) => writeSnapshot(settings, state),
    compacted: (_self, records) => records.slice(-1),
  };
}

/**
 * The version is durable before anyone learns of it. Otherwise a restart could give its number to
 * another configuration.
 * @spec ConfigDistribution!Publish
 */
export function publish(
  { control: source, proxies, mode, snapshotBytes }: DistributionSettings,
  state: ControlPlane,
  { changes }: Publish,
): ControlStep {
  const published = nextConfig(state.published, changes);
  if (encodeSnapshot(published, snapshotBytes) === undefined) {
    const reason = `the configuration does not fit into ${snapshotBytes} bytes`;
    return { state, effects: [complete({ type: 'fail', reason })] };
  }
  const { version } = published;
  const deltas = (mode === 'deltas' ? proxies : []).map((dest) =>
    send({ type: 'Delta', source, dest, version, changes }),
  );
  return {
    state: { published },
    effects: [persist(published), ...deltas, complete({ type: 'ok', output: version })],
  };
}

/**
 * @spec ConfigDistribution!WriteSnapshot
 * @spec Schedule!WriteSnapshot
 */
export function writeSnapshot(
  { control: source, stores, snapshotBytes, uploadTicks }: DistributionSettings,
  state: ControlPlane,
): ControlStep {
  const { version } = state.published;
  const file = encodeSnapshot(state.published, snapshotBytes);
  const again = setTimer(uploadTimer, uploadTicks);
  // A version does not fit only if `snapshotBytes` was lowered after its publication. The stores
  // then keep their files.
  if (version === 0 || file === undefined) return { state, effects: [again] };
  const uploads = stores.map((dest) => send({ type: 'Put', source, dest, version, file }));
  return { state, effects: [...uploads, again] };
}
