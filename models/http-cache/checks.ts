/**
 * The properties of a cluster with given options: its limits and durations, and the step properties
 * of its nodes.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  nodeInvariant,
  notBefore,
  type Protocol,
  type TimedProperty,
  type TimedStep,
  within,
  withSetup,
} from 'lockstep/model';
import type { Cache } from '../../impl/http-cache/cache-state.ts';
import { type HttpCacheOptions, httpCache } from '../../impl/http-cache/http-cache.ts';
import type { Origin } from '../../impl/http-cache/origin.ts';
import { honestAge } from '../lib/honest-age.ts';
import { observing } from '../lib/observing.ts';
import { cacheProperties, sent } from './cache-properties.ts';
import { originProperties } from './origin-properties.ts';

export const secondTicks = 90;
export const defaultTimeoutTicks = 1000;

/** A browser outwaits the proxy, which may have a stale page after its second timeout. */
export const browserTimeoutOf = (timeoutTicks: number): number => 2 * timeoutTicks + secondTicks;

const isCache = (_: unknown, node: string): boolean => node !== 'origin';

const advances = ({ before, after }: TimedStep<Origin>): boolean =>
  before !== undefined && after !== undefined && before.date !== after.date;

/** Otherwise a user could get the response to another user's request from before a restart. */
const uniqueIds = observing('a cache never uses the id of a request again', () => {
  const used = new Set<string>();
  return (step) => {
    for (const { source, id } of sent(step, 'Request')) {
      if (used.has(`${source} ${id}`)) return `${source} uses ${id} twice`;
      used.add(`${source} ${id}`);
    }
    return true;
  };
});

/** Otherwise pages would expire early. The clock is read in whole ticks. */
const steadyClock = observing('a cache counts no more seconds than have passed', () => (step) => {
  const { now } = (step.after ?? {}) as Partial<Cache>;
  return now === undefined ? undefined : now * secondTicks <= step.at + 1 || `it is at ${now} s`;
});

function timedOf(timeoutTicks: number): readonly TimedProperty[] {
  const request = {
    appliesTo: isCache,
    pending: ({ open }: Cache) => open.keys(),
    ticks: ({ self }: Cache) => (self === 'proxy' ? timeoutTicks : browserTimeoutOf(timeoutTicks)),
  };
  return [
    within<Cache>('an upstream request ends within its timeout', request),
    notBefore<Cache>('an upstream request does not time out early', {
      ...request,
      forbids: ({ event }) => event.type === 'timer' && /^wait (.*)/.exec(event.timer)?.[1],
    }),
    // A request waits for at most one request of another user, and then for its own.
    within<Cache>('the proxy answers every request within two timeouts', {
      appliesTo: (_, node) => node === 'proxy',
      pending: ({ open }) =>
        [...open.values()].flatMap(({ askers }) => askers.map(({ node, id }) => `${node} ${id}`)),
      ticks: 2 * timeoutTicks,
    }),
    within<Origin>("the origin's date advances every second", {
      pending: ({ date, secondsMax }) => date < secondsMax && `second ${date}`,
      ticks: secondTicks,
    }),
    notBefore<Origin>("the origin's date advances at most once in a second", {
      opens: advances,
      forbids: advances,
      ticks: secondTicks,
    }),
  ];
}

/** Lets the properties find the options of a run. */
export function build(options: HttpCacheOptions): Protocol {
  return withSetup(httpCache(options), options);
}

export function checks({
  capacity,
  timeoutTicks = defaultTimeoutTicks,
}: HttpCacheOptions): NodeChecks {
  return {
    invariants: [
      nodeInvariant<Cache>(
        'pages, their variants and the eviction queue fit the capacity',
        isCache,
        ({ pages, queue }) =>
          Math.max(pages.size, queue.size) <= capacity &&
          [...pages.values()].every(({ length }) => length <= capacity),
      ),
    ],
    stepProperties: [...cacheProperties, ...originProperties, durableBeforeSent()],
    timed: [...timedOf(timeoutTicks), uniqueIds, honestAge, steadyClock],
  };
}
