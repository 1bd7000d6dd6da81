/**
 * The durations of name resolution, and the cost of a lookup. The first two properties compare
 * messages, and do not look into any node.
 */
import {
  keyOf,
  notBefore,
  sameData,
  type TimedProperty,
  type TimedStep,
  within,
} from 'lockstep/model';
import type { DnsRecord, Message } from '../../impl/dns-resolution/message.ts';
import type { Setting } from '../../impl/dns-resolution/options.ts';
import type { Resolver } from '../../impl/dns-resolution/resolver.ts';
import type { Secondary } from '../../impl/dns-resolution/secondary.ts';
import { observing } from '../lib/observing.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { authoritiesOf } from './setup.ts';

const { received, sent } = messageReaders<Message>();
const identityOf = ({ name, content, serial }: DnsRecord): string => keyOf([name, content, serial]);

/**
 * The resolver counts whole seconds, so a TTL may end up to one second late. A TTL of 0 guarantees
 * nothing.
 */
function honestTtl({ zones, secondTicks }: Setting): TimedProperty {
  return observing('a record is from an authoritative server, and expires when that said', () => {
    const expiries = new Map<string, number>();
    const problemOf = (record: DnsRecord, at: number): string | undefined => {
      const expiry = expiries.get(identityOf(record));
      const what = `${keyOf(record.content)} for ${record.name}`;
      if (expiry === undefined) return `${what} is not from an authoritative server`;
      const excess = at + record.ttl * secondTicks - expiry;
      if (record.ttl === 0 || excess <= secondTicks) return undefined;
      return `${what} has a TTL of ${record.ttl} s, which ends ${Math.floor(excess)} ticks late`;
    };
    return (step) => {
      for (const record of sent(step, 'Answer').flatMap(({ records }) => records))
        if (authoritiesOf(record.name, zones).includes(step.node))
          expiries.set(identityOf(record), step.at + record.ttl * secondTicks);
      const records = sent(step, 'Resolved').flatMap((reply) => reply.records);
      if (records.length === 0) return undefined;
      return records.map((one) => problemOf(one, step.at)).find(Boolean) ?? true;
    };
  });
}

/** The copy may be a retry interval old when it arrives, and is then served until it expires. */
function boundedLag({ retry, expire, secondTicks }: Setting): TimedProperty {
  return observing('a secondary answers only from a recent and exact copy', () => {
    /** For each secondary and serial, when the primary last said that this is its serial. */
    const confirmed = new Map<string, number>();
    return (step) => {
      for (const { dest, serial, isLast } of sent(step, 'Transfer'))
        if (isLast) confirmed.set(`${dest} ${serial}`, step.at);
      const served = isSecondary(step.after) ? step.after.served : undefined;
      if (served === undefined || sent(step, 'Answer').length === 0) return undefined;
      const age = step.at - (confirmed.get(`${step.node} ${served.serial}`) ?? -Infinity);
      return age <= (retry + expire) * secondTicks + 1 || `its copy is ${age} ticks old`;
    };
  });
}

/**
 * The lookups that this step starts for stubs. A CNAME may start one under the key of one that has
 * just ended, but with other waiters.
 */
function stubLookupsStarted(step: TimedStep): number {
  const [before, after] = [step.before, step.after] as [Resolver | undefined, Resolver];
  return [...after.lookups].filter(([key, { depth, waiters }]) => {
    const earlier = before?.lookups.get(key);
    if (depth > 0 || earlier === undefined) return depth === 0;
    if (received(step, 'Resolve') !== undefined) return false;
    return ![...earlier.waiters].some(([stub, waiter]) => sameData(waiters.get(stub), waiter));
  }).length;
}

/**
 * Counts the queries on the network, since the resolver was last idle. Concurrent lookups share
 * nested ones, so their limits add up.
 */
function boundedQueries({ queriesMax }: Setting): TimedProperty {
  return observing('a lookup and its nested lookups send at most queriesMax queries', () => {
    let lookups = 0;
    let queries = 0;
    return (step) => {
      if (step.node !== 'resolver' || step.after === undefined) return undefined;
      if (!(step.before as Resolver | undefined)?.lookups.size) [lookups, queries] = [0, 0];
      lookups += stubLookupsStarted(step);
      const { length } = sent(step, 'Question');
      if (length === 0) return undefined;
      queries += length;
      return (
        queries <= lookups * queriesMax || `query ${queries} exceeds ${lookups} × ${queriesMax}`
      );
    };
  });
}

const isSecondary = (state: unknown): state is Secondary =>
  typeof state === 'object' && state !== null && 'staged' in state;

const queriesOf = (state: Resolver | undefined): readonly string[] =>
  [...(state?.lookups.values() ?? [])].flatMap(({ query }) => (query ? query.id + query.port : []));

function ofQueries({ timeout, secondTicks }: Setting): readonly TimedProperty[] {
  const rule = {
    appliesTo: (_: Resolver, node: string) => node === 'resolver',
    pending: queriesOf,
  };
  return [
    // The clock is read in whole ticks.
    within<Resolver>('a query ends within its timeout', {
      ...rule,
      ticks: timeout * secondTicks + 1,
    }),
    notBefore<Resolver>('a query times out at most one second early', {
      appliesTo: rule.appliesTo,
      opens: (step) => sent(step, 'Question').map(({ id, port }) => id + port),
      forbids: (step) =>
        isTimer(step, 'clock') &&
        step.after !== undefined &&
        queriesOf(step.before).filter((query) => !queriesOf(step.after).includes(query)),
      ticks: (timeout - 1) * secondTicks,
    }),
  ];
}

function ofSecondaries(setting: Setting): readonly TimedProperty[] {
  const { refresh, retry, expire, secondTicks, refreshesMax } = setting;
  type Step = TimedStep<Secondary>;
  const completes = (step: Step): boolean =>
    received(step, 'Transfer')?.isLast === true && step.after?.staged !== step.before?.staged;
  const interval = ({ isWaiting }: Secondary) => (isWaiting ? retry : refresh) * secondTicks;
  const appliesTo = isSecondary;
  return [
    boundedLag(setting),
    within<Secondary>('a secondary retries and refreshes on time', {
      appliesTo,
      pending: ({ number, isWaiting, refreshes }) =>
        refreshes < refreshesMax && `${number} ${isWaiting}`,
      ticks: interval,
    }),
    notBefore<Secondary>('a copy does not expire early', {
      appliesTo,
      opens: completes,
      forbids: ({ before, after }) =>
        before?.served !== undefined && after !== undefined && !after.served,
      ticks: expire * secondTicks,
    }),
  ];
}

export function timedOf(setting: Setting): readonly TimedProperty[] {
  const hasSecondaries = [...setting.zones.values()].some((servers) => servers.length > 1);
  return [
    honestTtl(setting),
    boundedQueries(setting),
    ...ofQueries(setting),
    ...(hasSecondaries ? ofSecondaries(setting) : []),
  ];
}
