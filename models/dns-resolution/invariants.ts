/** Properties of the resolver for all names; the specification looks at one. */
import { nodeInvariant } from 'lockstep/model';
import type { Resolver } from '../../impl/dns-resolution/resolver.ts';

const isResolver = (_state: Resolver, node: string): boolean => node === 'resolver';

export const invariants = [
  nodeInvariant<Resolver>(
    'the cache and the open questions fit the capacity',
    isResolver,
    ({ cache, questions, setting }) => Math.max(cache.size, questions.size) <= setting.capacity,
  ),
  nodeInvariant<Resolver>('a record with a TTL of 0 is not cached', isResolver, ({ cache }) =>
    [...cache.values()].every(({ record }) => record.ttl > 0),
  ),
  nodeInvariant<Resolver>(
    'a question ends after its last timeout',
    isResolver,
    ({ questions, now, setting: { patience, triesMax } }) =>
      [...questions.values()].every(
        ({ askedAt, tries }) => now - askedAt < patience && tries <= triesMax,
      ),
  ),
];
