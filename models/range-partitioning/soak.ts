/**
 * The soak: mostly writes, many to a hotspot, and some short scans, while an operator keeps moving,
 * splitting and merging ranges.
 */
import { defineSoak, type Event, nodeNames, type SoakView, within } from 'lockstep/model';
import type { MapService } from '../../impl/range-partitioning/map-service.ts';
import { rangePartitioning } from '../../impl/range-partitioning/range-partitioning.ts';
import { service } from './projection.ts';
import { endsByDeadline, movingEpochs } from './properties.ts';
import { protocolFor } from './settings.ts';
import { merge, move, split } from './workload.ts';

interface Setting {
  readonly batch: number;
  /** The number of keys that get most of the writes. */
  readonly hotKeys: number;
}

/** Three owners and the destination of a move leave one server idle. */
const servers = nodeNames('s', 5);
const clients = nodeNames('c', 5);
const keys = nodeNames('k', 24);
const scanRows = 3;
const rangesMax = 3;
const roundTrip = 2;
const operatorTicks = 20;
const lookAfter = 20;
/**
 * The time allowed for a client's retry, a repeated copy, a repeated map and the decision to fence.
 */
const retryTicks = 5;
const copyTicks = 5;
const tellTicks = 10;
const fenceTicks = 50;

/** One pass over the largest range and the client table: one round trip for each batch. */
const passTicks = ({ batch }: Setting): number =>
  Math.ceil((keys.length + clients.length) / batch) * roundTrip;

/** After the fence, the rest of one pass and one more are copied. Then the service commits. */
const fencedTicks = (setting: Setting): number => 2 * passTicks(setting) + roundTrip;

/**
 * Passes that halve add up to two, and to a last batch of each. The first that does not halve leads
 * to the fence.
 */
function moveTicks(setting: Setting): number {
  const lastBatches = Math.ceil(Math.log2(keys.length + clients.length)) * roundTrip;
  const openTicks = tellTicks + copyTicks + 2 * passTicks(setting) + lastBatches + fenceTicks;
  return openTicks + fencedTicks(setting);
}

/**
 * A client pauses and waits for a fenced range. It is then refused, gets the map and asks again,
 * twice if the map changes. A scan may need a page for each row and each range.
 */
const waitTicks = (setting: Setting): number =>
  2 + fencedTicks(setting) + 2 * (retryTicks + 3 * roundTrip) + (scanRows + rangesMax) * roundTrip;

/** One move at a time. */
function operator({ isLoaded, state, random }: SoakView): readonly Event[] {
  const current = state<MapService>(service);
  if (!isLoaded || current === undefined || movingEpochs(current).length > 0) return [];
  const { ranges } = current.map;
  const cuts = ranges.slice(1).filter(({ owner }, at) => owner === ranges[at]?.owner);
  if (cuts.length > 0 && random.chance(0.5)) return [merge(random.pick(cuts).from)];
  const at = random.pick(keys);
  if (ranges.length < rangesMax && ranges.every(({ from }) => from !== at) && random.chance(0.3))
    return [split(at)];
  const { from, owner } = random.pick(ranges);
  return [move(random.pick(servers.filter((server) => server !== owner)), from)];
}

const abortTicks = (setting: Setting): number => moveTicks(setting) + tellTicks;

function idleServers({ state }: SoakView): readonly string[] {
  const { ranges } = (state(service) as MapService).map;
  return servers.filter((one) => ranges.every(({ owner, to }) => one !== owner && one !== to));
}

export const soak = defineSoak({
  draw: (fc) => fc.record({ batch: fc.constantFrom(1, 2, 4), hotKeys: fc.constantFrom(2, 6, 24) }),
  cluster: (setting) =>
    protocolFor({
      service,
      servers,
      clients,
      batch: setting.batch,
      lookAfter,
      giveUpAfter: abortTicks(setting),
    }),
  load({ setting, random, sequence, last }) {
    const value = `v${sequence}`;
    const key =
      keys[sequence] ?? random.pick(random.chance(0.8) ? keys.slice(0, setting.hotKeys) : keys);
    const previous = last?.operation as { type: string; key: string } | undefined;
    if (sequence < keys.length) return { type: 'put', key, value };
    if (previous?.type === 'get' && last?.outcome?.type === 'ok')
      return { type: 'cas', key: previous.key, from: last.outcome.output, to: value };
    if (random.chance(0.08)) return { type: 'scan', from: key, to: null, limit: scanRows };
    if (random.chance(0.15)) return { type: 'get', key };
    return { type: 'put', key, value: random.chance(0.1) ? null : value };
  },
  operator,
  operatorTicks,
  finalReads: ({ client }) =>
    client === 'c1' ? [{ type: 'scan', from: '', to: null, limit: 100 }] : [],
  condition: true,
  // The operator goes on moving ranges to it, and each such move is aborted.
  survives: [{ name: 'a server without ranges is down', kind: 'node down', among: idleServers }],
  recoversFrom: [
    'node down',
    'slow node',
    // Long enough for a move to be aborted.
    { kind: 'network outage', ticks: moveTicks({ batch: 1, hotKeys: 0 }) + 2 * operatorTicks },
    'packet loss',
  ],
  runs: 6,
  ticks: 100,
  settleTicks: moveTicks,
  timed: (setting) => [
    endsByDeadline,
    within<MapService>('a move ends in time, however busy its range is', {
      appliesTo: (_, node) => node === service,
      pending: movingEpochs,
      ticks: moveTicks(setting),
      needsNetwork: true,
    }),
  ],
  stress: { extended: true, build: rangePartitioning },
  bounds: {
    starvationTicks: waitTicks,
    recoveryTicks: (setting) => tellTicks + copyTicks + lookAfter + waitTicks(setting),
    // A move to a server that is down costs no availability.
    failoverTicks: waitTicks,
    errorRate: 0,
    errorRateWithFault: 0,
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    stateGrowth: 1.5,
    diskGrowth: 1.5,
  },
});
