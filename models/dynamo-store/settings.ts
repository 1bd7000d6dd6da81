/** The drawn settings of random histories: other quorums, and a load that leaves time for tombstone collection. */
import {
  defineSettings,
  type Event,
  keyOf,
  nodeNames,
  openOperations,
  type World,
} from 'lockstep/model';
import { dynamoStore } from '../../impl/dynamo-store/dynamo-store.ts';
import type { Replica } from '../../impl/dynamo-store/replica.ts';
import { replicasOf } from './operations.ts';
import { kindMax, usual } from './scopes.ts';
import { anything, get, put } from './workload.ts';

export const settings = defineSettings({
  histories: 8,
  draw: (fc) =>
    fc.record({
      quorums: fc.constantFrom(
        { replicas: 2, readQuorum: 1, writeQuorum: 2 },
        { replicas: 2, readQuorum: 2, writeQuorum: 1 },
        { replicas: 3, readQuorum: 1, writeQuorum: 3 },
        { replicas: 4, readQuorum: 3, writeQuorum: 2 },
      ),
      load: fc.constantFrom('sparse', 'sparse', 'dense'),
    }),
  scope({ quorums: { replicas: count, readQuorum, writeQuorum }, load }) {
    const replicas = nodeNames('n', count);
    return {
      protocol: dynamoStore({ ...usual, replicas, readQuorum, writeQuorum }),
      workload: load === 'sparse' ? sparse : anything({ callsMax: 8, kindMax }),
      crashable: [...replicas, ...usual.spares],
      constants: { Replica: new Set(replicas), ReadQuorum: readQuorum, WriteQuorum: writeQuorum },
    };
  },
});

/**
 * One call at a time, and only while the replicas are at rest or their floors differ. A dense load keeps the Merkle roots
 * apart, so that no floor rises before the history ends.
 */
function sparse(world: World): readonly Event[] {
  const { history, nodes } = world;
  if (history.length >= kindMax || openOperations(world).length > 0) return [];
  const replicas = replicasOf(world).flatMap((name) => (nodes.get(name)?.state ?? []) as Replica[]);
  const floors = new Set(replicas.map(({ floor }) => keyOf(floor)));
  if (floors.size === 1 && replicas.some(({ behind }) => behind.length > 0)) return [];
  const value = `alice ${history.length + 1}`;
  return [
    put('alice', null),
    put('alice', null, { strong: true }),
    put('alice', value),
    put('alice', value),
    get('alice'),
  ];
}
