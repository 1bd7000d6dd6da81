/** Bugs with a history: how a bad version came to every host, in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const orchestrator = 'impl/progressive-rollout/orchestrator.ts';
const state = 'impl/progressive-rollout/orchestrator-state.ts';
const host = 'impl/progressive-rollout/host.ts';

export const mutants: readonly Mutant[] = [
  {
    name: 'a new version goes to all hosts at once',
    source: 'CrowdStrike, 19 July 2024; Cloudflare, 2 July 2019 and 18 November 2025',
    code: [patch(state, 'wantedOf', ' && reachedBy(state).includes(host)', '')],
    shownBy: 'the bad update that went to everybody at once: here one host gets it',
    spec: brokenSpec('MCRolloutBrokenEverywhere.cfg', 'BlastRadiusLeWaveInv'),
  },
  {
    name: 'one host is forgotten, and the rollout is over',
    source: 'Knight Capital, 1 August 2012: one server of eight had the old code',
    code: [patch(state, 'isObeyed', 'hostsOf(state)', 'hostsOf(state).slice(0, -1)')],
    shownBy: 'the one server of eight that was forgotten: the rollout waits for h3',
    spec: brokenSpec('MCRolloutBrokenForgotten.cfg', 'AtMostTwoVersionsInv'),
  },
  {
    name: 'missing data is read as healthy',
    source: 'an alarm without data stays quiet',
    code: [patch(state, 'isWell', 'state.well.has(host)', 'host !== undefined')],
    shownBy: 'the gate hears nothing from h1, and takes that for bad news',
    spec: brokenSpec('MCRolloutBrokenMissing.cfg', 'BlastRadiusLeWaveInv'),
  },
  {
    name: 'the gate takes news from before the end of the bake',
    source: 'a bug that needs time to show, and a report that was late',
    code: [patch(orchestrator, 'hear', 'if (report.step !== plan.step) return undefined;', '')],
    shownBy: 'refine',
    spec: brokenSpec('MCRolloutBrokenStale.cfg', 'BlastRadiusLeWaveInv'),
  },
  {
    name: 'good pages of the old version hide the errors of the new one',
    source: 'Site Reliability Workbook, chapter 16: compare the canary, not the whole service',
    code: [patch(host, 'install', ', served: 0, failed: 0', '')],
    shownBy: 'a good page of the old version does not hide the errors of the new one',
    spec: brokenSpec('MCRolloutBrokenCumulative.cfg', 'GateUsesFreshDataProp'),
  },
  {
    name: 'all hosts of a wave are out of service at once',
    source: 'a deployment that takes the service down',
    code: [
      patch(
        orchestrator,
        'order',
        'if (others.length >= state.setting.spare) return undefined;',
        '',
      ),
    ],
    shownBy: 'a version comes to one host, and then to all of them',
    spec: brokenSpec('MCRolloutBrokenNoFloor.cfg', 'CapacityFloorInv'),
  },
  {
    name: 'a host obeys an order that comes late',
    source: 'a queue of commands without numbers',
    code: [
      patch(
        host,
        'drain',
        'order.number <= state.memory.told.number',
        'order.number === state.memory.told.number',
      ),
    ],
    shownBy: 'an order arrives after its version was rolled back',
    spec: brokenSpec('MCRolloutBrokenLateOrder.cfg', 'AtMostTwoVersionsInv'),
  },
  {
    name: 'an order leaves before it is written down',
    source: 'after a crash the orchestrator does not know whom it has told',
    code: [
      patch(
        orchestrator,
        'order',
        '[...effects, command(after, host, next)]',
        '[command(after, host, next), ...effects]',
      ),
    ],
    shownBy: 'the orchestrator dies when it has written an order down, and nobody has heard of it',
  },
  {
    name: 'a host that comes back serves at once',
    source: 'it may have missed that its version was rolled back',
    code: [patch(host, 'comeBack', 'isBack: true', 'isBack: false')],
    shownBy:
      'h1 is away while its version is rolled back, and serves no page with it when it comes back',
  },
  {
    name: 'users are drawn anew when the share grows',
    source: 'a random number for each request, or a hash with the percentage in it',
    code: [
      patch(
        'impl/progressive-rollout/flag.ts',
        'decide',
        'bucketOf(flag, user)',
        `bucketOf(\`\${flag} \${share}\`, user)`,
      ),
    ],
    shownBy: 'Alice has the feature, and keeps it when the share grows',
    spec: brokenSpec('MCFeatureFlagBrokenAnew.cfg', 'StickyExposureInv'),
  },
  {
    name: 'the flag is looked at twice for one page',
    source: 'Hodgson, Feature Toggles, 2017: one decision, made at one point',
    code: [
      patch(
        'impl/progressive-rollout/page.ts',
        'finish',
        'body: decision',
        'body: decide(memory, work)',
      ),
    ],
    shownBy: 'the share grows while a page is made, and the page is of one piece',
    spec: brokenSpec('MCFeatureFlagBrokenTwice.cfg', 'NoMixedDecisionInOneRequestInv'),
  },
  {
    name: 'the kill switch needs the service that grows the share',
    source: 'Google Cloud, 12 June 2025: the way out must not lead through what is broken',
    spec: brokenSpec('MCFeatureFlagBrokenOnePath.cfg', 'KillSwitchWorksProp'),
  },
  {
    name: 'a build that crashes on every request passes all waves',
    source: 'a restart wipes the error count, so the gate sees a healthy host',
    code: [
      patch(orchestrator, 'hear', 'if (report.isCrashing === true) return giveUp(state);', ''),
    ],
    shownBy: 'soak',
  },
  {
    name: 'a host that is down does not count against `spare`',
    source:
      'Kubernetes counts unavailable pods against maxUnavailable; otherwise too few hosts serve',
    code: [patch(orchestrator, 'order', 'isOutOfService(state, other)', 'isBusy(state, other)')],
    shownBy: 'soak',
  },
];
