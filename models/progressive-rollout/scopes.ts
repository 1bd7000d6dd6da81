/**
 * The fleets in which the protocol is checked, and their builds. A build's name says how it fails.
 */
import {
  type NodeId,
  type Protocol,
  setupOf,
  withRewrittenEffects,
  withSetup,
} from 'lockstep/model';
import type { CanaryOptions } from '../../impl/progressive-rollout/canary.ts';
import type { Application } from '../../impl/progressive-rollout/page.ts';
import {
  progressiveRollout,
  type RolloutOptions,
} from '../../impl/progressive-rollout/progressive-rollout.ts';

/** `v fails at h2`: every page that h2 serves is an error. */
export function failsAt(build: string): readonly NodeId[] {
  const [, host] = /fails at (\w+)/.exec(build) ?? [];
  return host === undefined ? [] : [host];
}

/**
 * `v fails for dave` is a regression for one user. The pages of erin fail with every build, as in
 * an outage of a dependency.
 */
export const application: Application = ({ build, host, user }) =>
  !failsAt(build).includes(host) &&
  user !== 'erin' &&
  !(user === 'dave' && build.endsWith('for dave'));

export interface Fleet extends RolloutOptions {
  /** The analysis that some releases of the workload ask for. */
  readonly canary: CanaryOptions;
}

export const fleet: Fleet = {
  orchestrator: 'orchestrator',
  share: 'share',
  switch: 'switch',
  first: 'v0',
  waves: [['h1'], ['h2', 'h3']],
  spare: 1,
  clients: ['alice', 'bob', 'carol'],
  errorPercentMax: 50,
  bakeTicks: 50,
  patienceTicks: 60,
  canary: { pagesMin: 2, marginPercent: 10, z: 0 },
  application,
};

/**
 * Scenarios and `refine` leave out the health checks. The drawn settings and the soak have them.
 */
export const replayed: Fleet = { ...fleet, checksHealth: false };

export function protocolFor(options: Fleet): Protocol {
  const { canary: _, ...rest } = options;
  return withSetup(progressiveRollout(rest), options);
}

/** The bake time ends, but no other phase times out. Rollbacks would multiply the worlds. */
export function withoutTimeouts(options: Fleet): Protocol {
  const protocol = withRewrittenEffects(protocolFor(options), (effect) =>
    effect.kind === 'setTimer' && effect.ticks === options.patienceTicks ? [] : [effect],
  );
  return withSetup(protocol, options);
}

export const fleetOf = setupOf<Fleet>;
