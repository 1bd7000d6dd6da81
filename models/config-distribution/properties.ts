/**
 * The requirements that the specifications do not see: answers to calls, bounded staleness,
 * constant work, and the choice of stores.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  type NodeStep,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Config } from '../../impl/config-distribution/config.ts';
import type { ControlPlane } from '../../impl/config-distribution/control-plane.ts';
import type { Message, Publish } from '../../impl/config-distribution/message.ts';
import type { ProxyState } from '../../impl/config-distribution/proxy.ts';
import type { Store } from '../../impl/config-distribution/store.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { bytesOf, type Cluster, control } from './scopes.ts';

const { sent } = messageReaders<Message>();

export const delayTicks = 1;

/** An upload and its delay, then a poll and its round trip. */
export const stalenessTicks = ({ uploadTicks, pollTicks }: Cluster): number =>
  uploadTicks + pollTicks + 3 * delayTicks;

const operationOf = <Operation>({ event }: NodeStep): Operation =>
  (event as { operation: Operation }).operation;

function changed({ version, entries }: Config, { changes }: Publish): Config {
  const merged = [...new Map([...entries, ...changes])];
  const present = merged.filter((entry): entry is [string, string] => entry[1] !== null);
  return { version: version + 1, entries: new Map(present) };
}

export const fileBytes = ({ version, entries }: Config): number =>
  8 + bytesOf(JSON.stringify([version, [...entries]]));

/** A fault or a corruption starts the wait again. */
function boundedStaleness(cluster: Cluster): TimedProperty {
  return {
    name: 'every proxy has a version within one upload period and one poll period',
    needsNetwork: true,
    observe() {
      let waits: { readonly proxy: string; readonly version: number; readonly at: number }[] = [];
      let calmSince = 0;
      const counts = { triggered: 0, decided: 0 };
      const open = (proxy: string, version: number, at: number): void => {
        waits.push({ proxy, version, at });
        counts.triggered += 1;
      };
      return {
        counts: () => counts,
        disturbed(at) {
          calmSince = at;
        },
        step({ at, node, event, before, after }) {
          if (event.type === 'input' || event.type === 'restart') calmSince = at;
          if (node === control && event.type === 'call' && after !== undefined) {
            const { version } = (after as ControlPlane).published;
            if (version > (before as ControlPlane).published.version)
              for (const proxy of cluster.proxies) open(proxy, version, at);
          }
          const seen = (after as Partial<ProxyState> | undefined)?.seen?.version ?? 0;
          const left = waits.filter(({ proxy, version }) => proxy !== node || version > seen);
          counts.decided += waits.length - left.length;
          waits = left;
          return undefined;
        },
        advance(now) {
          const [oldest] = waits;
          if (oldest === undefined) return undefined;
          if (now <= Math.max(oldest.at, calmSince) + stalenessTicks(cluster)) return undefined;
          return `${oldest.proxy} lacks version ${oldest.version} of t=${oldest.at} at t=${now}`;
        },
      };
    },
  };
}

function stepPropertiesOf({ mode, stores, snapshotBytes }: Cluster): readonly StepProperty[] {
  return [
    durableBeforeSent(),
    stepProperty<ControlPlane>(
      'a publication fails exactly if the snapshot would be too large',
      (step) => step.node === control && step.event.type === 'call',
      (step) => {
        const fits = fileBytes(changed(step.before.published, operationOf(step))) <= snapshotBytes;
        return outcomeIn(step)?.type === (fits ? 'ok' : 'fail');
      },
    ),
    stepProperty(
      'an upload sends `snapshotBytes` to every store',
      (step) => sent(step, 'Put').length > 0,
      (step) =>
        stores.every((store) =>
          sent(step, 'Put').some(
            ({ dest, file }) => dest === store && bytesOf(file) === snapshotBytes,
          ),
        ),
    ),
    stepProperty(
      'without deltas no poll is conditional, so the load does not follow the changes',
      (step) => sent(step, 'Get').length > 0,
      (step) =>
        mode === 'deltas' || sent(step, 'Get').every(({ ifNoneMatch }) => ifNoneMatch === 0),
    ),
    stepProperty<Store | ProxyState>(
      'a node writes to its disk only when its state changes',
      ({ event, effects }) => event.type === 'deliver' && effects[0]?.kind === 'persist',
      ({ before, after }) => !sameData(before, after),
    ),
  ];
}

export function checks(cluster: Cluster): NodeChecks {
  const { stores, proxies, pollTicks } = cluster;
  return {
    stepProperties: stepPropertiesOf(cluster),
    timed: [
      boundedStaleness(cluster),
      within<ProxyState>('a proxy polls every store', {
        appliesTo: (_, node) => proxies.includes(node),
        pending: () => stores,
        closes: (step) => sent(step, 'Get').map(({ dest }) => dest),
        ticks: 2 * stores.length * pollTicks,
      }),
    ],
  };
}
