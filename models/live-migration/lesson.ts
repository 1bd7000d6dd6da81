/**
 * The picture for the study site: the phases so far, the rows of both stores, and the changes that
 * the follower lacks.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import { valueAt } from '../../impl/lib/collections/large-map.ts';
import { isClosed, rulesOf } from '../../impl/live-migration/phase.ts';
import type { Store } from '../../impl/live-migration/store.ts';
import { keyName, keyOf } from '../../impl/range-partitioning/message.ts';
import { planOf, storeOf } from './projection.ts';
import { keysOf } from './settings.ts';

function phases(world: World): Widget {
  const plan = planOf(world).slice(-5);
  const cells = plan.map((phase): Cell => {
    if (phase !== plan.at(-1)) return { text: phase.name, tone: 'faint' };
    return { text: phase.name, tone: isClosed(phase) ? 'pending' : 'solid' };
  });
  const note = world.nodes.get('migrator')?.up ? 'decides' : 'down';
  return {
    kind: 'log',
    title: 'Phases',
    rows: [{ label: 'migrator', note, first: plan[0]?.number ?? 1, cells }],
  };
}

function roleOf(world: World, { self, phase, isRepairing }: Store): string {
  if (!world.nodes.get(self)?.up) return 'down';
  const { serves, follows } = rulesOf(phase);
  if (serves === self) return 'serves';
  if (follows === self) return isRepairing ? 'repairs' : 'follows';
  return isClosed(phase) ? 'closed' : 'idle';
}

function tables(world: World, stores: readonly Store[]): Widget {
  const keys = keysOf(world);
  const rows = stores.map((store) => {
    const note = roleOf(world, store);
    const cell = (key: string): Cell => {
      const [own, x, y] = [store, ...stores].map(({ rows }) => valueAt(rows, keyName(key)));
      return {
        text: `${own ?? '-'}`.slice(0, 12),
        tone: note === 'serves' || x === y ? 'solid' : 'bad',
      };
    };
    return { label: store.self, note, cells: keys.map(cell) };
  });
  return { kind: 'table', title: 'Rows in both stores', columns: keys, rows };
}

function logs(stores: readonly Store[]): Widget {
  const rows = stores.map(({ self, log }) => ({
    label: self,
    cells: [...log.values()].map(
      ({ rows: [[name, value] = ['', null]] }): Cell => ({
        text: `${keyOf(name)} = ${value ?? '-'}`.slice(0, 12),
        tone: 'pending',
      }),
    ),
  }));
  return { kind: 'queue', title: 'Unacknowledged changes in the log', rows };
}

export const lesson: Lesson = {
  picture(world) {
    const stores = [storeOf(world, 'x'), storeOf(world, 'y')];
    return [phases(world), tables(world, stores), logs(stores)];
  },
};
