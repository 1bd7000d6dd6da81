/** All invariants, step properties and timed properties of a cluster. */
import {
  type NodeInvariant,
  nodeInvariant,
  notBefore,
  type StepProperty,
  sameData,
  stepProperty,
  type TimedProperty,
  within,
} from 'lockstep/model';
import type { Feed } from '../../impl/fault-isolation/change-feed.ts';
import type { Controller } from '../../impl/fault-isolation/controller.ts';
import type { Store } from '../../impl/fault-isolation/replica.ts';
import type { Router } from '../../impl/fault-isolation/router.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer } from '../lib/step-io.ts';
import { type Cluster, fixed, isRouter, isStore } from './cluster.ts';
import {
  isBusy,
  migrationProperties,
  placementProperties,
  sendingProperties,
} from './control-properties.ts';
import { clientProperties, pathProperties } from './request-properties.ts';
import { contentOf } from './views.ts';

function isMinimal({ version, versions, changes }: Feed<unknown>): boolean {
  const names = [...changes].flatMap(([at, entries]) =>
    entries.map(([name]) => [name, at] as const),
  );
  return (
    names.length === versions.size &&
    names.every(([name, at]) => versions.get(name) === at && at <= version) &&
    [...changes.values()].every(({ length }) => length > 0)
  );
}

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Router>(
    'a route table has each tenant once',
    (_, node) => isRouter(node),
    ({ routes }) => isMinimal(routes),
  ),
  nodeInvariant<Store>(
    'a store has each row once, tombstones only during an export, and no rows of a tenant that has left',
    (_, node) => isStore(node),
    ({ replicas }) =>
      [...replicas.values()].every(({ status, rows }) => {
        const rowsMax = ['exporting', 'fenced'].includes(status) ? Infinity : contentOf(rows).size;
        return isMinimal(rows) && rows.versions.size <= (status === 'absent' ? 0 : rowsMax);
      }),
  ),
];

/** Its cost grows with the records, so the soak leaves it out. */
const restartable = stepProperty<Controller | Router | Store>(
  'a node would restart from its compacted records with the state that it has',
  (step) =>
    (step.node === 'controller' || isRouter(step.node) || isStore(step.node)) &&
    step.before !== step.after,
  ({ world, node, after }) => {
    const { start, compacted } = world.protocol.program(node);
    const { state } = start(
      node,
      compacted?.(node, world.nodes.get(node)?.records ?? []) ?? [],
      new Map(),
    );
    return sameData({ ...state, learned: null }, { ...after, learned: null });
  },
);

export function soakPropertiesFor(cluster: Cluster): readonly StepProperty[] {
  return [
    ...clientProperties(cluster),
    ...pathProperties,
    ...placementProperties(cluster),
    ...sendingProperties(cluster),
    ...migrationProperties,
  ];
}

export const propertiesFor = (cluster: Cluster): readonly StepProperty[] => [
  ...soakPropertiesFor(cluster),
  restartable,
];

/** For the fixed scope. The scopes of refinement have other sizes, and lose messages on purpose. */
export const stepProperties: readonly StepProperty[] = propertiesFor(fixed).map((property) => ({
  ...property,
  appliesTo: (step) => !('isReduced' in step.world.protocol) && property.appliesTo(step),
}));

export function timedFor(cluster: Cluster): readonly TimedProperty[] {
  const { retryTicks, resendTicks, clients } = cluster;
  const appliesTo = (_: unknown, node: string): boolean => node === 'controller';
  const isWaiting = (state: Controller | undefined): boolean =>
    state !== undefined && isBusy(state, cluster);
  return [
    // One name for all settings.
    ...retriesEvery(retryTicks, (node) => clients.includes(node)).map((property) => ({
      ...property,
      name: property.name.replace(/\d+ ticks/, '`retryTicks`'),
    })),
    within<Controller>(
      'the controller repeats what is unacknowledged within `resendTicks`, whatever else it does',
      {
        appliesTo,
        pending: isWaiting,
        closes: (step) => isTimer(step, 'resend'),
        ticks: resendTicks,
      },
    ),
    notBefore<Controller>('the controller repeats nothing before `resendTicks`', {
      appliesTo,
      opens: (step) =>
        isWaiting(step.after) && (isTimer(step, 'resend') || !isWaiting(step.before)),
      forbids: (step) => isTimer(step, 'resend'),
      ticks: resendTicks,
    }),
  ];
}
