/** The durations of a rollout, and the properties that remember earlier steps: restarts, outages and baseline windows. */
import { type NodeId, notBefore, type TimedProperty, type TimedStep, within } from 'lockstep/model';
import type { Board } from '../../impl/progressive-rollout/board.ts';
import type { Host } from '../../impl/progressive-rollout/host-state.ts';
import type { Message } from '../../impl/progressive-rollout/message.ts';
import type { Orchestrator } from '../../impl/progressive-rollout/orchestrator-state.ts';
import { exactly } from '../lib/exact-duration.ts';
import { exactTimeout } from '../lib/exact-timeout.ts';
import { observing } from '../lib/observing.ts';
import { retriesEvery } from '../lib/retry-interval.ts';
import { isTimer, messageReaders } from '../lib/step-io.ts';
import { isHost, serves } from './properties.ts';
import type { Fleet } from './scopes.ts';

const { sent, received } = messageReaders<Message>();

export const [beatTicks, rejoinTicks, retryTicks] = [2, 20, 15];
const [workTicks, installTicks] = [2, 10];

const persists = ({ effects }: TimedStep): boolean =>
  effects.some(({ kind }) => kind === 'persist');

function ofOrchestrator({ bakeTicks, patienceTicks }: Fleet): readonly TimedProperty[] {
  const phaseOf = ({ node, after }: TimedStep<Orchestrator>) =>
    node === 'orchestrator' ? after?.plan.phase : undefined;
  const timeout = (name: string, phases: readonly unknown[], ticks: number) =>
    exactTimeout<Orchestrator>(name, {
      opens: (step) =>
        phases.includes(phaseOf(step)) && (persists(step) || step.event.type === 'restart'),
      ends: (step) => isTimer(step, 'phase'),
      cancels: (step) => phaseOf(step) !== undefined && persists(step) && !isTimer(step, 'phase'),
      ticks,
    });
  return [
    ...timeout('a wave is judged after its bake time', ['bake'], bakeTicks),
    ...timeout(
      'a rollout without progress is rolled back after its timeout',
      ['install', 'judge'],
      patienceTicks,
    ),
    within<Orchestrator>('during a rollout the orchestrator acts in every period', {
      appliesTo: (_, node) => node === 'orchestrator',
      pending: ({ plan }) => plan.phase !== 'steady',
      closes: (step) => isTimer(step, 'beat') || persists(step),
      ticks: beatTicks,
    }),
  ];
}

const isDrained = ({ memory, work }: Host): boolean =>
  memory.told.number !== memory.runs.number && work.size === 0;
const isBoard = (_: unknown, node: NodeId): boolean => node === 'share' || node === 'switch';

const ofHosts: readonly TimedProperty[] = [
  ...exactTimeout<Host>('a drained host installs its version', {
    opens: ({ node, before, after }) =>
      isHost(node) &&
      after !== undefined &&
      isDrained(after) &&
      (before === undefined || !isDrained(before) || before.memory.told !== after.memory.told),
    ends: (step) => isTimer(step, 'install'),
    ticks: installTicks,
  }),
  ...exactly<Host>('a restarted host stops waiting for the orchestrator after its timeout', {
    opens: (step) => sent(step, 'Hello').length > 0,
    closes: (step) => isTimer(step, 'rejoin') && step.after?.isRejoining === false,
    ticks: rejoinTicks,
  }),
  within<Host>('a request is served promptly', {
    appliesTo: (_, node) => isHost(node),
    pending: ({ work }) => [...work.keys()],
    closes: (step) => received(step, 'Open')?.source ?? false,
    ticks: workTicks,
  }),
  within<Board>('flags are retransmitted every 10 ticks', {
    appliesTo: isBoard,
    pending: ({ notice, acknowledged, setting }) =>
      notice.count > 0 && acknowledged.size < setting.hosts.length,
    closes: (step) => sent(step, 'Board').length > 0,
    ticks: 10,
  }),
  notBefore<Board>('flags are not retransmitted early', {
    appliesTo: isBoard,
    opens: (step) => isTimer(step, 'retry'),
    forbids: (step) => isTimer(step, 'retry'),
    ticks: 10,
  }),
];

const restarts = observing(
  'a restarted host asks before it serves, and reports a crash loop from its second restart since an upgrade',
  () => {
    const sinceUpgrade = new Map<NodeId, number>();
    const hasRecords = new Set<NodeId>();
    return (step) => {
      const { node, event } = step;
      if (!isHost(node)) return undefined;
      if (persists(step)) hasRecords.add(node);
      if (isTimer(step, 'install') && persists(step)) sinceUpgrade.set(node, 0);
      const [count, [report]] = [sinceUpgrade.get(node), sent(step, 'Report')];
      if (event.type === 'restart' && step.after !== undefined) {
        if (count !== undefined) sinceUpgrade.set(node, count + 1);
        return !hasRecords.has(node) || !serves(step.after as Host) || `${node} serves at once`;
      }
      if (report === undefined) return undefined;
      return (
        (report.isCrashing ?? false) === (count ?? 0) >= 2 || `${node} restarted ${count} times`
      );
    };
  },
);

const windows = observing(
  'each wave has one baseline window of its own, for the last good version',
  () => {
    let last = { wave: '', window: 0 };
    return (step) => {
      const [probe] = sent(step, 'ProbeBaseline');
      if (probe === undefined || step.after === undefined) return undefined;
      const { newest, good, wave, step: current } = (step.after as Orchestrator).plan;
      const [old, next] = [last, { wave: `${newest.number} ${wave}`, window: probe.window }];
      last = next;
      const isOwn = old.wave === next.wave ? old.window === next.window : old.window < next.window;
      return (
        (isOwn && probe.version === good.number && probe.step === current) || JSON.stringify(probe)
      );
    };
  },
);

/** An answer to a health check is valid for three periods. Each order restarts the period. */
function keepsCapacity({ spare, checksHealth, waves }: Fleet): TimedProperty {
  return observing(
    'no upgrade begins while `spare` other hosts have not passed a recent health check',
    () => {
      const passedAt = new Map<NodeId, number>();
      return (step) => {
        const pong = received(step, 'Pong');
        if (pong !== undefined) passedAt.set(pong.source, step.at);
        const [order] = isTimer(step, 'beat') && persists(step) ? sent(step, 'Order') : [];
        if (order === undefined || (step.before as Orchestrator).plan.phase === 'back')
          return undefined;
        const isOut = (host: NodeId) =>
          step.at - (passedAt.get(host) ?? -100) > 3 * beatTicks + 0.01;
        const out = waves.flat().filter((host) => host !== order.dest && isOut(host));
        return (
          checksHealth === false || out.length < spare || `${order.dest} is upgraded without ${out}`
        );
      };
    },
  );
}

export function timedOf(fleet: Fleet): readonly TimedProperty[] {
  return [
    ...ofOrchestrator(fleet),
    ...ofHosts,
    ...retriesEvery(retryTicks, (node) => fleet.clients.includes(node)),
    restarts,
    windows,
    keepsCapacity(fleet),
  ];
}
