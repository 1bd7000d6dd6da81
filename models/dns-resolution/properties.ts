/**
 * Properties of the resolver and the secondaries for all names. Each specification follows only
 * one.
 */
import {
  durableBeforeSent,
  type NodeStep,
  nodeInvariant,
  sameData,
  stepProperty,
} from 'lockstep/model';
import type { Primary } from '../../impl/dns-resolution/authority.ts';
import { isDelegation, keyOfQuestion, type Message } from '../../impl/dns-resolution/message.ts';
import type { Lookup, Resolver } from '../../impl/dns-resolution/resolver.ts';
import type { Secondary } from '../../impl/dns-resolution/secondary.ts';
import { messageReaders } from '../lib/step-io.ts';
import { attacker } from './attacker.ts';
import { authoritiesOf } from './setup.ts';

const { received, sent } = messageReaders<Message>();
const isResolver = (_state: Resolver, node: string): boolean => node === 'resolver';
const atResolver = ({ node }: NodeStep): boolean => node === 'resolver';
const all = ({ lookups }: Resolver): readonly Lookup[] => [...lookups.values()];
const keyOf = ({ question }: Lookup): string => keyOfQuestion(question);

/** The lookups that this one waits for, in order. It stops after more than any limit allows. */
function chainOf(state: Resolver, lookup: Lookup | undefined, left = 40): readonly Lookup[] {
  if (lookup === undefined || left === 0) return [];
  if (lookup.query !== undefined) return [lookup];
  const next = state.lookups.get(`A ${lookup.server.name}`);
  const isRegistered = next?.dependents.includes(keyOf(lookup));
  return [lookup, ...chainOf(state, isRegistered ? next : undefined, left - 1)];
}

/** The key of the lookup that this step answers with a TTL of 0. */
function supersededIn(step: NodeStep<Resolver>): string | undefined {
  const response = received(step, 'Answer');
  if (response === undefined || step.after === step.before) return undefined;
  const isUncacheable = response.records.some((one) => one.ttl === 0 && !isDelegation(one));
  return isUncacheable ? keyOfQuestion(response) : undefined;
}

export const invariants = [
  nodeInvariant<Resolver>(
    'a cached delegation has all servers of its zone',
    isResolver,
    ({ cache, setting }) =>
      [...setting.zones].every(
        ([zone, { length }]) =>
          (cache.entries.get(`NS ${zone}`)?.delegation?.servers.length ?? length) === length,
      ),
  ),
  nodeInvariant<Resolver>('the tables of the resolver are bounded', isResolver, (state) => {
    const { cache, setting, failures } = state;
    const forStubs = all(state).filter(({ depth }) => depth === 0);
    const { size } = cache.entries;
    return (
      Math.max(size, forStubs.length) <= setting.capacity &&
      state.lookups.size <= (setting.depthMax + 1) * forStubs.length &&
      Math.max(cache.byExpiry.size, cache.byPosition.size) <= size &&
      failures.length <= setting.failuresMax &&
      all(state).every(
        ({ untried, depth }) => untried.length < setting.recordsMax && depth <= setting.depthMax,
      )
    );
  }),
  nodeInvariant<Resolver>('a record with a TTL of 0 is not cached', isResolver, ({ cache }) =>
    [...cache.entries.values()].every(({ record }) => record.ttl > 0),
  ),
  nodeInvariant<Resolver>('every lookup waits for a query, within its tries', isResolver, (state) =>
    all(state).every((lookup) => {
      const query = chainOf(state, lookup).at(-1)?.query;
      return query !== undefined && lookup.tries <= state.setting.triesMax;
    }),
  ),
  nodeInvariant<Resolver>('a query goes to a server of a zone of its name', isResolver, (state) =>
    all(state).every(({ question: { name }, zone, server, query }) => {
      const { zones, hostnames } = state.setting;
      if (zone !== '' && !`.${name}`.endsWith(`.${zone}`)) return false;
      if (query === undefined) return true;
      const isNamed = (hostnames.get(query.address) ?? query.address) === server.name;
      if (zones.has(zone))
        return zones.get(zone)?.includes(query.address) && (zone === '' || isNamed);
      // The attacker delegates its subzones to host names, and must not choose the address of one
      // in another zone.
      const isOwn = authoritiesOf(server.name, zones).includes(attacker);
      return isOwn || query.address !== attacker;
    }),
  ),
  nodeInvariant<Primary>(
    'a primary indexes each name once',
    (state) => state !== null && 'changes' in state,
    ({ changes, served }) => changes.size === served.names.size,
  ),
];

function deepestFreshZone({ cache, now }: Resolver, name: string): string {
  const labels = name.split('.');
  const suffixes = labels.map((_, from) => labels.slice(from).join('.'));
  return suffixes.find((zone) => now < (cache.entries.get(`NS ${zone}`)?.until ?? now)) ?? '';
}

const stubsIn = (state: Resolver): readonly string[] =>
  all(state).flatMap(({ waiters }) => [...waiters.values()].map((w) => `${w.stub} ${w.number}`));

export const stepProperties = [
  stepProperty<Resolver>(
    'a response does not renew the delegation of its own zone',
    (step) => received(step, 'Answer') !== undefined,
    (step) => {
      const lookup = step.before.lookups.get(
        keyOfQuestion(received(step, 'Answer') ?? { name: '' }),
      );
      const [was, is] = [step.before, step.after].map(({ cache }) =>
        cache.entries.get(`NS ${lookup?.zone}`),
      );
      return is === undefined || is.position === was?.position;
    },
  ),
  stepProperty<Resolver>('a reply has at most recordsMax records', atResolver, (step) =>
    sent(step, 'Resolved').every(({ records }) => records.length <= step.after.setting.recordsMax),
  ),
  stepProperty<Resolver>(
    'a stub is answered or keeps waiting, unless the table is full',
    atResolver,
    (step) => {
      const { before, after } = step;
      const request = received(step, 'Resolve');
      const { capacity, questionsMax } = after.setting;
      if (after.lookups.size >= capacity || after.asked >= questionsMax) return true;
      // A request replaces an earlier one of that stub. Within a tick the table may have been full
      // for a while.
      if (step.event.type === 'timer' && before.lookups.size > 1) return true;
      const wanted = request ? [`${request.source} ${request.number}`] : stubsIn(before);
      const served = [
        ...stubsIn(after),
        ...sent(step, 'Resolved').map((r) => `${r.dest} ${r.number}`),
      ];
      const stubOf = (text: string) => text.split(' ')[0];
      return wanted.every((one) =>
        served.some((other) => (request ? other === one : stubOf(other) === stubOf(one))),
      );
    },
  ),
  stepProperty<Resolver>(
    'a fresh answer is served without a query, and a miss is looked up',
    (step) => received(step, 'Resolve') !== undefined,
    (step) => {
      const { before, after } = step;
      const key = keyOfQuestion(received(step, 'Resolve') ?? { name: '' });
      const entry = before.cache.entries.get(key);
      const isFresh = entry !== undefined && entry.until > after.now;
      if (isFresh)
        return entry.record.content.type === 'alias' || sent(step, 'Resolved').length === 1;
      return (
        sent(step, 'Resolved').every(({ records }) => records.length === 0) ||
        !after.lookups.has(key)
      );
    },
  ),
  stepProperty<Resolver>(
    'an entry stays until it is too stale or superseded, unless the cache is full',
    atResolver,
    (step) => {
      const { cache, setting, now } = step.after;
      return [...step.before.cache.entries].every(([key, { until, position }]) => {
        const isTooStale = now >= until + setting.staleMax;
        if (key === supersededIn(step)) return !cache.entries.has(key);
        if (isTooStale && now > step.before.now)
          return cache.entries.get(key)?.position !== position;
        return cache.entries.has(key) || isTooStale || cache.entries.size === setting.capacity;
      });
    },
  ),
  stepProperty<Resolver>(
    'a lookup begins at the deepest zone whose delegation is fresh',
    (step) => sent(step, 'Question').length > 0,
    ({ before, after }) =>
      [...after.lookups].every(
        ([key, { zone, question }]) =>
          before.lookups.has(key) || zone === deepestFreshZone(after, question.name),
      ),
  ),
  stepProperty<Resolver>(
    'a lame server is left at once if there is another',
    (step) => received(step, 'Answer')?.records.length === 0,
    (step) => {
      const { id, name } = received(step, 'Answer') ?? {};
      const isLame = (one: Lookup) => one.query?.id === id && one.question.name === name;
      return !all(step.after).some((one) => isLame(one) && one.untried.length > 0);
    },
  ),
  durableBeforeSent(),
  stepProperty<Resolver>(
    'a lookup that fails serves the stale answer',
    ({ node, event }) => node === 'resolver' && event.type === 'timer',
    (step) =>
      all(step.before).every((lookup) => {
        const stale = step.after.cache.entries.get(keyOf(lookup))?.record;
        if (step.after.lookups.has(keyOf(lookup)) || !stale || stale.content.type === 'alias')
          return true;
        return [...lookup.waiters.values()].every(({ stub }) =>
          sent(step, 'Resolved').some(
            ({ dest, records }) =>
              dest === stub && sameData(records.at(-1)?.content ?? 0, stale.content),
          ),
        );
      }),
  ),
  stepProperty<Primary>(
    'a primary notifies its secondaries of a change',
    ({ event, before, after }) => event.type === 'call' && after.served !== before.served,
    (step) =>
      [...step.after.setting.zones.values()]
        .flatMap(([primary, ...secondaries]) => (primary === step.node ? secondaries : []))
        .every((node) =>
          sent(step, 'Notify').some(
            ({ dest, serial }) => dest === node && serial === step.after.served.serial,
          ),
        ),
  ),
  stepProperty<Secondary>(
    'a notification of a newer serial starts a transfer, and never restarts one',
    (step) => (received(step, 'Notify')?.serial ?? 0) > step.before?.staged?.serial,
    ({ before: { isWaiting, number, refreshes, setting }, after }) =>
      isWaiting ? after.number === number : after.isWaiting || refreshes >= setting.refreshesMax,
  ),
];
