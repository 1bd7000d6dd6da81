/** What the specifications leave out of the control plane: the choice of a cell, batches, stale messages and retransmission. */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Controller } from '../../impl/fault-isolation/controller.ts';
import type { Directory } from '../../impl/fault-isolation/directory.ts';
import type { Message, MessageOf } from '../../impl/fault-isolation/message.ts';
import type { Place } from '../../impl/fault-isolation/placement.ts';
import type { Store } from '../../impl/fault-isolation/replica.ts';
import { isTimer, persistsFirst } from '../lib/step-io.ts';
import { type Cluster, received, routersOf, sent } from './cluster.ts';
import { overlap, subsets } from './enumeration.ts';
import { trial, writes } from './request-properties.ts';
import { contentOf, replicasIn } from './views.ts';

const ofController = ({ node }: NodeStep): boolean => node === 'controller';
const messageIn = ({ event }: NodeStep) =>
  event.type === 'deliver' ? (event.message as Message) : undefined;

/** By enumeration: the cells that can take another tenant, with their loads. */
function cellsWithRoom(
  { pools }: Directory,
  { capacity, shardSize, overlapMax }: Cluster,
): ReadonlyMap<string, number> {
  const open = [...pools].filter(
    ([, { workers, shards }]) =>
      shards.size < capacity &&
      subsets(workers, shardSize).some((shard) =>
        [...shards.values()].every((other) => overlap(shard, other) <= overlapMax),
      ),
  );
  return new Map(open.map(([cell, { shards }]) => [cell, shards.size]));
}

export function placementProperties(cluster: Cluster): readonly StepProperty[] {
  const isDecision = (step: NodeStep): boolean => ofController(step) && writes(step);
  return [
    stepProperty<Controller>(
      'a tenant is refused only if no other cell has room, and otherwise goes to the emptiest',
      isDecision,
      (step) => {
        const { directory } = step.after;
        return [
          'newcomer',
          ...cluster.tenants.filter((tenant) => !directory.moves.has(tenant)),
        ].every((tenant) => {
          const loads = new Map(cellsWithRoom(directory, cluster));
          loads.delete(contentOf(directory.routes).get(tenant)?.cell ?? '');
          const placed = step.world.protocol
            .program('controller')
            .input?.(step.after, { type: 'place', tenant } satisfies Place);
          const to = (placed?.state as Controller | undefined)?.directory.moves.get(tenant)?.to;
          return to === undefined
            ? loads.size === 0
            : loads.get(to) === Math.min(...loads.values());
        });
      },
    ),
    stepProperty<Controller>(
      'a route names the current shard of its tenant in its cell',
      isDecision,
      ({ after: { directory } }) =>
        [...contentOf(directory.routes)].every(([tenant, { cell, shard }]) =>
          sameData(directory.pools.get(cell)?.shards.get(tenant), shard),
        ),
    ),
  ];
}

export const isBusy = ({ directory, learned }: Controller, cluster: Cluster): boolean =>
  directory.moves.size > 0 ||
  routersOf(cluster).some((router) => (learned.get(router) ?? 0) < directory.routes.version);

export function sendingProperties(cluster: Cluster): readonly StepProperty[] {
  return [
    stepProperty<Controller>(
      'the resend timer runs exactly while something is unacknowledged',
      ofController,
      ({ world, after }) =>
        world.nodes.get('controller')?.timers.has('resend') === isBusy(after, cluster),
    ),
    stepProperty<Controller>(
      'the controller sends a command or routes at once when they are due, and otherwise only on its timer',
      ofController,
      (step) => {
        const [old, now] = [step.before, step.after];
        const isResend = isTimer(step, 'resend');
        const stage = ({ directory }: Controller, tenant: string) => [
          directory.moves.get(tenant),
          contentOf(directory.routes).get(tenant)?.epoch,
        ];
        const tenants = [...now.directory.moves.keys()].filter(
          (tenant) => isResend || !sameData(stage(old, tenant), stage(now, tenant)),
        );
        const { version } = now.directory.routes;
        const routers = routersOf(cluster).filter(
          (router) =>
            (now.learned.get(router) ?? 0) < version &&
            (isResend ||
              version > old.directory.routes.version ||
              now.learned.get(router) !== old.learned.get(router)),
        );
        const isNews = ({ dest, changes }: MessageOf<'Routes'>): boolean =>
          changes.every((change) => change.version > (now.learned.get(dest) ?? 0));
        return (
          sameData(
            sent(step, 'Import', 'Drop').map(({ tenant }) => tenant),
            tenants,
          ) &&
          sameData(
            sent(step, 'Routes')
              .filter(isNews)
              .map(({ dest }) => dest),
            routers,
          ) &&
          [...old.learned].every(([router, known]) => (now.learned.get(router) ?? 0) >= known)
        );
      },
    ),
    stepProperty(
      'a batch has at most `batchMax` changes, and fewer only at the end',
      (step) => sent(step, 'Routes', 'Batch').length > 0,
      (step) =>
        sent(step, 'Routes', 'Batch').every((message) => {
          const feed =
            message.type === 'Routes'
              ? (step.after as Controller).directory.routes
              : (step.after as Store).replicas.get(message.tenant)?.rows;
          const last = message.changes.at(-1)?.version ?? feed?.version;
          return (
            message.changes.length === cluster.batchMax ||
            (message.changes.length < cluster.batchMax && last === feed?.version)
          );
        }),
    ),
  ];
}

export const migrationProperties: readonly StepProperty[] = [
  stepProperty('a record is durable before anything is sent that depends on it', writes, (step) => {
    const kinds = step.effects.map(({ kind }) => kind);
    return persistsFirst(step) && !kinds.slice(0, kinds.lastIndexOf('persist')).includes('send');
  }),
  stepProperty(
    'a duplicate changes nothing, a duplicate batch causes no pull, and a message of an earlier migration changes nothing',
    (step) => writes(step) && messageIn(step) !== undefined,
    (step) => {
      const message = messageIn(step) as Message;
      const again = trial(step, step.after, message);
      if (writes(again) || sent(again, 'Pull').length > Number(message.type === 'Import'))
        return false;
      if (!('epoch' in message) || message.epoch < 3 || message.type === 'Import') return true;
      return !writes(trial(step, step.before, { ...message, epoch: message.epoch - 2 }));
    },
  ),
  stepProperty<Store>(
    'a store answers a current command or pull, and a stale import or pull causes nothing',
    (step) => ['Import', 'Pull', 'Drop'].includes(messageIn(step)?.type ?? ''),
    (step) => {
      const { type, tenant, epoch } = messageIn(step) as
        | MessageOf<'Import'>
        | MessageOf<'Pull'>
        | MessageOf<'Drop'>;
      const replica = step.after.replicas.get(tenant);
      const answers = sent(step, 'Pull', 'Imported', 'Batch', 'Dropped').map(
        (answer) => answer.type,
      );
      const earlier = trial(step, step.after, { ...messageIn(step), epoch: epoch - 2 });
      const isStale = epoch > 2 && (replica?.epoch ?? 0) >= epoch - 1;
      if (isStale && (writes(earlier) || sent(earlier, 'Pull', 'Imported', 'Batch').length > 0))
        return 'an earlier epoch is accepted';
      if (type === 'Drop') return sameData(answers, ['Dropped']);
      if (type === 'Pull')
        return sameData(
          answers,
          replica?.epoch === epoch - 1 && replica.status !== 'absent' ? ['Batch'] : [],
        );
      return sameData(
        answers,
        replica?.epoch !== epoch ? [] : [replica.status === 'importing' ? 'Pull' : 'Imported'],
      );
    },
  ),
  stepProperty<Store>(
    'an accepted batch is followed by the next pull, or by the activation with exactly the rows of the source',
    (step) => received(step, 'Batch') !== undefined && step.before !== step.after,
    (step) => {
      const { tenant, source } = received(step, 'Batch') as MessageOf<'Batch'>;
      const [own, other] = [
        step.after.replicas.get(tenant),
        replicasIn(step.world, source).get(tenant),
      ];
      if (own === undefined || other === undefined) return false;
      if (own.status === 'importing')
        return sameData(
          sent(step, 'Pull').map(({ cursor }) => cursor),
          [own.rows.version],
        );
      return (
        sent(step, 'Imported').length === 1 && sameData(contentOf(own.rows), contentOf(other.rows))
      );
    },
  ),
];
