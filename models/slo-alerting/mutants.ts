/** Known bugs of metrics pipelines and alerts, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/slo-alerting/${name}.ts`;
const [burnRate, collector, host] = [file('burn-rate'), file('collector'), file('host')];
const workbook = 'The Site Reliability Workbook, chapter 5';

export const mutants: readonly Mutant[] = [
  {
    name: 'a retransmitted delta is added again',
    source: 'at-least-once delivery without deduplication',
    harm: 'Queries report more requests than were served.',
    code: [patch(collector, 'add', '!isLater({ epoch, number }, state.last.get(host))', 'false')],
    shownBy: 'a retransmitted delta is counted once',
    spec: brokenSpec('MCMetricsPipelineBrokenTwice.cfg', 'NoDoubleCountInv'),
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
    shownBy: "a restart resets a host's sequence numbers, and its new epoch tells them apart",
    spec: brokenSpec('MCMetricsPipelineBrokenReset.cfg', 'ConservationOfCountsInv'),
  },
  {
    name: 'a delta is acknowledged before it is durable',
    source: 'an acknowledgement from memory',
    harm: 'A crash of the collector loses requests that a flush reported as durable.',
    code: [
      patch(
        collector,
        'receivePush',
        '...effects, ...(isLast ? [send(ack)] : [])',
        '...(isLast ? [send(ack)] : []), ...effects',
      ),
    ],
    shownBy: 'the histograms of two hosts are merged',
    spec: brokenSpec('MCMetricsPipelineBrokenTooSoon.cfg', 'ConservationOfCountsInv'),
  },
  {
    name: 'a retransmission gets a new sequence number',
    source: 'a retry without an idempotency key',
    harm: 'Requests are counted twice whenever an acknowledgement is lost.',
    code: [
      patch(host, 'push', 'if (host.held.size > 0) return undefined;', ''),
      patch(host, 'push', 'host.open.size === 0', 'host.open.size + host.held.size === 0'),
      patch(host, 'push', 'held: host.open', 'held: plus(host.held, host.open)'),
    ],
    shownBy: 'a retransmitted delta is counted once',
    spec: brokenSpec('MCMetricsPipelineBrokenAnew.cfg', 'NoDoubleCountInv'),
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
    shownBy: 'the histograms of two hosts are merged',
  },
  {
    name: 'only the long window is evaluated',
    source: workbook,
    harm: 'The alert keeps firing long after the service has recovered.',
    code: [patch(burnRate, 'isBurning', '[long, short].every', '[long].every')],
    shownBy: 'an outage is resolved within the short window',
    spec: brokenSpec('MCBurnRateBrokenOnlyLong.cfg', 'ResolvesWithinInv'),
  },
  {
    name: 'only the short window is evaluated',
    source: workbook,
    harm: 'Engineers are paged for spikes that do not threaten the error budget.',
    code: [patch(burnRate, 'isBurning', '[long, short].every', '[short].every')],
    shownBy: 'a brief spike does not page',
    spec: brokenSpec('MCBurnRateBrokenOnlyShort.cfg', 'NoPageWithoutBudgetThreatProp'),
  },
  {
    name: 'errors must last for the whole long window',
    source: `${workbook}: alerts with a duration`,
    harm: 'A total outage pages as late as a slight one.',
    code: [
      patch(
        burnRate,
        'isBurning',
        'return [long, short]',
        `if (recent.length < long || recent.slice(0, long).some(({ bad }) => bad === 0)) return false;
         return [long, short]`,
      ),
    ],
    shownBy: 'an outage is resolved within the short window',
    spec: brokenSpec('MCBurnRateBrokenOnlyLasting.cfg', 'FiresWithinInv'),
  },
  {
    name: 'low traffic is not padded',
    source: `${workbook}: low-traffic services`,
    harm: 'One failed request at night pages an engineer.',
    code: [patch(burnRate, 'isBurning', 'requestsLeast * intervals', '1')],
    shownBy: 'one failure at night does not page',
    spec: brokenSpec('MCBurnRateBrokenOneFailure.cfg', 'NoPageWithoutBudgetThreatProp'),
  },
  {
    name: 'missing data counts as good data',
    source: 'an alert without a rule for absent data',
    harm: 'An outage that silences all hosts pages no engineer.',
    code: [patch(burnRate, 'tick', 'isSilent(recent, rule)', 'false')],
    shownBy: 'missing data pages',
    spec: brokenSpec('MCBurnRateBrokenNoData.cfg', 'NoDataIsNotGoodInv'),
  },
  {
    name: 'a gap in the data resolves an alert',
    source: 'an alert that treats absent data as zero errors',
    harm: 'An alert is resolved without any evidence that the service has recovered.',
    code: [patch(burnRate, 'tick', 'return sample.heard ?', 'return true ?')],
    shownBy: 'a gap in the data does not resolve an alert',
    spec: brokenSpec('MCBurnRateBrokenGap.cfg', 'GapsEndNothingProp'),
  },
  {
    name: 'an acknowledgement is accepted for any incident',
    source: 'an acknowledgement without an identifier',
    harm: 'A new incident stops paging although no engineer has seen it.',
    code: [patch(burnRate, 'take', ' || alert.incident !== incident', '')],
    shownBy: 'the acknowledgement of an earlier incident does not stop a new page',
    spec: brokenSpec('MCBurnRateBrokenAnyAnswer.cfg', 'RefinesIncident'),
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
    shownBy: 'an outage pages until an engineer acknowledges it',
    spec: brokenSpec('MCBurnRateBrokenOnce.cfg', 'PagedUntilAckedProp'),
  },
  {
    name: 'a snapshot drops the counts of the current interval',
    source: 'an incomplete snapshot',
    harm: 'A restart of the collector hides the errors of one interval from the alert.',
    code: [patch(collector, 'collectorProgram', 'fresh: [...fresh]', 'fresh: []')],
    shownBy: 'the collector crashes between its record and its acknowledgement',
  },
];
