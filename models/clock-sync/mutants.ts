/** Known bugs of clock synchronization, planted in the code and in the specification. */
import { brokenSpec, type Mutant, patch } from 'lockstep/model';

const file = (name: string): string => `impl/clock-sync/${name}.ts`;
const containsReal = 'IntervalContainsRealInv';

export const mutants: readonly Mutant[] = [
  {
    name: 'ages are measured on the wall clock',
    source: 'Cloudflare RRDNS at the leap second of 2017',
    harm: 'Time goes back, and a program measures a negative duration.',
    code: [patch(file('client'), 'call', 'now.monotonic', 'now.wall')],
    demonstration: 'a leap second sets the wall clock back, and changes no reading',
    spec: brokenSpec('MCClockSyncBrokenWallClock.cfg', 'MonotonicNeverBackProp'),
  },
  {
    name: 'the error does not grow without a sync',
    source: 'Corbett et al. 2012, section 3',
    harm: 'While no server is reachable, the true time leaves the interval that the client relies on.',
    code: [patch(file('sample'), 'distance', '+ 1 + drift', '+ 2')],
    spec: brokenSpec('MCClockSyncBrokenNoGrowth.cfg', containsReal),
  },
  {
    name: 'the offset is trusted as if the delay were symmetric',
    source: 'Cristian 1989',
    harm: 'One slow direction puts the true time outside the interval.',
    code: [patch(file('sample'), 'distance', 'Math.ceil(sample.delay / 2)', '0')],
    spec: brokenSpec('MCClockSyncBrokenSymmetric.cfg', containsReal),
  },
  {
    name: 'the servers are averaged instead of intersected',
    source: 'Marzullo and Owicki 1983',
    harm: "One server with a wrong time moves every client's clock by any amount.",
    code: [
      patch(
        file('marzullo'),
        'intersection',
        'return coveredBy(intervals, intervals.length - falsetickersMax);',
        `const mean = (end: keyof Interval) => Math.round(intervals.reduce((sum, one) => sum + one[end], 0) / intervals.length) || 0;
         return { earliest: mean('earliest'), latest: mean('latest') };`,
      ),
    ],
    demonstration: 'a falseticker is outvoted',
    spec: brokenSpec('MCClockSyncBrokenAverage.cfg', containsReal),
  },
  {
    name: 'the clock is stepped instead of slewed',
    source: 'ntpdate in a cron job',
    harm: 'A later reading is smaller than an earlier one.',
    code: [patch(file('slew'), 'steered', 'slew === null', 'true')],
    demonstration: 'a clock that is ahead is slewed, and does not go back',
    spec: brokenSpec('MCClockSyncBrokenStep.cfg', 'MonotonicNeverBackProp'),
  },
  {
    name: 'a reply from before a restart is accepted',
    source: 'RFC 5905, section 8',
    harm: 'The round trip seems short, and the clock is set to an old time.',
    code: [
      patch(
        file('clock'),
        'receiveReply',
        'reply.epoch !== clock.epoch',
        'reply.origin > monotonic',
      ),
    ],
    spec: brokenSpec('MCClockSyncBrokenOldEpoch.cfg', containsReal),
  },
  {
    name: 'a client polls once',
    source: 'a timer that is not set again',
    harm: 'The interval widens for ever.',
    code: [patch(file('clock'), 'poll', ', setTimer(pollTimer, ticks)', '')],
  },
];
