/**
 * The README's chart: the pages that a bad version spoils, measured on an exact clock with ten
 * hosts.
 */
import { type Chart, nodeNames, type Protocol, type TimedEvent, timedRun } from 'lockstep/model';
import { murmur3 } from '../../impl/lib/hash/murmur3.ts';
import type { Page } from '../../impl/progressive-rollout/message.ts';
import type { Orchestrator } from '../../impl/progressive-rollout/orchestrator-state.ts';
import { progressiveRollout } from '../../impl/progressive-rollout/progressive-rollout.ts';
import { fleet } from './scopes.ts';
import { release } from './workload.ts';

const hosts = nodeNames('h', 10);
const threeWaves = [hosts.slice(0, 1), hosts.slice(1, 4), hosts.slice(4)];

interface Experiment {
  readonly waves: readonly (readonly string[])[];
  readonly errorPercentMax: number;
  /** The percentage of users whose pages fail with the new version. */
  readonly regression: number;
  readonly bakeTicks: number;
  readonly losesReports?: boolean;
  readonly trustsSilence?: boolean;
}

/** A faulty gate, which passes a wave when its reports time out. */
function trustingSilence(protocol: Protocol): Protocol {
  const gate = protocol.program('orchestrator');
  const timeout = (state: Orchestrator, timer: string) =>
    timer === 'phase' && state.plan.phase === 'judge'
      ? { state: { ...state, healthy: new Set(hosts) }, effects: [] }
      : gate.timeout?.(state, timer);
  return {
    ...protocol,
    program: (node) => (node === 'orchestrator' ? { ...gate, timeout } : protocol.program(node)),
  };
}

/** One user opens a page in each tick. Synthetic requests always succeed. */
function run(experiment: Experiment, until: number) {
  const { regression, losesReports, trustsSilence } = experiment;
  const protocol = progressiveRollout({
    ...fleet,
    ...experiment,
    clients: nodeNames('c', 23),
    spare: 3,
    application: ({ build, user }) =>
      user === undefined || murmur3(user) % 100 >= (build === 'new' ? regression : 0),
  });
  const pages = Array.from({ length: until - 50 }, (_, at): TimedEvent => {
    return { at, event: { type: 'call', operation: { user: `user ${at}`, flag: 'cart' } } };
  });
  return timedRun(trustsSilence ? trustingSilence(protocol) : protocol, {
    events: [...pages, { at: 20, event: release('new') }],
    until,
    delay: ({ type }) => (losesReports && type === 'Report' ? 'lost' : 1),
  });
}

function spoiled(experiment: Experiment): readonly number[] {
  const outcomes = run(experiment, 600).operations.map(({ outcome }) => outcome);
  return [outcomes.filter((one) => one?.type === 'ok' && !(one.output as Page).works).length];
}

export const blastRadius: Chart = {
  name: 'blast radius',
  unit: 'error pages',
  parameters: {
    regression: { label: 'users affected, in percent', min: 10, max: 100, step: 10, initial: 50 },
    bakeTicks: { label: 'bake time, in ticks', min: 20, max: 120, step: 20, initial: 60 },
  },
  compute({ regression = 50, bakeTicks = 60 }) {
    const base = { regression, bakeTicks, errorPercentMax: 5, waves: threeWaves };
    return {
      'one wave': spoiled({ ...base, waves: [hosts] }),
      'three waves': spoiled(base),
      'one wave, reports lost': spoiled({ ...base, waves: [hosts], losesReports: true }),
      'three waves, reports lost': spoiled({ ...base, losesReports: true }),
      '... and read as healthy': spoiled({ ...base, losesReports: true, trustsSilence: true }),
    };
  },
};
