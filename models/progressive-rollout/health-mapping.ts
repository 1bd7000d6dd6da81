/**
 * The mapping to specs/progressive-rollout/HostHealth.tla, which adds health checks and restarts to
 * mapping.ts.
 */
import {
  type ActionOf,
  defineSignature,
  type MappingContext,
  orStutter,
  stutter,
  type World,
} from 'lockstep/model';
import type { Message } from '../../impl/progressive-rollout/message.ts';
import type { Orchestrator } from '../../impl/progressive-rollout/orchestrator-state.ts';
import { mapOf } from '../lib/collections.ts';
import {
  abstraction,
  currentReports,
  hostsOf,
  memoryOf,
  planOf,
  taken,
  variables,
} from './mapping.ts';
import { fleetOf } from './scopes.ts';

const spec = defineSignature({
  module: 'HostHealth',
  variables: [...variables, 'valid', 'restarts', 'stable'],
  actions: {
    RolloutStep: [],
    PassCheck: ['h'],
    Tick: [],
    Forget: [],
    Restart: ['h'],
    ReportStable: ['h'],
  },
});
type Actions = readonly ActionOf<typeof spec>[];

const stableIn = (world: World): ReadonlySet<string> =>
  new Set(currentReports(world).flatMap(({ source, isCrashing }) => (isCrashing ? [] : [source])));

function healthSteps({ node, event, before, after }: MappingContext): Actions {
  if (node !== 'orchestrator')
    return stableIn(after).size > stableIn(before).size ? [['ReportStable', node]] : [];
  if (event.type === 'timer') return event.timer === 'beat' ? [['Tick']] : [];
  const message = event.type === 'deliver' ? (event.message as Message) : undefined;
  const isChecking = fleetOf(before).checksHealth !== false && planOf(before)?.phase === 'install';
  return message?.type === 'Pong' && isChecking ? [['PassCheck', message.source]] : [];
}

const steps = (context: MappingContext): Actions => [
  ...taken(context).map(([name]) =>
    name === 'Report' ? orStutter(['RolloutStep']) : (['RolloutStep'] as const),
  ),
  ...healthSteps(context),
];

/** A start that a crash interrupts before its record is not counted. */
function restart({ node, after, effects }: MappingContext): Actions {
  const isComplete = after.nodes.get(node)?.state !== undefined;
  const isCounted = isComplete || effects.some(({ kind }) => kind === 'persist');
  return hostsOf(after).includes(node) && isCounted ? [['Restart', node]] : [];
}

export const healthMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const state = world.nodes.get('orchestrator')?.state as Orchestrator | undefined;
    const hosts = hostsOf(world);
    return {
      ...abstraction(world),
      valid: mapOf(hosts, (host) => state?.serving.get(host) ?? 0),
      restarts: mapOf(hosts, (host) => memoryOf(world, host)?.restarts ?? 0),
      stable: stableIn(world),
    };
  },
  actions: {
    deliver: steps,
    timer: steps,
    input: steps,
    restart,
    crash: ({ node }) => (node === 'orchestrator' ? ['Forget'] : stutter),
  },
});
