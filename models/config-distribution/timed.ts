/** The properties that need a clock: bounded staleness, constant work, and the load on each store. */
import { type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { ControlPlane } from '../../impl/config-distribution/control-plane.ts';
import type { Message } from '../../impl/config-distribution/message.ts';
import type { ProxyState } from '../../impl/config-distribution/proxy.ts';
import { messageReaders } from '../lib/step-io.ts';
import { bytesOf, type Cluster, control } from './scopes.ts';

const { sent } = messageReaders<Message>();

export const delayTicks = 1;

/** An upload and its delay, then a poll and its round trip. */
export const stalenessTicks = ({ uploadTicks, pollTicks }: Cluster): number =>
  uploadTicks + pollTicks + 3 * delayTicks;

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

/** A property of single steps that remembers earlier ones. `judge` gives undefined for a step that it does not apply to. */
function observing(
  name: string,
  start: () => (step: TimedStep) => true | string | undefined,
): TimedProperty {
  return {
    name,
    observe() {
      const judge = start();
      let count = 0;
      return {
        advance: () => undefined,
        counts: () => ({ triggered: count, decided: count }),
        step(step) {
          const result = judge(step);
          if (result !== undefined) count += 1;
          return result === true ? undefined : result;
        },
      };
    },
  };
}

/** A load meter. A step that a crash cut short is not measured. */
function constantUploads({ stores, snapshotBytes, uploadTicks }: Cluster): TimedProperty {
  return observing('every store gets the same number of bytes in every period', () => {
    let last: number | undefined;
    return (step) => {
      if (step.node !== control) return undefined;
      if (step.after === undefined) last = undefined;
      const puts = sent(step, 'Put');
      if (puts.length === 0 || step.after === undefined) return undefined;
      const period = last === undefined ? uploadTicks : step.at - last;
      last = step.at;
      const work = puts.map(({ dest, file }) => `${bytesOf(file)} to ${dest}`).sort();
      const isConstant = `${work}` === `${stores.map((store) => `${snapshotBytes} to ${store}`)}`;
      return (isConstant && Math.abs(period - uploadTicks) < 0.01) || `${work} after ${period}`;
    };
  });
}

/** Counts the proxies that started in one tick, by the tick of a poll and by the store of their first poll. */
function spreadPolls({ proxies, stores, pollTicks }: Cluster): TimedProperty {
  return observing('proxies that start together spread their polls over time and stores', () => {
    const startedAt = new Map<string, number>();
    const pollers = new Map<string, Set<string>>();
    const hasPolled = new Set<string>();
    const count = (key: string, proxy: string): number => {
      const group = (pollers.get(key) ?? new Set<string>()).add(proxy);
      pollers.set(key, group);
      return group.size;
    };
    return (step) => {
      const { node, at } = step;
      if (step.event.type === 'restart') {
        startedAt.set(node, at);
        hasPolled.delete(node);
      }
      const [request] = sent(step, 'Get');
      if (request === undefined) return undefined;
      const start = startedAt.get(node) ?? 0;
      const inTick = count(`${start} ${at}`, node);
      const atStore = hasPolled.has(node) ? 0 : count(`${start} ${request.dest}`, node);
      hasPolled.add(node);
      if (inTick > Math.ceil(proxies.length / pollTicks)) return `${inTick} polls at t=${at}`;
      return atStore <= Math.ceil(proxies.length / stores.length) || `${atStore} at one store`;
    };
  });
}

export function timedOf(cluster: Cluster): readonly TimedProperty[] {
  const { stores, proxies, pollTicks } = cluster;
  return [
    boundedStaleness(cluster),
    constantUploads(cluster),
    spreadPolls(cluster),
    within<ProxyState>('a proxy polls every store in turn', {
      appliesTo: (_, node) => proxies.includes(node),
      pending: () => stores,
      closes: (step) => sent(step, 'Get').map(({ dest }) => dest),
      ticks: stores.length * pollTicks,
    }),
  ];
}
