/**
 * The picture of a set: the desired state and the pods, at the API server and in each controller's
 * cache.
 */
import type { Applied, Cell, Lesson, Widget, World } from 'lockstep/model';
import type { ApiServer } from '../../impl/reconciliation-loop/api-server.ts';
import type { Controller } from '../../impl/reconciliation-loop/controller.ts';
import type { Objects } from '../../impl/reconciliation-loop/objects.ts';
import { type Drawn, nodesWith, rowOf, toneOf } from '../lib/picture.ts';
import { storeOf } from './scopes.ts';

function setRows(node: Drawn<unknown>, { groups }: Objects) {
  const rows = [...groups].map(([name, { set, pods }]) => {
    const wanted =
      set === null || set.deleting ? 'deleted' : `wants ${set.replicas} × ${set.image}`;
    const cells = [...pods]
      .sort((one, other) => one.ordinal - other.ordinal)
      .map(
        ({ ordinal, image, ready }): Cell => ({
          text: `pod ${ordinal}: ${image}`,
          group: image,
          tone: toneOf(ready),
        }),
      );
    return rowOf(node, `${name} ${wanted}`, cells);
  });
  return rows.length > 0 ? rows : [rowOf(node, '', [])];
}

function picture(world: World): readonly Widget[] {
  const actual = nodesWith<ApiServer>(world, 'objects').flatMap((node) =>
    setRows(node, node.state.objects),
  );
  const cached = nodesWith<Controller>(world, 'expectations').flatMap((node) =>
    setRows(node, node.state.cache),
  );
  return [
    { kind: 'queue', title: 'Pods and their images (solid: ready)', rows: actual },
    { kind: 'queue', title: 'What each controller sees', rows: cached },
  ];
}

/** The pods that are ready, and have the desired image and an ordinal within the desired number. */
const goodPods = (world: World): number =>
  [...storeOf(world).groups.values()].flatMap(({ set, pods }) =>
    pods.filter(
      ({ ready, image, ordinal }) =>
        ready && image === set?.image && !set.deleting && ordinal < set.replicas,
    ),
  ).length;

const removesGoodPod = ({ event, before, after }: Applied): boolean =>
  event.type === 'deliver' && event.message.type === 'Write' && goodPods(after) < goodPods(before);

export const lesson: Lesson = {
  picture,
  costs: { 'Healthy, up-to-date pods that are removed': removesGoodPod },
};
