/** Known bugs of deployments and feature flags, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/progressive-rollout/${name}.ts`;
const orchestrator = file('orchestrator');
const state = file('orchestrator-state');
const host = file('host');
const workbook = 'The Site Reliability Workbook, chapter 16';

export const mutants: readonly Mutant[] = [
  {
    name: 'a new version goes to all hosts, whatever the wave',
    source: 'CrowdStrike, 19 July 2024; Cloudflare, 2 July 2019 and 18 November 2025',
    harm: 'A bad version reaches every user before the first health signal is evaluated.',
    code: [patch(state, 'wantedOf', ' && reachedBy(state).includes(host)', '')],
    spec: brokenSpec('MCRolloutBrokenEverywhere.cfg', 'BlastRadiusLeWaveInv'),
    demonstration: 'missing health data causes a rollback',
  },
  {
    name: 'a wave ends although one host was not upgraded',
    source: 'Knight Capital, 1 August 2012',
    harm: 'One host keeps running old code after the rollout.',
    code: [patch(state, 'isConverged', 'hostsOf(state)', 'hostsOf(state).slice(0, -1)')],
    spec: brokenSpec('MCRolloutBrokenForgotten.cfg', 'AtMostTwoVersionsInv'),
  },
  {
    name: 'missing data is read as healthy',
    source: 'an alarm that stays quiet without data',
    harm: 'A version that breaks the monitoring too reaches the next wave.',
    code: [patch(state, 'isHealthy', 'state.healthy.has(host)', "state.plan.phase === 'judge'")],
    spec: brokenSpec('MCRolloutBrokenMissing.cfg', 'BlastRadiusLeWaveInv'),
    demonstration: 'missing health data causes a rollback',
  },
  {
    name: "the error rate includes the old version's pages",
    source: workbook,
    harm: "Earlier good pages hide a bad version's errors, so it reaches the next wave.",
    code: [patch(host, 'install', ', served: 0, failed: 0', '')],
    spec: brokenSpec('MCRolloutBrokenCumulative.cfg', 'GateUsesFreshDataProp'),
  },
  {
    name: 'a host executes an outdated order',
    source: 'commands without sequence numbers',
    harm: 'A host installs a version that was rolled back, and keeps it.',
    code: [patch(host, 'drain', 'order.number <= state', 'order.number === state')],
    spec: brokenSpec('MCRolloutBrokenLateOrder.cfg', 'AtMostTwoVersionsInv'),
  },
  {
    name: 'users are hashed again when the percentage grows',
    source: 'a hash that includes the percentage',
    harm: 'A user loses a feature while it is being rolled out to more users.',
    code: [
      patch(
        file('flag'),
        'decide',
        'bucketOf(flag, user)',
        `bucketOf(\`\${flag} \${share}\`, user)`,
      ),
    ],
    spec: brokenSpec('MCFeatureFlagBrokenAnew.cfg', 'StickyExposureInv'),
  },
  {
    name: 'a flag is evaluated twice in one request',
    source: 'Hodgson, Feature Toggles, 2017',
    harm: 'A page is half the old variant and half the new one.',
    code: [patch(file('page'), 'finish', 'body: decision', 'body: decide(memory, work)')],
    spec: brokenSpec('MCFeatureFlagBrokenTwice.cfg', 'NoMixedDecisionInOneRequestInv'),
    demonstration: 'a flag that changes during a request does not split the page',
  },
  {
    name: 'a crash loop is not a health signal',
    source: 'error counters that a restart resets',
    harm: 'A build that crashes on every request passes all waves.',
    code: [patch(orchestrator, 'receiveReport', 'report.isCrashing === true', 'false')],
    spec: brokenSpec('MCFailingHostsBrokenLoop.cfg', 'CrashLoopStopsProp'),
  },
];
