/** Scenarios of a single delta, on states that random histories rarely reach. */
import { type Scenario, scenario } from 'lockstep/model';
import { dotOf } from '../../impl/crdts/dot.ts';
import { type Rga, root } from '../../impl/crdts/rga.ts';
import { withDelta } from '../../impl/crdts/store.ts';

/** r1 has inserted and deleted an element, and has discarded its tombstone. Then r2's deletion of it arrives. */
function nodesAfterLateDeletion(): string {
  const store = { objects: new Map([['list', new Map()]]), context: { r1: 2 } };
  const dot = dotOf('r2', 1);
  const tombstone = { parent: root, time: 1, elem: 'a', deleted: [dot] };
  const delta = { dot, object: 'list', state: new Map([[dotOf('r1', 1), tombstone]]), covers: [] };
  return `${(withDelta({ list: 'Rga' }, store, delta).objects.get('list') as Rga).size} nodes`;
}

export const deltaScenarios: readonly Scenario[] = [
  scenario('a late deletion does not bring back a discarded tombstone without descendants')
    .from('the documentation of `joinNodes`')
    .expect(nodesAfterLateDeletion, '0 nodes'),
];
