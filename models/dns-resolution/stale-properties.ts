/** When the resolver uses an expired record: after every kind of failure, and never instead of a lookup (RFC 8767, section 5). */
import { type NodeStep, type StepProperty, stepProperty, timeOf } from 'lockstep/model';
import { store } from '../../impl/dns-resolution/cache.ts';
import type { DnsRecord, Message } from '../../impl/dns-resolution/message.ts';
import type { Lookup, Resolver } from '../../impl/dns-resolution/resolver.ts';
import { messageReaders } from '../lib/step-io.ts';

const { sent } = messageReaders<Message>();

/** Few lookups that fail have a stale answer, so the step is repeated with one in the cache. */
function wouldServeStale(
  step: NodeStep<Resolver>,
  [key, { question, waiters }]: readonly [string, Lookup],
): boolean {
  const { node, event, world, before, after } = step;
  const record: DnsRecord = { name: question.name, content: { type: 'none' }, ttl: 1, serial: -1 };
  const cache = store(before.cache, [key, { record, until: after.now }], Number.POSITIVE_INFINITY);
  const [program, state, time] = [
    world.protocol.program(node),
    { ...before, cache },
    timeOf(world, node),
  ];
  const repeated =
    event.type === 'deliver'
      ? program.receive(state, event.message, time)
      : program.timeout?.(state, 'clock', time);
  if (repeated === undefined) return false;
  // The step may replace, evict or purge the record. Or the record displaces a delegation, and the lookup goes on.
  const next = repeated.state as Resolver;
  if (next.cache.entries.get(key)?.record !== record || next.lookups.has(key)) return true;
  const replies = sent({ event, effects: repeated.effects }, 'Resolved');
  return [...waiters.keys()].every((stub) =>
    replies.some(({ dest, records }) => dest === stub && records.at(-1)?.serial === record.serial),
  );
}

/** The lookups that query a server without glue in this step. The attacker's subzones are left out: there an address lookup can fail at once. */
function queriedWithoutGlue({ node, before, after }: NodeStep<Resolver>): readonly Lookup[] {
  if (node !== 'resolver') return [];
  return [...after.lookups].flatMap(([key, lookup]) => {
    const { query, server, zone } = lookup;
    const isNew = query !== undefined && query !== before.lookups.get(key)?.query;
    return isNew && server.address === undefined && after.setting.zones.has(zone) ? [lookup] : [];
  });
}

export const staleProperties: readonly StepProperty[] = [
  stepProperty<Resolver>(
    'a lookup that ends in SERVFAIL would have served a stale answer',
    (step) => sent(step, 'Resolved').some(({ records }) => records.length === 0),
    (step) =>
      [...step.before.lookups]
        .filter(([key]) => !step.after.lookups.has(key))
        .every((ended) => wouldServeStale(step, ended)),
  ),
  stepProperty<Resolver>(
    'the address of a server without glue is fresh, or the result of a lookup',
    (step) => queriedWithoutGlue(step).length > 0,
    (step) =>
      queriedWithoutGlue(step).every(({ server }) => {
        const key = `A ${server.name}`;
        const { cache, now } = step.after;
        return step.before.lookups.has(key) || now < (cache.entries.get(key)?.until ?? now);
      }),
  ),
];
