/** Properties that cover every range and key, while the specification looks at one, and the durations of a move. */
import {
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { MapService } from '../../impl/range-partitioning/map-service.ts';
import { keyOf, type Message } from '../../impl/range-partitioning/message.ts';
import { rangeAt, rangeOf } from '../../impl/range-partitioning/shard-map.ts';
import { type Server, versionOf } from '../../impl/range-partitioning/shards.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer, messageReaders, persistsFirst } from '../lib/step-io.ts';
import { serverOf, service } from './projection.ts';
import { isClient, isServer } from './settings.ts';

const { received, sent } = messageReaders<Message>();

export const [retryTicks, copyTicks, tellTicks, fenceTicks] = [5, 5, 10, 50];

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<MapService>(
    'the ranges cover all keys in order, each with an epoch of its own',
    (_, node) => node === service,
    ({ map: { ranges, version } }) =>
      new Set(ranges.map(({ epoch }) => epoch)).size === ranges.length &&
      ranges.every(({ from, epoch }, at) => {
        const isInOrder = at === 0 ? from === '' : from > (ranges[at - 1]?.from ?? '');
        return isInOrder && epoch <= version;
      }),
  ),
];

function isHandedOver(step: NodeStep<Server>): boolean | string {
  const { map, fenced, entries } = step.after;
  const range = rangeOf(map, sent(step, 'Ready')[0]?.epoch ?? 0);
  if (!range?.to || !fenced.has(range.epoch)) return 'the range is not fenced';
  const next = serverOf(step.world, range.to);
  // The next owner may have heard that the move is over, and have passed the range on.
  if (next.map.version > map.version && rangeOf(next.map, range.epoch) === undefined) return true;
  const [lacking] = [...entries.values()]
    .flatMap((piece) => [...piece])
    .filter(([name, { version }]) => {
      const key = keyOf(name);
      return key !== undefined && rangeAt(map, key) === range && versionOf(next, name) < version;
    });
  return lacking === undefined || `${range.to} lacks "${lacking[0]}"`;
}

export const stepProperties: readonly StepProperty[] = [
  stepProperty<Server>(
    'Ready is sent only for a fenced range of which the next owner has every key',
    (step) => sent(step, 'Ready').length > 0,
    isHandedOver,
  ),
  stepProperty<Server>(
    'an acknowledgement causes a Copy only if it shortens the backlog',
    (step) => received(step, 'Copied') !== undefined && sent(step, 'Copy').length > 0,
    ({ before, after }) => !sameData(before.unsent, after.unsent),
  ),
  stepProperty<Server>(
    'a Copy has at most one batch',
    (step) => sent(step, 'Copy').length > 0,
    (step) => sent(step, 'Copy').every(({ entries }) => entries.length <= step.after.setting.batch),
  ),
  stepProperty<Server>(
    'a server makes its entries, its map and its fences durable before it sends anything',
    ({ node, before, after }) =>
      isServer(node) && (before.entries !== after.entries || before.fenced !== after.fenced),
    persistsFirst,
  ),
];

export function movingEpochs({ map }: MapService): readonly number[] {
  return map.ranges.filter(({ to }) => to !== null).map(({ epoch }) => epoch);
}

export const timed: readonly TimedProperty[] = [
  within<MapService>('a move is committed or given up within giveUpAfter', {
    appliesTo: (_, node) => node === service,
    pending: movingEpochs,
    ticks: ({ setting }) => setting.giveUpAfter,
  }),
  within<Server>('the owner of a range that moves sends a Copy in every period', {
    appliesTo: (_, node) => isServer(node),
    pending: ({ unsent }) => unsent.keys(),
    closes: (step) => sent(step, 'Copy').map(({ epoch }) => epoch),
    ticks: copyTicks,
  }),
  ...retriesEvery(retryTicks, isClient),
];

/** Short histories seldom decide the lower bound that is added here, so only the soak checks it. */
export const timedInSoak: readonly TimedProperty[] = [
  ...timed,
  notBefore<MapService>('a move is not given up before giveUpAfter', {
    appliesTo: (_, node) => node === service,
    pending: movingEpochs,
    forbids: (step) =>
      isTimer(step, 'give-up') &&
      step.before &&
      movingEpochs(step.before).filter((epoch) => step.after && !rangeOf(step.after.map, epoch)),
    ticks: ({ setting }) => setting.giveUpAfter,
  }),
];
