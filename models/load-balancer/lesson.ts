/**
 * The picture of the load balancer: what each balancer thinks of each backend, and what the
 * backends really have.
 */
import type { Cell, Lesson, Widget, World } from 'lockstep/model';
import { leaves } from '../../impl/load-balancer/message.ts';
import type { View } from '../../impl/load-balancer/view.ts';
import { backendOf, backendsIn, balancerOf, balancersIn, settingOf } from './scopes.ts';

type Row = Extract<Widget, { kind: 'table' }>['rows'][number];

function cellOf(world: World, { change, ejected, misses, load, cold }: View): Cell {
  if (leaves(change)) return { text: 'left', tone: 'faint' };
  if (ejected) return { text: 'ejected', tone: 'bad' };
  if (misses > settingOf(world).missesMax) return { text: 'unhealthy', tone: 'bad' };
  return cold > 0
    ? { text: 'slow start', tone: 'pending' }
    : { text: `load ${load}`, tone: 'solid' };
}

function viewRow(world: World, label: string): Row {
  const views = balancerOf(world, label)?.views;
  if (views === undefined) return { label, note: 'down', cells: [] };
  return { label, cells: [...views.values()].map((view) => cellOf(world, view)) };
}

function queueRow(world: World, label: string): Row & { readonly capacity?: number } {
  const backend = backendOf(world, label);
  if (backend === undefined) return { label, note: 'down', cells: [] };
  const { gone, change, fails, queue } = backend;
  const health = fails === 'nothing' ? 'serving' : `fails ${fails}`;
  return {
    label,
    note: gone ? 'removed' : leaves(change) ? 'draining' : health,
    capacity: settingOf(world).queueMax,
    cells: queue.map(({ body, client }) => ({ text: body.slice(0, 12), group: client })),
  };
}

export const lesson: Lesson = {
  picture: (world) => [
    {
      kind: 'table',
      title: "Each balancer's view of the backends",
      columns: backendsIn(world),
      rows: balancersIn(world).map((balancer) => viewRow(world, balancer)),
    },
    {
      kind: 'queue',
      title: 'Requests at the backends',
      rows: backendsIn(world).map((backend) => queueRow(world, backend)),
    },
  ],
};
