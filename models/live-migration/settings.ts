/**
 * The services of random histories: instances, batch size, lag limit, timeout, the kind of
 * verification and the keys vary.
 */
import { defineSettings, nodeNames, similarNames, type World } from 'lockstep/model';
import { liveMigration } from '../../impl/live-migration/live-migration.ts';
import { servers } from './projection.ts';

/**
 * The keys of the fixed scope and of the specification. The last one is in the first piece of the
 * table.
 */
export const fixedKeys = ['k1', 'k2', 'client t'];

/** The first two share a piece of the table, and the third is in its last piece. */
const keysAtEdges = ['Aa', 'BB', 'aih'];

export const settings = defineSettings({
  histories: 55,
  draw: (fc) =>
    fc.record({
      instances: fc.constantFrom(2, 4),
      batch: fc.constantFrom(1, 2, 100),
      lagMax: fc.constantFrom(0, 1, 'default' as const),
      giveUpAfter: fc.constantFrom(13, 35, 100),
      compare: fc.constantFrom(true, true, true, false),
      keys: fc.oneof(fc.constant(keysAtEdges), similarNames(fc, 3)),
    }),
  scope({ instances, batch, lagMax, giveUpAfter, compare }) {
    const options = { batch, giveUpAfter, compare, ...(lagMax !== 'default' && { lagMax }) };
    return {
      protocol: liveMigration({ ...servers, instances: nodeNames('i', instances), ...options }),
      constants: { MaxLag: options.lagMax ?? 4 * batch },
    };
  },
});

/** The exhaustive scopes, whose network keeps every message, have one key, or one per instance. */
export function keysOf(world: World): readonly string[] {
  const few = world.protocol.clients.length < 2 ? ['k1'] : ['k1', 'k2'];
  return settings.of(world)?.keys ?? (world.options.network === 'set' ? few : fixedKeys);
}
