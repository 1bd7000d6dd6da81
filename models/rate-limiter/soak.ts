/**
 * The soak of rate limits: a key that keeps within its rate, or asks for several times as much
 * beside ever new keys.
 */
import { type Condition, defineSoak, type TimedProperty } from 'lockstep/model';
import type { Setting, Take } from '../../impl/rate-limiter/message.ts';
import { observing } from '../lib/observing.ts';
import { answerIn } from './exact.ts';
import { clusterOf, type Setup } from './scopes.ts';

const hot = 'hot';
const reportTicks = 10;
const rate = { tokens: 3, ticks: 10 };
/** A limiter's longest pause between two requests for one token of the hot key. */
const askTicks = ({ isWithin }: Drawn): number => (isWithin ? 25 : 4);

interface Drawn extends Pick<Setting, 'share' | 'alone' | 'keysMax'> {
  readonly kind: 'shared' | 'bucket' | 'window';
  readonly burst: number;
  readonly isWithin: boolean;
}

function settingOf({ kind, burst, isWithin: _, ...limits }: Drawn): Setup {
  return {
    ...limits,
    store: 'store',
    limiters: kind === 'shared' ? ['l1', 'l2', 'l3'] : [],
    locals: kind === 'shared' ? [] : [['local', kind]],
    rate: { ...rate, burst },
    reportTicks,
    keys: [hot],
  };
}

/**
 * The bound of bound.ts for every interval, in linear time: a leaky bucket that holds what has
 * passed must never overflow.
 */
function withinLimit(drawn: Drawn): TimedProperty {
  const { limiters, share, alone } = settingOf(drawn);
  const perTick = rate.tokens / rate.ticks;
  const leak = perTick + (limiters.length * alone) / reportTicks;
  const burst = drawn.kind === 'window' ? rate.tokens : drawn.burst;
  const capacity = burst + perTick + limiters.length * (share + 2 * alone);
  return observing('no interval has more tokens than the limit allows', () => {
    let level = 0;
    let last = 0;
    return ({ at, node, event, effects, after }) => {
      level = Math.max(0, level - (at - last) * leak);
      last = at;
      const taken = event.type === 'call' ? (event.operation as Take) : undefined;
      if (taken?.key === hot && answerIn(effects) === 'passed') level += taken.tokens;
      if (level > capacity + 1e-9) return `${level - capacity} tokens too many have passed`;
      // After a crash a limiter has its whole share again, and a local one its whole bucket.
      if (after === undefined && node !== 'store') level -= node === 'local' ? level : share;
      return true;
    };
  });
}

/** The last request of each client is its final read. */
const allowanceReturns: Condition = {
  name: 'followed by a whole allowance after a rest',
  judge({ world: { protocol, history } }) {
    const reads = protocol.clients.map((client) => history.findLast((op) => op.process === client));
    const denied = reads.find((op) => op?.outcome?.type !== 'ok' || op.outcome.output !== 'passed');
    if (denied === undefined) return { verdict: 'ok' };
    return {
      verdict: 'violation',
      broken: 'UnblockedProp',
      words: `${denied.process} still denies`,
    };
  },
};

/** Requests pass during an outage of the store only with a fallback quota and room for the key. */
function duringOutage({ kind, alone, keysMax, isWithin }: Drawn, bound: number) {
  if (kind !== 'shared' || (alone > 0 && (keysMax === 1000 || isWithin))) return bound;
  if (alone === 0) return { waived: 'with `alone: 0` limiters fail closed' };
  return { waived: 'without the store no key is forgotten, so a full limiter refuses new ones' };
}

/**
 * The time to refill so many empty shares, if the burst does not cover them. The store grants a
 * period's tokens in each period, but at most a burst. Meanwhile each limiter spends a token at
 * once, and one in every other period.
 */
function refillTicks({ kind, isWithin, share, burst }: Drawn, limiters: number): number {
  const missing = kind === 'shared' && isWithin ? Math.max(0, limiters * (share + 1) - burst) : 0;
  return reportTicks * Math.ceil(missing / (Math.min(burst, rate.tokens) - limiters / 2));
}

/** After a fault, the store may refill the two other limiters first. */
const waitTicks = (drawn: Drawn): number => refillTicks(drawn, 2) + askTicks(drawn);

/** After a fault, requests within the limit may be denied until all shares are refilled. */
const graceTicks = (drawn: Drawn): number =>
  askTicks(drawn) + 2 * reportTicks + refillTicks(drawn, 3);

const overLimit = { waived: 'the load exceeds the limit, and the store is not fair to limiters' };

/**
 * In these stress runs a client does not pause, so its key exceeds the limit, and the store is not
 * fair to the limiters of one key. Clients that must all be served then have a key each.
 */
const withoutPauses = new Set(['skewed load', 'unequal distances', 'catch-up under load']);
const ownKey = 'key of ';

export const soak = defineSoak({
  draw: (fc) =>
    fc.record<Drawn>({
      kind: fc.oneof(
        { weight: 5, arbitrary: fc.constant('shared') },
        { weight: 2, arbitrary: fc.constantFrom('bucket', 'window') },
      ),
      isWithin: fc.constantFrom(false, false, true),
      burst: fc.constantFrom(2, 10),
      share: fc.constantFrom(2, 5),
      alone: fc.constantFrom(0, 1),
      keysMax: fc.constantFrom(3, 1000),
    }),
  cluster: (drawn) => clusterOf(settingOf(drawn)),
  memory: () => ({ refilledAt: 0 }),
  load({ calls, random, sequence, setting, phase, memory, now, stress = '', client }): Take {
    if (phase === 'transient faults' || phase === 'lasting fault')
      memory.refilledAt = now + graceTicks(setting);
    if (setting.isWithin && withoutPauses.has(stress))
      return { type: 'take', key: `${ownKey}${client}`, tokens: 1 };
    if (setting.isWithin || calls % 2 === 0) return { type: 'take', key: hot, tokens: 1 };
    const key = random.chance(0.2) ? `${hot}${sequence}` : hot;
    return { type: 'take', key, tokens: 1 + random.below(2) };
  },
  thinkTicks: ({ setting }) => (setting.isWithin ? [20, 24] : [0, 2]),
  isSuccess: (outcome, { key }) =>
    outcome.type === 'ok' && outcome.output === 'passed' && (key === hot || key.startsWith(ownKey)),
  // Above the limit a request may be denied, and a small table may have no room for its key.
  isError: ({ type }, _, { setting: { isWithin, keysMax }, phase, memory, now }) =>
    isWithin
      ? phase !== 'calm' || now > memory.refilledAt
      : type === 'info' || (type === 'fail' && keysMax > 3),
  survives: ['node down', 'network outage'],
  recoversFrom: ['packet loss', 'hung node'],
  // A local limiter sends no messages. With six runs for each fault, a network fault nearly always
  // meets shared ones.
  runs: 25,
  ticks: (drawn) => Math.max(200, graceTicks(drawn) + 100),
  timed: (drawn) => [withinLimit(drawn)],
  finalReads({ setting: { kind, share, burst }, stress }): readonly Take[] {
    // This stress run ends with a restart that halves the burst.
    const bucket = stress === 'far behind' ? burst / 2 : burst;
    const tokens = { shared: share, bucket, window: rate.tokens }[kind];
    return [{ type: 'take', key: hot, tokens }];
  },
  condition: allowanceReturns,
  stress: {
    extended: true,
    keepsRate: true,
    build: (options, drawn) => clusterOf({ ...settingOf(drawn), ...options }),
  },
  growth: { 'outage length': { setting: (drawn) => ({ ...drawn, keysMax: 3 }) } },
  bounds: {
    // The old report is repeated and may get nothing. The next one gets the tokens that have come
    // since.
    recoveryTicks: (drawn) => 3 * reportTicks + 2 + waitTicks(drawn),
    // One period until the report, and one until it has timed out.
    failoverTicks: (drawn) => duringOutage(drawn, 3 * reportTicks + askTicks(drawn)),
    starvationTicks: (drawn) => (drawn.isWithin ? waitTicks(drawn) : overLimit),
    errorRate: 0,
    errorRateWithFault: (drawn) => (drawn.isWithin ? duringOutage(drawn, 0) : 0),
    messagesPerTickAtRest: 0,
    openCallsAtRest: 0,
    // The number of recent keys varies.
    stateGrowth: { factor: 1.5, slackBytes: 500 },
    diskGrowth: { factor: 1.5, slackBytes: 500 },
  },
});
