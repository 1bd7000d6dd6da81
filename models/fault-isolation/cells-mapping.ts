/**
 * The mapping to specs/fault-isolation/Cells.tla. A tenant is its position among the cluster's
 * tenants.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  sameData,
  type World,
} from 'lockstep/model';
import type { Route } from '../../impl/fault-isolation/message.ts';
import { cached } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { cellOf, cellsOf, clusterOf, isRouter, isStore, routersOf } from './cluster.ts';
import { contentOf, directoryIn, replicasIn, routesIn, trafficIn } from './views.ts';

const spec = defineSignature({
  module: 'Cells',
  variables: ['route', 'move', 'announced', 'cached', 'reached', 'replica'],
  actions: {
    Place: ['t', 'c'],
    SwitchRoute: ['t'],
    Finish: ['t'],
    Announce: ['t'],
    Learn: ['r', 't', 'x'],
    Forward: ['r', 't'],
    Write: ['c', 't'],
    BeginImport: ['t'],
    BeginExport: ['t'],
    Copy: ['t', 'version'],
    Fence: ['t'],
    Activate: ['t'],
    Drop: ['t'],
  },
});
type Action = ActionOf<typeof spec>;

const routeOf = (route: Route | undefined) => ({
  cell: route?.cell ?? 'none',
  epoch: route?.epoch ?? 0,
});

const abstraction = cached((world: World) => {
  const cluster = clusterOf(world);
  const { tenants } = cluster;
  const { routes, moves } = directoryIn(world);
  const traffic = trafficIn(world);
  const each = (table: ReadonlyMap<string, Route>) =>
    tenants.map((tenant) => routeOf(table.get(tenant)));
  const stages = (cell: string) =>
    tenants.map((tenant) => {
      const {
        status = 'absent',
        epoch = 0,
        mark = 0,
        rows,
      } = replicasIn(world, cell).get(tenant) ?? {};
      return { status, epoch, mark, version: rows?.version ?? 0 };
    });
  return {
    route: each(contentOf(routes)),
    move: tenants.map((tenant) => {
      const move = moves.get(tenant);
      return { from: move?.from ?? 'none', to: move?.to ?? 'none', epoch: move?.epoch ?? 0 };
    }),
    announced: tenants.map((tenant) => {
      const own = traffic.routes.filter((route) => route.tenant === tenant);
      return new Set(
        new Map(own.map((route) => [`${route.cell} ${route.epoch}`, routeOf(route)])).values(),
      );
    }),
    cached: mapOf(routersOf(cluster), (router) => each(contentOf(routesIn(world, router)))),
    reached: tenants.map(
      (tenant) =>
        new Set(
          traffic.forwarded
            .filter((one) => one.tenant === tenant)
            .map(({ worker }) => cellOf(worker)),
        ),
    ),
    replica: mapOf(cellsOf(cluster), (cell) => stages(cell)),
  };
});
type State = ReturnType<typeof abstraction>;

function storeActions(
  cell: string,
  index: number,
  [before, after]: readonly [State, State],
): readonly Action[] {
  const old = before.replica.get(cell)?.[index];
  const now = after.replica.get(cell)?.[index];
  const t = index + 1;
  if (old === undefined || now === undefined || sameData(old, now)) return [];
  if (now.epoch !== old.epoch) return [['BeginImport', t]];
  if (now.status === 'absent') return [['Drop', t]];
  const actions: Action[] = [];
  if (now.version !== old.version)
    actions.push(old.status === 'importing' ? ['Copy', t, now.version] : ['Write', cell, t]);
  if (now.status === old.status) return actions;
  if (old.status === 'active') actions.push(['BeginExport', t]);
  if (now.status !== 'exporting') actions.push([now.status === 'fenced' ? 'Fence' : 'Activate', t]);
  return actions;
}

/**
 * Names the actions by what has changed. The specification then decides whether they were allowed.
 */
function rule({ node, before, after }: MappingContext): readonly Action[] {
  const old = abstraction(before);
  const now = abstraction(after);
  return now.route.flatMap((route, index): readonly Action[] => {
    if (isStore(node)) return storeActions(node, index, [old, now]);
    const t = index + 1;
    const move = now.move[index];
    if (isRouter(node)) {
      const cached = now.cached.get(node)?.[index];
      if (!sameData(cached, old.cached.get(node)?.[index])) return [['Learn', node, t, cached]];
      return now.reached[index]?.size === old.reached[index]?.size ? [] : [['Forward', node, t]];
    }
    const actions: Action[] = [];
    if (!sameData(route, old.route[index])) actions.push(['SwitchRoute', t]);
    else if (!sameData(move, old.move[index]))
      actions.push(move?.to === 'none' ? ['Finish', t] : ['Place', t, move?.to]);
    if (now.announced[index]?.size !== old.announced[index]?.size) actions.push(['Announce', t]);
    return actions;
  });
}

export const cellsMapping = spec.mapping({
  strict: true,
  abstraction,
  actions: { deliver: rule, input: rule, timer: rule, restart: rule, crash: () => [] },
});
