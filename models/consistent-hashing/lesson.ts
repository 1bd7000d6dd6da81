/** The picture for the study site: the hash ring with its virtual nodes and keys, and the replicas of each key. */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Operation } from '../../impl/consistent-hashing/client.ts';
import { isChanging, ownersOf } from '../../impl/consistent-hashing/view.ts';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import { serverOf, serversOf, serviceOf, x } from './projection.ts';

/** Beyond this number, virtual nodes are drawn without names. */
const labelsMax = 40;

const keysOf = ({ history }: World): readonly string[] => [
  ...new Set([x, ...history.map(({ operation }) => (operation as Operation).key)]),
];

function ring(world: World): Widget {
  const { setting, view } = serviceOf(world);
  const members = setting.ring.filter(
    ({ node }) => view.old.includes(node) || view.new.includes(node),
  );
  const toneOf = (node: string): NonNullable<Cell['tone']> => {
    if (!view.new.includes(node)) return 'faint';
    return view.old.includes(node) ? 'solid' : 'pending';
  };
  return {
    kind: 'ring',
    title: `The ring in view ${view.version}${isChanging(view) ? ', changing' : ''}`,
    points: members.map(({ at, node }) => ({
      at: at / 2 ** 32,
      text: members.length > labelsMax ? '' : node,
      group: node,
      tone: toneOf(node),
    })),
    keys: keysOf(world).map((key) => ({
      at: murmur3(key) / 2 ** 32,
      text: key,
      group: ownersOf(setting, view, key).new[0] ?? '',
    })),
  };
}

function replicas(world: World): Widget {
  const { setting, view } = serviceOf(world);
  const keys = keysOf(world);
  const rows = serversOf(world).map((name) => {
    const server = serverOf(world, name);
    const cell = (key: string): Cell => {
      const owners = ownersOf(setting, view, key);
      const [isOld, isNew] = [owners.old.includes(name), owners.new.includes(name)];
      const entry = valueAt(server.entries, key);
      if (entry === undefined && !isOld && !isNew) return { text: '' };
      const text = entry === undefined ? 'missing' : `${entry.value ?? 'deleted'}`.slice(0, 12);
      return { text, group: name, tone: isNew ? (isOld ? 'solid' : 'pending') : 'faint' };
    };
    const note = world.nodes.get(name)?.up ? `view ${server.view.version}` : 'down';
    return { label: name, note, cells: keys.map(cell) };
  });
  return { kind: 'table', title: 'The replicas of each key', columns: keys, rows };
}

export const lesson: Lesson = { picture: (world) => [ring(world), replicas(world)] };
