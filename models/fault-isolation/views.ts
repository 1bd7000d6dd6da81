/** What the mappings and checks read of a world: the nodes' states, and what was ever sent. */
import type { World } from 'lockstep/model';
import type { Feed } from '../../impl/fault-isolation/change-feed.ts';
import type { Controller } from '../../impl/fault-isolation/controller.ts';
import type { Directory } from '../../impl/fault-isolation/directory.ts';
import type { Message, Route } from '../../impl/fault-isolation/message.ts';
import type { Replica, Store } from '../../impl/fault-isolation/replica.ts';
import type { Router } from '../../impl/fault-isolation/router.ts';
import { foldSent } from '../lib/fold-sent.ts';
import { recoveredState } from '../lib/recovered-state.ts';

export const directoryIn = (world: World): Directory =>
  recoveredState<Controller>(world, 'controller').directory;
export const routesIn = (world: World, router: string): Feed<Route> =>
  recoveredState<Router>(world, router).routes;
export const replicasIn = (world: World, cell: string): ReadonlyMap<string, Replica> =>
  recoveredState<Store>(world, cell).replicas;

/** A feed's values, without tombstones. */
export function contentOf<T>({ changes }: Feed<T>): ReadonlyMap<string, T> {
  return new Map(
    [...changes.values()].flat().filter((entry): entry is [string, T] => entry[1] !== null),
  );
}

interface Traffic {
  readonly routes: readonly (Route & { readonly tenant: string })[];
  /** The workers that a tenant's requests were sent to, and those that passed one on. */
  readonly forwarded: readonly { readonly tenant: string; readonly worker: string }[];
  readonly executed: Traffic['forwarded'];
}

export const trafficIn = foldSent<Traffic, Message>(
  { routes: [], forwarded: [], executed: [] },
  (traffic, message) => {
    if (message.type === 'Routes') {
      const routes = message.changes.flatMap(({ entries }) =>
        entries.map(([tenant, route]) => ({ ...(route as Route), tenant })),
      );
      return { ...traffic, routes: [...traffic.routes, ...routes] };
    }
    if (message.type !== 'Forward' && message.type !== 'Execute') return traffic;
    const { tenant } = message.request.operation;
    if (message.type === 'Forward')
      return { ...traffic, forwarded: [...traffic.forwarded, { tenant, worker: message.dest }] };
    return { ...traffic, executed: [...traffic.executed, { tenant, worker: message.source }] };
  },
);
