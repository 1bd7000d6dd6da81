/** Known bugs of deployments and feature flags, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/progressive-rollout/${name}.ts`;
const [orchestrator, state, host] = [
  file('orchestrator'),
  file('orchestrator-state'),
  file('host'),
];
const workbook = 'The Site Reliability Workbook, chapter 16';

export const mutants: readonly Mutant[] = [
  {
    name: 'a new version goes to all hosts, whatever the wave',
    source: 'CrowdStrike, 19 July 2024; Cloudflare, 2 July 2019 and 18 November 2025',
    harm: 'A bad version reaches every user before the first health signal is evaluated.',
    code: [patch(state, 'wantedOf', ' && reachedBy(state).includes(host)', '')],
    shownBy: 'missing health data causes a rollback',
    spec: brokenSpec('MCRolloutBrokenEverywhere.cfg', 'BlastRadiusLeWaveInv'),
  },
  {
    name: 'a wave ends although one host was not upgraded',
    source: 'Knight Capital, 1 August 2012',
    harm: 'One host keeps running old code after the rollout.',
    code: [patch(state, 'isConverged', 'hostsOf(state)', 'hostsOf(state).slice(0, -1)')],
    shownBy: 'a rollout waits for a host that is down',
    spec: brokenSpec('MCRolloutBrokenForgotten.cfg', 'AtMostTwoVersionsInv'),
  },
  {
    name: 'missing data is read as healthy',
    source: 'an alarm that stays quiet without data',
    harm: 'A version that breaks the monitoring too reaches the next wave.',
    code: [patch(state, 'isHealthy', 'state.healthy.has(host)', "state.plan.phase === 'judge'")],
    shownBy: 'missing health data causes a rollback',
    spec: brokenSpec('MCRolloutBrokenMissing.cfg', 'BlastRadiusLeWaveInv'),
  },
  {
    name: 'the gate accepts reports from before the end of the bake time',
    source: 'a delayed metric',
    harm: 'A bug that needs time to show passes the gate.',
    code: [patch(orchestrator, 'receiveReport', 'report.step !== plan.step', 'false')],
    shownBy: 'refine',
    spec: brokenSpec('MCRolloutBrokenStale.cfg', 'BlastRadiusLeWaveInv'),
  },
  {
    name: "the error rate includes the old version's pages",
    source: workbook,
    harm: "Earlier good pages hide a bad version's errors, so it reaches the next wave.",
    code: [patch(host, 'install', ', served: 0, failed: 0', '')],
    shownBy: "the old version's good pages do not hide the new version's errors",
    spec: brokenSpec('MCRolloutBrokenCumulative.cfg', 'GateUsesFreshDataProp'),
  },
  {
    name: 'the canary is compared with a fixed error rate instead of the baseline',
    source: workbook,
    harm: 'A good version is rolled back whenever a dependency has an outage.',
    code: [patch(state, 'canaryVerdict', 'countsOf(hosts);', '{ ...countsOf(hosts), failed: 0 };')],
    shownBy: 'an outage that affects the baseline too is not blamed on the release',
    spec: brokenSpec('MCCanaryExperimentBrokenNoBaseline.cfg', 'OutageNotBlamedInv'),
  },
  {
    name: 'a canary passes without a minimum of traffic',
    source: workbook,
    harm: 'A regression reaches the next wave because no user had tried the canary.',
    code: [patch(file('canary'), 'compare', "return 'inconclusive';", "return 'pass';")],
    shownBy: 'a canary without traffic gets no verdict',
    spec: brokenSpec('MCCanaryExperimentBrokenFewPages.cfg', 'RegressionCaughtInv'),
  },
  {
    name: 'all hosts of a wave are upgraded at once',
    source: 'a rolling update without a limit on unavailable hosts',
    harm: 'Too few hosts are left to serve the users.',
    code: [patch(orchestrator, 'order', 'others.length >= state.setting.spare', 'false')],
    shownBy: 3,
    spec: brokenSpec('MCRolloutBrokenNoFloor.cfg', 'CapacityFloorInv'),
  },
  {
    name: 'a host executes an outdated order',
    source: 'commands without sequence numbers',
    harm: 'A host installs a version that was rolled back, and keeps it.',
    code: [patch(host, 'drain', 'order.number <= state', 'order.number === state')],
    shownBy: 'an order that arrives after its rollback is ignored',
    spec: brokenSpec('MCRolloutBrokenLateOrder.cfg', 'AtMostTwoVersionsInv'),
  },
  {
    name: 'an order is sent before it is durable',
    source: 'a missing write-ahead rule',
    harm: 'After a crash of the orchestrator, a rollback misses a host that has the bad version.',
    code: [
      patch(
        orchestrator,
        'order',
        '[...effects, sendOrder(after, host, next)]',
        '[sendOrder(after, host, next), ...effects]',
      ),
    ],
    shownBy: 'a good version passes the canary, and reaches all hosts',
  },
  {
    name: 'a restarted host serves at once',
    source: 'a host that missed a deployment',
    harm: 'Users get pages from a version that was rolled back while the host was down.',
    code: [patch(host, 'rejoin', 'isRejoining: true', 'isRejoining: false')],
    shownBy: 'soak',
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
    shownBy: 'a user keeps a feature when its percentage grows',
    spec: brokenSpec('MCFeatureFlagBrokenAnew.cfg', 'StickyExposureInv'),
  },
  {
    name: 'a flag is evaluated twice in one request',
    source: 'Hodgson, Feature Toggles, 2017',
    harm: 'A page is half the old variant and half the new one.',
    code: [patch(file('page'), 'finish', 'body: decision', 'body: decide(memory, work)')],
    shownBy: 'a flag that changes during a request does not split the page',
    spec: brokenSpec('MCFeatureFlagBrokenTwice.cfg', 'NoMixedDecisionInOneRequestInv'),
  },
  {
    name: 'the kill switch depends on the percentage service',
    source: 'Google Cloud, 12 June 2025',
    harm: 'A broken feature cannot be turned off during an outage of the control plane.',
    spec: brokenSpec('MCFeatureFlagBrokenOnePath.cfg', 'KillSwitchWorksProp'),
  },
  {
    name: 'a crash loop is not a health signal',
    source: 'error counters that a restart resets',
    harm: 'A build that crashes on every request passes all waves.',
    code: [patch(orchestrator, 'receiveReport', 'report.isCrashing === true', 'false')],
    shownBy: 'soak',
    spec: brokenSpec('MCFailingHostsBrokenLoop.cfg', 'CrashLoopStopsProp'),
  },
  {
    name: 'a host that is down does not count against `spare`',
    source: 'maxUnavailable in Kubernetes, which counts unavailable pods',
    harm: 'An upgrade during a failure leaves too few hosts to serve the users.',
    code: [patch(orchestrator, 'order', 'isOutOfService(state, other)', 'isBusy(state, other)')],
    shownBy: 'soak',
    spec: brokenSpec('MCFailingHostsBrokenDown.cfg', 'DownHostsCountProp'),
  },
];
