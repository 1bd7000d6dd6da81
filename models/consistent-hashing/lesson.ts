/**
 * The picture for the study site: the hash ring with its virtual nodes and keys, and the keys of
 * each server.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Operation } from '../../impl/consistent-hashing/client.ts';
import { isChanging, ownersOf } from '../../impl/consistent-hashing/view.ts';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import { operationText } from '../lib/picture.ts';
import { ownersOf as ownersByRing } from './placement.ts';
import { serverOf, serversOf, service, serviceOf } from './projection.ts';

/** Beyond this number, virtual nodes are drawn without names. */
const labelsMax = 40;

/** These keys show the placement until a client uses one. They are chosen to spread evenly. */
const samples = 'au cz dk fr il in it ke pl pt ro uk'.split(' ');

/** No server has a colour that is close to red. */
const colourOf = (server: string): number => ['s5', 's2', 's3', 's4', 's1'].indexOf(server);

const keysOf = ({ history }: World): readonly string[] =>
  history.length === 0
    ? samples
    : [...new Set(history.map(({ operation }) => (operation as Operation).key))];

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
      group: colourOf(node),
      tone: toneOf(node),
    })),
    keys: keysOf(world).map((key) => ({
      at: murmur3(key) / 2 ** 32,
      text: key,
      group: colourOf(ownersOf(setting, view, key).new[0] ?? ''),
    })),
  };
}

/** The sample keys whose first owner is this server, in its own view. */
function placed(world: World, name: string): readonly Cell[] {
  const { setting, view } = serverOf(world, name);
  return samples
    .filter((key) => ownersOf(setting, view, key).new[0] === name)
    .map((text) => {
      const [former = ''] = ownersOf(setting, setting.first, text).new;
      const isNeedless =
        former !== name && view.new.includes(former) && setting.first.new.includes(name);
      return { text, group: colourOf(name), tone: isNeedless ? 'bad' : 'solid' };
    });
}

function stored(world: World, name: string): readonly Cell[] {
  return keysOf(world).flatMap((key) => {
    const entry = valueAt(serverOf(world, name).entries, key);
    return entry
      ? {
          text: `${key}=${entry.value ?? 'deleted'}`.slice(0, 12),
          group: colourOf(name),
          tone: 'solid',
        }
      : [];
  });
}

function picture(world: World): readonly Widget[] {
  const { setting, view } = serviceOf(world);
  const isIdle = world.history.length === 0;
  const servers = serversOf(world).map((label) => ({
    label,
    note: `view ${serverOf(world, label).view.version}`,
    cells: (isIdle ? placed : stored)(world, label),
  }));
  const rows = [
    {
      label: service,
      note: `members in view ${view.version}`,
      cells: [{ text: view.new.join(' ') }],
    },
    ...servers,
  ];
  const title = isIdle ? 'Twelve keys at their first owners. Red: moved between old servers.' : '';
  // A mutant may place keys without the ring.
  const usesRing = samples.every(
    (key) => ownersOf(setting, view, key).new[0] === ownersByRing(setting, view, key).new[0],
  );
  const ownerIn = (each: typeof view, key: string) => ownersOf(setting, each, key).new[0] ?? '';
  const cells = samples
    .filter((key) => ownerIn(view, key) !== ownerIn(setting.first, key))
    .map((text) => ({ text, group: colourOf(ownerIn(view, text)) }));
  const moved: Widget = {
    kind: 'queue',
    title: 'Keys that move',
    rows: [{ label: `${cells.length}/${samples.length}`, cells }],
  };
  return [
    { kind: 'nodes', title, rows },
    ...(isIdle ? [moved] : []),
    ...(usesRing ? [ring(world)] : []),
  ];
}

const needlessMoves = (world: World): number =>
  serversOf(world)
    .flatMap((name) => placed(world, name))
    .filter(({ tone }) => tone === 'bad').length;

export const lesson: Lesson = {
  picture,
  costs: {
    'Keys that move between old servers': ({ before, after }) =>
      needlessMoves(after) - needlessMoves(before),
  },
  upperNodes: ['alice', 'bob', 'carol', service],
  operationText,
};
