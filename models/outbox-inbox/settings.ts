/** The settings that random histories and the soak draw. Every option varies. */
import {
  defineSettings,
  type FastCheck,
  nodeNames,
  similarNames,
  type World,
} from 'lockstep/model';
import {
  type Cluster,
  documented,
  fixed,
  protocolFor,
  refined,
  refinedInbox,
  refinedTail,
} from './scopes.ts';

export const drawCluster = (fc: FastCheck) =>
  fc.record<Cluster>({
    capture: fc.constantFrom('polling', 'tailing'),
    delivery: fc.constantFrom('pull', 'push', 'pull'),
    backlogMax: fc.constantFrom(1, 2, 1_000),
    ticks: fc.constantFrom(documented.ticks, {
      transaction: 5,
      retry: 14,
      again: 7,
      visibility: 12,
    }),
    batch: fc.constantFrom(1, 2, 16),
    relays: fc.constantFrom(1, 2, 3),
    orders: fc.oneof(similarNames(fc, 3), fc.constant(['__proto__', '', '1'])),
  });

export const settings = defineSettings({
  histories: 84,
  draw: drawCluster,
  scope: (cluster) => ({
    protocol: protocolFor(cluster),
    // One relay is enough.
    survives: cluster.relays > 1 ? [nodeNames('relay', cluster.relays - 1)] : [],
    constants: { Tailing: cluster.capture === 'tailing' },
  }),
});

export function ordersOf(world: World): readonly string[] {
  const { protocol } = world;
  if (protocol.clients.length > 0) return (settings.of(world) ?? fixed).orders;
  return [refined, refinedInbox, refinedTail].includes(protocol) ? ['o1'] : ['o1', 'o2'];
}
