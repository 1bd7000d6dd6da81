/**
 * The clusters in which the balancer is checked, and the specification's constants for them. The
 * hashes are stated independently of the code.
 */
import { type FastCheck, nodeNames, type Protocol, setupOf, withSetup } from 'lockstep/model';
import { l4LoadBalancer } from '../../impl/l4-load-balancer/l4-load-balancer.ts';
import { type Settings, settingsOf } from '../../impl/l4-load-balancer/options.ts';
import { blockSize } from '../../impl/lib/client/request-numbers.ts';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';

export const clients = ['alice', 'bob'];

export const replayed: Settings = settingsOf({
  clients,
  balancers: nodeNames('l', 2),
  backends: nodeNames('b', 3),
  active: nodeNames('b', 2),
  slots: 7,
  trackedMax: 2,
  halfOpenMax: 2,
  idleTicks: 50,
  announceTicks: 20,
  holdTicks: 45,
  probeTicks: 40,
  unhealthyTicks: 85,
  retryTicks: 12,
  timeoutTicks: 33,
});

/** A cluster whose settings the mapping and the workload can find. */
export function cluster(settings: Settings, wrap = (protocol: Protocol) => protocol): Protocol {
  return withSetup(wrap(l4LoadBalancer(settings)), settings);
}

export const settingsIn = setupOf<Settings>;

/** The specification's number for `b2` or `l2`. */
export const numberOf = (node: string | null): number => Number(node?.slice(1) ?? 0);

export function flowRecord(flow: string, slots: number) {
  const [port, client] = flow.split(' ');
  const ecmp = Math.floor((murmur3(flow, 2) / 2 ** 32) * 60);
  return { client, port: Number(port), slot: (murmur3(flow, 1) % slots) + 1, ecmp };
}

/** In a history, a client uses at most this many numbers after each start. */
export const numbersMax = 10;
export const crashesMax = 3;

export function constantsOf(settings: Settings): Readonly<Record<string, unknown>> {
  const { slots, backends } = settings;
  const ports = Array.from(
    { length: numbersMax * (crashesMax + 1) },
    (_, at) => Math.floor(at / numbersMax) * blockSize + (at % numbersMax) + 1,
  );
  const flows = clients.flatMap((client) => ports.map((port) => `${port} ${client}`));
  const balancers = new Set(settings.balancers.map(numberOf));
  return {
    Slots: slots,
    Balancer: balancers,
    Flapping: balancers,
    Orders: backends.toSorted().map((name) => ({
      offset: murmur3(name, 3) % slots,
      skip: (murmur3(name, 4) % (slots - 1)) + 1,
    })),
    FirstActive: new Set(settings.active.map(numberOf)),
    Flow: new Set(flows.map((flow) => flowRecord(flow, slots))),
    TrackedMax: settings.trackedMax,
    HalfOpenMax: settings.halfOpenMax,
    DaisyChaining: settings.daisyChaining,
  };
}

/** The nodes are listed in reverse, because nothing may depend on their order. */
export const drawSettings = (fc: FastCheck) =>
  fc
    .tuple(
      fc.constantFrom(
        { balancers: 2, backends: 3, active: 3, slots: 7, daisyChaining: false },
        { balancers: 1, backends: 2, active: 1, slots: 5, daisyChaining: true },
        { balancers: 3, backends: 4, active: 3, slots: 13, daisyChaining: true },
      ),
      fc.constantFrom(
        { trackedMax: 1, halfOpenMax: 2 },
        { trackedMax: 2, halfOpenMax: 1 },
        { trackedMax: 65_536, halfOpenMax: 256 },
      ),
      fc.constantFrom(
        {},
        { announceTicks: 30, holdTicks: 37, probeTicks: 15, unhealthyTicks: 34 },
        { idleTicks: 19, retryTicks: 9, timeoutTicks: 41 },
      ),
    )
    .map(([{ balancers, backends, active, ...rest }, limits, durations]) => ({
      ...replayed,
      ...rest,
      ...limits,
      ...durations,
      balancers: nodeNames('l', balancers).toReversed(),
      backends: nodeNames('b', backends).toReversed(),
      active: nodeNames('b', active).toReversed(),
    }));
