/**
 * The requirements that the specifications leave out: the boundary of a cell, duplicates, the
 * content of a copy, and limits.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  type NodeInvariant,
  type NodeStep,
  nodeInvariant,
  type StepProperty,
  sameData,
  stepProperty,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Client } from '../../impl/fault-isolation/client.ts';
import type { Controller } from '../../impl/fault-isolation/controller.ts';
import type { MessageOf } from '../../impl/fault-isolation/message.ts';
import type { Place } from '../../impl/fault-isolation/placement.ts';
import type { Replica, Store } from '../../impl/fault-isolation/replica.ts';
import { isTimer, outcomeIn } from '../lib/step-io.ts';
import { type Cluster, cellOf, isStore, received, routersOf, sent } from './cluster.ts';
import { contentOf, replicasIn } from './views.ts';

export const invariants: readonly NodeInvariant[] = [
  nodeInvariant<Store>(
    'a store has tombstones only during an export',
    (_, node) => isStore(node),
    ({ replicas }) =>
      [...replicas.values()].every(
        ({ status, rows }) =>
          ['exporting', 'fenced'].includes(status) || rows.versions.size === contentOf(rows).size,
      ),
  ),
];

/** Whether the node would write a record, if it got this message after the step. */
function wouldWrite({ world, node, after }: NodeStep, message: unknown): boolean {
  const step = world.protocol.program(node).receive(after, message);
  return step?.effects.some(({ kind }) => kind === 'persist') ?? false;
}

const isActive = ({ replicas }: Store, tenant: string): boolean =>
  replicas.get(tenant)?.status === 'active';

const ofCells: readonly StepProperty[] = [
  durableBeforeSent(),
  stepProperty<Controller>(
    'a placement that names no cell is refused only if every cell would refuse the tenant',
    ({ event }) => event.type === 'input' && (event.input as Place).type === 'place',
    ({ event, world, node, before, after }) => {
      const input = (event as { input?: unknown }).input as Place;
      const isPlaced = (state = before): boolean => state.directory.moves.has(input.tenant);
      const accepts = (cell: string): boolean =>
        isPlaced(world.protocol.program(node).input?.(before, { cell, ...input })?.state);
      return isPlaced(after) || ![...before.directory.pools.keys()].some(accepts);
    },
  ),
  stepProperty(
    'a request causes no call to another cell, and no poison pill reaches a store',
    (step) => sent(step, 'Execute').length > 0,
    (step) =>
      sent(step, 'Execute').every(
        ({ dest, request }) => dest === cellOf(step.node) && !request.operation.isPoison,
      ),
  ),
  stepProperty<Store>(
    'a store answers only while it serves the tenant, and then executes neither a duplicate nor an older write',
    (step) => received(step, 'Execute') !== undefined && sent(step, 'Reply').length > 0,
    (step) => {
      const message = received(step, 'Execute') as MessageOf<'Execute'>;
      const { request } = message;
      const { status = 'absent' } = step.before.replicas.get(request.operation.tenant) ?? {};
      const older = { ...message, request: { ...request, number: request.number - 1 } };
      return (
        ['active', 'exporting'].includes(status) &&
        !wouldWrite(step, message) &&
        !wouldWrite(step, older)
      );
    },
  ),
  stepProperty(
    'a message of an earlier migration changes nothing',
    ({ event, before, after }) =>
      event.type === 'deliver' && 'epoch' in event.message && before !== after,
    (step) => {
      const { message } = step.event as { message?: MessageOf<'Pull'> };
      // A tenant returns to a cell after two epochs at the earliest.
      const earlier = { ...message, epoch: (message?.epoch ?? 0) - 2 };
      const states = received(step, 'Import') ? [step.after] : [step.before, step.after];
      return earlier.epoch < 1 || !states.some((after) => wouldWrite({ ...step, after }, earlier));
    },
  ),
  stepProperty<Store>(
    'the new cell begins to serve with exactly the rows of the old one',
    (step) => received(step, 'Batch') !== undefined,
    (step) => {
      const { tenant, source } = received(step, 'Batch') as MessageOf<'Batch'>;
      if (isActive(step.before, tenant) || !isActive(step.after, tenant)) return true;
      const rowsIn = (cell: string) =>
        contentOf((replicasIn(step.world, cell).get(tenant) as Replica).rows);
      return sameData(rowsIn(step.node), rowsIn(source));
    },
  ),
];

const isBusy = ({ directory, learned }: Controller, cluster: Cluster): boolean =>
  directory.moves.size > 0 ||
  routersOf(cluster).some((router) => (learned.get(router) ?? 0) < directory.routes.version);

export const checks = (cluster: Cluster): NodeChecks => ({
  stepProperties: [
    ...ofCells,
    timerBounds({ retry: cluster.retryTicks }),
    stepProperty<Client>(
      'a client gives up after `attemptsMax` attempts, and the outcome of a write is then unknown',
      (step) => isTimer(step, 'retry'),
      (step) => {
        const { retries, open } = step.before;
        const outcome = outcomeIn(step);
        if (retries + 1 < cluster.attemptsMax) return outcome === undefined;
        return outcome?.type === 'info' || (outcome?.type === 'fail' && open?.type === 'get');
      },
    ),
    stepProperty(
      'a batch has at most `batchMax` changes',
      (step) => sent(step, 'Routes', 'Batch').length > 0,
      (step) =>
        sent(step, 'Routes', 'Batch').every(({ changes }) => changes.length <= cluster.batchMax),
    ),
  ],
  timed: [
    within<Controller>('the controller repeats what is unacknowledged within `resendTicks`', {
      appliesTo: (_, node) => node === 'controller',
      pending: (state) => isBusy(state, cluster),
      closes: (step) => isTimer(step, 'resend'),
      ticks: cluster.resendTicks,
    }),
  ],
});
