/** Known bugs of metrics pipelines and alerts, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/slo-alerting/${name}.ts`;
const burnRate = file('burn-rate');
const collector = file('collector');
const workbook = 'The Site Reliability Workbook, chapter 5';

export const mutants: readonly Mutant[] = [
  {
    name: 'a retransmitted delta is added again',
    source: 'at-least-once delivery without deduplication',
    harm: 'Queries report more requests than were served.',
    code: [patch(collector, 'add', '!isLater({ epoch, number }, state.last.get(host))', 'false')],
    spec: brokenSpec('MCMetricsPipelineBrokenTwice.cfg', 'NoDoubleCountInv'),
    demonstration: 'a retransmitted delta is counted once',
  },
  {
    name: 'deduplication ignores the epoch',
    source: 'counter resets in Prometheus',
    harm: 'The errors of a host that has just restarted are dropped as duplicates.',
    code: [
      patch(collector, 'isLater', 'one.epoch > last.epoch || (one.epoch === last.epoch &&', '('),
      patch(
        collector,
        'receivePush',
        'last?.epoch === epoch && last.number ===',
        'last?.number >=',
      ),
    ],
    spec: brokenSpec('MCMetricsPipelineBrokenReset.cfg', 'ConservationOfCountsInv'),
    demonstration: "a restart resets a host's sequence numbers, and its new epoch tells them apart",
  },
  {
    name: 'latencies are averaged instead of merged',
    source: 'Masson, Rim and Lee 2019',
    harm: 'The reported percentile is a latency that no request had.',
    code: [
      patch(
        file('counts'),
        'plus',
        'times: merged(old.times, times)',
        `times: merged(old.times, times).reduce(
          ([[mean, size]], [bucket, count]) => [
            [Math.round((mean * size + bucket * count) / (size + count)), size + count],
          ],
          [[0, 0]],
        )`,
      ),
    ],
    demonstration: 'the histograms of two hosts are merged',
  },
  {
    name: 'only the long window is evaluated',
    source: workbook,
    harm: 'The alert keeps firing long after the service has recovered.',
    code: [patch(burnRate, 'isBurning', '[long, short].every', '[long].every')],
    spec: brokenSpec('MCBurnRateBrokenOnlyLong.cfg', 'ResolvesWithinInv'),
  },
  {
    name: 'only the short window is evaluated',
    source: workbook,
    harm: 'Engineers are paged for spikes that do not threaten the error budget.',
    code: [patch(burnRate, 'isBurning', '[long, short].every', '[short].every')],
    spec: brokenSpec('MCBurnRateBrokenOnlyShort.cfg', 'NoPageWithoutBudgetThreatProp'),
  },
  {
    name: 'low traffic is not padded',
    source: `${workbook}: low-traffic services`,
    harm: 'One failed request at night pages an engineer.',
    code: [patch(burnRate, 'isBurning', 'requestsLeast * intervals', '1')],
    spec: brokenSpec('MCBurnRateBrokenOneFailure.cfg', 'NoPageWithoutBudgetThreatProp'),
  },
  {
    name: 'missing data counts as good data',
    source: 'an alert without a rule for absent data',
    harm: 'An outage that silences all hosts pages no engineer.',
    code: [patch(burnRate, 'tick', 'silent(recent, rule)', 'false')],
    spec: brokenSpec('MCBurnRateBrokenNoData.cfg', 'NoDataIsNotGoodInv'),
    demonstration: 'missing data pages',
  },
  {
    name: 'a page is sent only once',
    source: 'at-most-once delivery of alerts',
    harm: 'If the first page is lost, the outage stays unnoticed.',
    code: [
      patch(
        collector,
        'evaluate',
        '...pages(next, setting)',
        "...([...state.watches.values()].some(({ page }) => page === 'rings') ? [] : pages(next, setting))",
      ),
    ],
    spec: brokenSpec('MCBurnRateBrokenOnce.cfg', 'PagedUntilAckedProp'),
  },
];
