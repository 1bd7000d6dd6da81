/**
 * The mapping to specs/progressive-rollout/Rollout.tla. Each record of the orchestrator is one
 * action. The only mapped messages are the reports.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  type NodeId,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type {
  HostRecord,
  Message,
  MessageOf,
  Phase,
  Plan,
} from '../../impl/progressive-rollout/message.ts';
import { cached } from '../lib/cached.ts';
import { mapOf } from '../lib/collections.ts';
import { everSent, recordsOf } from '../lib/world.ts';
import { failsAt, fleetOf } from './scopes.ts';

export const variables = [
  'phase',
  'wave',
  'good',
  'newest',
  'fails',
  'orders',
  'drains',
  'done',
  'reports',
] as const;

const spec = defineSignature({
  module: 'Rollout',
  variables,
  actions: {
    Release: ['bugs'],
    Order: ['h'],
    Bake: [],
    Judge: [],
    Promote: [],
    Accept: [],
    RollBack: [],
    GiveUp: [],
    End: [],
    Drain: ['h', 'n'],
    Install: ['h'],
    Report: ['h'],
  },
});
type Action = ActionOf<typeof spec>;

export const abstraction = cached((world: World) => {
  const plan = planOf(world);
  const hosts = hostsOf(world);
  const each = <T>(of: (host: NodeId) => T) => mapOf(hosts, of);
  return {
    phase: plan?.phase ?? 'steady',
    wave: plan?.wave ?? 1,
    good: plan?.good.number ?? 0,
    newest: plan?.newest.number ?? 0,
    fails: new Set(failsAt(plan?.newest.build ?? '')),
    orders: each((host) => ordersOf(world, host)),
    drains: each((host) => drainsFor(memoryOf(world, host))),
    done: each((host) => memoryOf(world, host)?.runs.number ?? 0),
    reports: new Set(
      currentReports(world).map((report) => [report.source, isHealthy(world, report)]),
    ),
  };
});

export const mapping = spec.mapping({
  strict: true,
  abstraction,
  actions: {
    deliver: taken,
    timer: taken,
    input: taken,
    call: stutter,
    crash: stutter,
    restart: stutter,
  },
});

export function taken(context: MappingContext): readonly Action[] {
  const { node, effects, event } = context;
  return effects.flatMap((effect): readonly Action[] => {
    // The report for a probe of an earlier phase is in no variable.
    if (effect.kind === 'send' && effect.message.type === 'Report')
      return [orStutter(['Report', node])];
    if (effect.kind !== 'persist') return [];
    if (node === 'orchestrator') return [decided(context, effect.record as Plan)];
    if (!hostsOf(context.before).includes(node)) return [];
    if (event.type === 'timer') return [['Install', node]];
    const { type } = (event as { readonly message: Message }).message;
    return type === 'Order' ? [['Drain', node, (effect.record as HostRecord).told.number]] : [];
  });
}

/** The actions, by the phase that they end and the phase that they begin. */
const decisions: { readonly [Change in `${Phase} ${Phase}`]?: Action } = {
  'install bake': ['Bake'],
  'bake judge': ['Judge'],
  'judge install': ['Promote'],
  'judge steady': ['Accept'],
  'back steady': ['End'],
};

function decided({ before, event }: MappingContext, plan: Plan): Action {
  const last = planOf(before);
  for (const [host, { number }] of plan.orders)
    if (number !== (last?.orders.get(host)?.number ?? 0)) return ['Order', host];
  const from = last?.phase ?? 'steady';
  if (from === 'steady') return ['Release', new Set(failsAt(plan.newest.build))];
  const hasErrors =
    event.type === 'deliver' && !isHealthy(before, event.message as MessageOf<'Report'>);
  return decisions[`${from} ${plan.phase}`] ?? [hasErrors ? 'RollBack' : 'GiveUp'];
}

/** Undefined before the first release. */
export function planOf(world: World): Plan | undefined {
  return recordsOf<Plan>(world, 'orchestrator').at(-1);
}

export function hostsOf({ protocol }: World): readonly NodeId[] {
  return protocol.nodes.filter((node) => /^h\d+$/.test(node));
}

export function memoryOf(world: World, host: NodeId): HostRecord | undefined {
  return recordsOf<HostRecord>(world, host).at(-1);
}

function drainsFor(memory: HostRecord | undefined): number {
  if (memory === undefined || memory.told.number === memory.runs.number) return 0;
  return memory.told.number;
}

/** The versions that the host was ordered to run, by the number of the order. */
function ordersOf(world: World, host: NodeId): readonly number[] {
  const versions: number[] = [];
  for (const { orders } of recordsOf<Plan>(world, 'orchestrator')) {
    const order = orders.get(host);
    if (order !== undefined) versions[order.number - 1] = order.version.number;
  }
  return versions;
}

/** The reports of the current phase. */
export function currentReports(world: World): readonly MessageOf<'Report'>[] {
  const plan = planOf(world);
  if (plan === undefined || plan.phase === 'steady' || plan.phase === 'back') return [];
  return everSent<Message>(world).filter(
    (message): message is MessageOf<'Report'> =>
      message.type === 'Report' && message.step === plan.step,
  );
}

function isHealthy(world: World, { served, failed }: MessageOf<'Report'>): boolean {
  return failed * 100 <= fleetOf(world).errorPercentMax * served;
}
