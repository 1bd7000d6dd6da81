/**
 * The connections in which the transport is checked, with a peer that can forge acknowledgements,
 * and the settings that are drawn.
 */
import { type FastCheck, type Protocol, type World, withSetup } from 'lockstep/model';
import { cubic } from '../../impl/congestion-control/cubic.ts';
import { newReno } from '../../impl/congestion-control/new-reno.ts';
import { datagramTransport } from '../../impl/datagram-transport/datagram-transport.ts';
import { type Limits, type Settings, settingsOf } from '../../impl/datagram-transport/options.ts';
import { type Endpoint, emit } from '../../impl/datagram-transport/state.ts';

export const nodes = ['client', 'server'];

/** An address at which the client never is. */
export const victim = 9;

const small: Limits = {
  streams: 3,
  frameBytes: 2,
  streamWindowBytes: 5,
  connectionWindowBytes: 8,
  sendBufferBytes: 7,
  rangesMax: 3,
  packetThreshold: 2,
  initialWindow: 3,
  windowMax: 5,
  probeTicksMin: 6,
  probeTicksMax: 40,
  challengeTicks: 9,
};

export const replayed: Settings = settingsOf(small);

export const neverSent = 1_000_000;

/** Both nodes also take the input `forge`, which acknowledges a packet that was never sent. */
export function connection(settings: Settings, wrap = (protocol: Protocol) => protocol): Protocol {
  const honest = datagramTransport(settings);
  const own = honest.program('client');
  const isForgery = (given: unknown): boolean =>
    (given as { type?: string } | null)?.type === 'forge';
  const program: typeof own = {
    ...own,
    input(endpoint: Endpoint, given, now) {
      if (!isForgery(given)) return own.input?.(endpoint, given, now);
      return emit(endpoint, {
        type: 'Ack',
        ranges: [...endpoint.arrived.ranges, [neverSent, neverSent]],
      });
    },
  };
  const protocol = wrap({
    ...honest,
    program: () => program,
    validateInput: (given, node) =>
      isForgery(given) ? undefined : honest.validateInput?.(given, node),
  });
  return withSetup(protocol, settings);
}

export function endpointIn(world: World, node: string): Endpoint | undefined {
  return world.nodes.get(node)?.state as Endpoint | undefined;
}

export function constantsOf(settings: Limits): Readonly<Record<string, unknown>> {
  return {
    Streams: settings.streams,
    FrameBytes: settings.frameBytes,
    StreamWindow: settings.streamWindowBytes,
    ConnectionWindow: settings.connectionWindowBytes,
    RangesMax: settings.rangesMax,
    Threshold: settings.packetThreshold,
  };
}

export type Drawn = Limits & { readonly isCubic: boolean };

/**
 * The limits that the specification knows come in few combinations, because each compiles it again.
 */
export const drawSettings = (fc: FastCheck) =>
  fc
    .tuple(
      fc.constantFrom(
        {
          streams: 2,
          frameBytes: 1,
          streamWindowBytes: 2,
          connectionWindowBytes: 3,
          rangesMax: 2,
          packetThreshold: 1,
        },
        {
          streams: 1,
          frameBytes: 3,
          streamWindowBytes: 4,
          connectionWindowBytes: 9,
          rangesMax: 1,
          packetThreshold: 2,
        },
        {
          streams: 3,
          frameBytes: 1,
          streamWindowBytes: 64,
          connectionWindowBytes: 99,
          rangesMax: 8,
          packetThreshold: 3,
        },
      ),
      fc.constantFrom(
        { initialWindow: 2, windowMax: 4 },
        { initialWindow: 1, windowMax: 2 },
        { initialWindow: 10, windowMax: 256 },
      ),
      fc.constantFrom({}, { probeTicksMin: 3, probeTicksMax: 17, challengeTicks: 5 }),
      fc.record({ sendBufferBytes: fc.constantFrom(7, 3, 20), isCubic: fc.boolean() }),
    )
    .map((parts): Drawn => Object.assign({ ...small }, ...parts));

export function settingsFor({ isCubic, ...limits }: Drawn): Settings {
  return { ...limits, controller: isCubic ? cubic : newReno };
}
