/** Bugs with a history: the ways in which numbers lie, and alerts come too late, too often or not at all. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const burnRate = 'impl/slo-alerting/burn-rate.ts';
const collector = 'impl/slo-alerting/collector.ts';
const counts = 'impl/slo-alerting/counts.ts';
const host = 'impl/slo-alerting/host.ts';
const workbook = 'The Site Reliability Workbook, chapter 5';

export const mutants: readonly Mutant[] = [
  {
    name: 'a repeated push is added again',
    source: 'a retry that is a second count: dashboards that show more than there was',
    code: [
      patch(
        collector,
        'add',
        'if (!isLater({ epoch, number }, state.last.get(host))) return undefined;',
        '',
      ),
    ],
    shownBy: 'a confirmation is lost, the piece comes again, and is counted once',
    spec: brokenSpec('MCMetricsPipelineBrokenTwice.cfg', 'NoDoubleCountInv'),
  },
  {
    name: 'after a restart the first pieces of a host are taken for old ones',
    source: 'Prometheus: counters that begin anew',
    code: [
      patch(
        collector,
        'isLater',
        'one.epoch > last.epoch || (one.epoch === last.epoch && one.number > last.number)',
        'one.number > last.number',
      ),
    ],
    shownBy: 'a host restarts, and its first pieces are not taken for old ones',
    spec: brokenSpec('MCMetricsPipelineBrokenReset.cfg', 'ConservationOfCountsInv'),
  },
  {
    name: 'the collector confirms a piece before it is on its disk',
    source: 'an answer that comes before the record promises what nobody has',
    code: [
      patch(
        collector,
        'receivePush',
        '...effects, ...(isLast ? [send(confirmation)] : [])',
        '...(isLast ? [send(confirmation)] : []), ...effects',
      ),
    ],
    shownBy: 'the collector dies before it can confirm, and counts nothing twice',
    spec: brokenSpec('MCMetricsPipelineBrokenTooSoon.cfg', 'ConservationOfCountsInv'),
  },
  {
    name: 'a host that hears nothing pushes the same requests under another name',
    source: 'a retry without an idempotency key',
    code: [
      patch(host, 'push', 'if (host.held.size > 0) return undefined;', ''),
      patch(host, 'push', 'held: host.open', 'held: plus(host.held, host.open)'),
    ],
    shownBy:
      'the collector is away: one piece waits, the next one grows, and a flush waits for both',
    spec: brokenSpec('MCMetricsPipelineBrokenAnew.cfg', 'NoDoubleCountInv'),
  },
  {
    name: 'the times of hosts are averaged',
    source: 'Masson, Rim and Lee 2019: quantiles cannot be added, and histograms can',
    code: [
      patch(
        counts,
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
    shownBy: 'two hosts count, and the collector answers for both',
  },
  {
    name: 'only the long window is looked at',
    source: `${workbook}: the alert goes on for an hour when all is well`,
    code: [patch(burnRate, 'isTooFast', '[long, short].every', '[long].every')],
    shownBy: 'an outage: somebody is woken, takes the page, and it ends soon after the trouble',
    spec: brokenSpec('MCBurnRateBrokenOnlyLong.cfg', 'ResolvesWithinInv'),
  },
  {
    name: 'only the short window is looked at',
    source: `${workbook}: people are woken for what is over before they are awake`,
    code: [patch(burnRate, 'isTooFast', '[long, short].every', '[short].every')],
    shownBy: 'a short trouble is over before it matters',
    spec: brokenSpec('MCBurnRateBrokenOnlyShort.cfg', 'NoPageWithoutBudgetThreatProp'),
  },
  {
    name: 'the trouble has to last for the whole long window',
    source: `${workbook}: a total outage is noticed as late as a slight one`,
    code: [
      patch(
        burnRate,
        'isTooFast',
        'return [long, short]',
        `if (recent.length < long || recent.slice(0, long).some(({ bad }) => bad === 0)) return false;
         return [long, short]`,
      ),
    ],
    shownBy: 'an outage: somebody is woken, takes the page, and it ends soon after the trouble',
    spec: brokenSpec('MCBurnRateBrokenOnlyLasting.cfg', 'FiresWithinInv'),
  },
  {
    name: 'a service with few requests is judged by the few that it has',
    source: `${workbook}: one failure at night is an outage`,
    code: [
      patch(
        burnRate,
        'isTooFast',
        'Math.max(requests, requestsLeast * beats)',
        'Math.max(requests, 1)',
      ),
    ],
    shownBy: 'one failure at night wakes nobody',
    spec: brokenSpec('MCBurnRateBrokenOneFailure.cfg', 'NoPageWithoutBudgetThreatProp'),
  },
  {
    name: 'missing data counts as good data',
    source: 'an outage that took the monitoring with it',
    code: [patch(burnRate, 'tick', ' || isSilent(recent, rule)', '')],
    shownBy: 'all hosts fall silent, and that is no good news',
    spec: brokenSpec('MCBurnRateBrokenNoData.cfg', 'NoDataIsNotGoodInv'),
  },
  {
    name: 'a gap in the data ends an incident',
    source: 'an alert that resolves when its data is missing',
    code: [patch(burnRate, 'tick', 'return beat.heard ?', 'return true ?')],
    shownBy: 'a gap in the data does not end an incident',
    spec: brokenSpec('MCBurnRateBrokenGap.cfg', 'GapsEndNothingProp'),
  },
  {
    name: 'an answer to an earlier page is taken for one to this',
    source: 'an acknowledgement without a number silences whatever there is',
    code: [patch(burnRate, 'take', ' || watch.incident !== incident', '')],
    shownBy: 'Alice takes the page of yesterday, and that of today goes on',
    spec: brokenSpec('MCBurnRateBrokenAnyAnswer.cfg', 'RefinesIncident'),
  },
  {
    name: 'a page is sent once',
    source: 'a message that was lost, and a service that was down until the morning',
    code: [
      patch(
        collector,
        'beat',
        '...pages(next, setting)',
        `...(isStill || [...state.watches.values()].some(({ page }) => page === 'rings')
           ? []
           : pages(next, setting))`,
      ),
    ],
    shownBy: 'the answer of Alice is lost, and her phone says it again',
    spec: brokenSpec('MCBurnRateBrokenOnce.cfg', 'PagedUntilAckedProp'),
  },
  {
    name: 'a snapshot drops the counts since the last beat',
    source: 'a restart from a snapshot hides the failures of one beat from the alert',
    code: [patch(collector, 'collectorProgram', 'fresh: [...fresh]', 'fresh: []')],
    shownBy: 0,
  },
];
