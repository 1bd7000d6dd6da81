/** The hosts and waves of the models, and the builds that are released there. The name of a build says where it fails. */

import type { NodeId } from 'lockstep/model';
import type { Application } from '../../impl/progressive-rollout/page.ts';
import {
  type Parties,
  progressiveRollout,
} from '../../impl/progressive-rollout/progressive-rollout.ts';

/** `v2 fails at h2`: every page that h2 makes is an error. */
export function failsAt(build: string): readonly NodeId[] {
  const [, host] = /fails at (\w+)/.exec(build) ?? [];
  return host === undefined ? [] : [host];
}

/**
 * The pages that a host opens for itself have no user. `fails at h1 for users`: only those work there. `fails for dave`: one user
 * has bad luck everywhere.
 */
const application: Application = ({ build, host, user }) => {
  if (build.endsWith('for users')) return user === undefined || !failsAt(build).includes(host);
  return !failsAt(build).includes(host) && !(user === 'dave' && build.endsWith('for dave'));
};

/** So many of a host's pages may be errors. */
export const errorPercentMax = 50;

export const usual: Omit<Parties, 'waves' | 'spare' | 'clients'> = {
  orchestrator: 'orchestrator',
  share: 'share',
  switch: 'switch',
  first: 'v0',
  errorPercentMax,
  bakeTicks: 50,
  patienceTicks: 60,
  application,
};

export const waves = [['h1'], ['h2', 'h3']] as const;

export const fleet = { ...usual, waves, spare: 1, clients: ['alice', 'bob', 'carol'] };

/** Scenarios and `refine` leave out the health checks. The drawn settings and the soak have them. */
export const replayed = progressiveRollout({ ...fleet, checksHealth: false });

const alone = { ...usual, spare: 1, clients: [], checksHealth: false };

export const refined = progressiveRollout({ ...alone, waves: [['h1']] });
/** A host in each of two waves. */
export const refinedTwo = progressiveRollout({ ...alone, waves: [['h1'], ['h2']] });
