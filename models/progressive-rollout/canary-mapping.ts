/**
 * The mapping to specs/progressive-rollout/CanaryAnalysis.tla. The canaries come from the durable
 * plan, and the counts from memory.
 */
import {
  defineSignature,
  type MappedOf,
  type MappingContext,
  stutter,
  type World,
} from 'lockstep/model';
import type { Message } from '../../impl/progressive-rollout/message.ts';
import type { Orchestrator } from '../../impl/progressive-rollout/orchestrator-state.ts';
import { hostsOf, planOf } from './mapping.ts';
import { fleetOf } from './scopes.ts';

const spec = defineSignature({
  module: 'CanaryAnalysis',
  variables: ['canaries', 'counts'],
  actions: {
    Open: ['hosts'],
    Record: ['h', 'served', 'failed'],
    Pass: [],
    Fail: [],
    Abort: [],
    Forget: [],
  },
});

function canariesOf(world: World): ReadonlySet<string> {
  const plan = planOf(world);
  const { waves } = fleetOf(world);
  const isOpen = plan?.phase === 'judge' && plan.canary !== undefined && plan.wave < waves.length;
  return new Set(isOpen ? waves.slice(0, plan.wave).flat() : []);
}

function actionOf({ node, event, before, after }: MappingContext): MappedOf<typeof spec> {
  if (node !== 'orchestrator') return stutter;
  const old = canariesOf(before);
  const next = canariesOf(after);
  if (old.size === 0) return next.size > 0 ? ['Open', next] : stutter;
  const report = event.type === 'deliver' ? (event.message as Message) : undefined;
  const recorded =
    report !== undefined && 'served' in report && report.step === planOf(before)?.step
      ? [['Record', report.source, report.served, report.failed] as const]
      : [];
  if (next.size > 0) return recorded;
  if (planOf(after)?.phase !== 'back') return [...recorded, ['Pass']];
  return event.type === 'timer' && event.timer === 'beat' ? ['Fail'] : ['Abort'];
}

const noPages = { served: 0, failed: 0 };

export const canaryMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const state = world.nodes.get('orchestrator')?.state as Orchestrator | undefined;
    return {
      canaries: canariesOf(world),
      counts: new Map(hostsOf(world).map((host) => [host, state?.samples.get(host) ?? noPages])),
    };
  },
  actions: {
    deliver: actionOf,
    timer: actionOf,
    input: actionOf,
    crash: ({ node }) => (node === 'orchestrator' ? ['Forget'] : stutter),
  },
});
