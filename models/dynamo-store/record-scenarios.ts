/** Scenarios in which a replica starts from records that random histories do not write. */
import { type Scenario, scenario } from 'lockstep/model';
import { dynamoStore } from '../../impl/dynamo-store/dynamo-store.ts';
import type { Replica } from '../../impl/dynamo-store/replica.ts';
import { DirectNode } from '../lib/direct-node.ts';

function keysAfter(...records: readonly unknown[]): () => string {
  return () => {
    const protocol = dynamoStore({ replicas: ['n1', 'n2', 'n3'], clients: ['alice'] });
    const { tree } = new DirectNode<never, Replica>(protocol, 'n1', records).state;
    return JSON.stringify([...tree.entries.values()].flatMap((leaf) => [...leaf.keys()]));
  };
}

const withoutVersions = (key: unknown) => ({
  type: 'entry',
  key,
  entry: { versions: [], context: { n2: 2 } },
});
const floorAt = (time: number) => ({ type: 'floor', floor: { n2: time } });

export const recordScenarios: readonly Scenario[] = [
  scenario('an entry without versions is collected like a tombstone')
    .from('the documentation of `collect`')
    .expect(keysAfter(withoutVersions('x'), floorAt(1)), '["x"]')
    .expect(keysAfter(withoutVersions('x'), floorAt(2)), '[]'),
  scenario('a replica loads a key that is not a string, as versions without validation stored')
    .from('the documentation of `hasSortKey`')
    .expect(keysAfter(withoutVersions(7)), '[7]'),
];
