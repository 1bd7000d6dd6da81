/**
 * The picture of the service: the shard of each tenant among the workers, and the cell that stores
 * it.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import type { Controller } from '../../impl/fault-isolation/controller.ts';
import type { Store } from '../../impl/fault-isolation/replica.ts';
import type { Pool } from '../../impl/fault-isolation/shuffle-shard.ts';
import { nodesWith, rowOf, toneOf } from '../lib/picture.ts';

function shardsOf(world: World, cell: string, { workers, shards }: Pool): Widget {
  const isUp = (worker: string) => world.nodes.get(worker)?.up === true;
  const rows = [...shards].map(([tenant, shard]) => ({
    label: tenant,
    note: shard.some(isUp) ? '' : 'no worker left',
    cells: workers.map((worker): Cell => {
      if (!shard.includes(worker)) return { text: '' };
      return isUp(worker)
        ? { text: 'up', group: tenant, tone: 'solid' }
        : { text: 'down', tone: 'bad' };
    }),
  }));
  return { kind: 'table', title: `Shuffle shards in cell ${cell}`, columns: workers, rows };
}

function tenantsOf(world: World): Widget {
  const rows = nodesWith<Store>(world, 'replicas').flatMap((node) => {
    const present = [...node.state.replicas].filter(([, { status }]) => status !== 'absent');
    const cells = present.map(([tenant, { status }]) => ({
      text: status === 'active' ? tenant : `${tenant}: ${status}`,
      group: tenant,
      tone: toneOf(status === 'active' || status === 'exporting'),
    }));
    return rowOf(node, '', cells);
  });
  return { kind: 'queue', title: 'Tenants in each cell (solid: served)', rows };
}

function picture(world: World): readonly Widget[] {
  const pools = nodesWith<Controller>(world, 'directory').flatMap(({ state }) => [
    ...state.directory.pools,
  ]);
  const used = pools.filter(([, { shards }]) => shards.size > 0);
  return [...used.map(([cell, pool]) => shardsOf(world, cell, pool)), tenantsOf(world)];
}

export const lesson: Lesson = { picture };
