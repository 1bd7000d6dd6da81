/**
 * What clients rely on. An answer includes every request that was flushed before the query, each
 * once, and only counted requests. Its quantile is within the relative error, and totals never
 * decrease.
 */
import type { Condition, NodeId, RecordedOperation, World } from 'lockstep/model';
import type { Answer, Ask, Count, Flush } from '../../impl/slo-alerting/message.ts';

type Violation = readonly [broken: string, words: string];

interface Counted extends Count {
  readonly host: NodeId;
  readonly at: number;
  /** When a flush covered it. */
  safe: number;
}

/** Every counted request. A flush returns how many of its host's latest requests are durable. */
export function countsIn({ history }: Pick<World, 'history'>): readonly Counted[] {
  const all: Counted[] = [];
  for (const { process: host, operation, invoke: at, return: end, outcome } of history) {
    const one = operation as Count | Flush;
    if (one.type === 'count' && outcome?.type !== 'fail')
      for (let i = 0; i < one.requests; i++)
        all.push({ ...one, host, at, safe: Number.POSITIVE_INFINITY });
    if (one.type !== 'flush' || outcome?.type !== 'ok') continue;
    const mine = all.filter((count) => count.host === host);
    for (const count of mine.slice(mine.length - (outcome.output as number)))
      count.safe = Math.min(count.safe, end ?? 0);
  }
  return all;
}

const isAsked = ({ operation, outcome }: RecordedOperation) =>
  (operation as Ask).type === 'ask' && outcome?.type === 'ok';

const answerOf = ({ outcome }: RecordedOperation) =>
  (outcome as { readonly output: Answer }).output;

export const countedWithin = (error: number): Condition => ({
  name: 'counted exactly once',
  judge({ world }) {
    const asked = world.history.filter(isAsked);
    const all = countsIn(world);
    const wrong = asked.flatMap((one) => [
      ...wrongNumbers(all, one),
      ...wrongTime(all, one, error),
      ...fewerThanBefore(asked, one),
    ])[0];
    if (wrong === undefined) return { verdict: 'ok' };
    const [broken, words] = wrong;
    return { verdict: 'violation', broken, words };
  },
});

/** The requests that an answer must include, and those that it may include. */
function boundsOf(
  counts: readonly Counted[],
  { operation, invoke, return: end = 0 }: RecordedOperation,
) {
  const { service } = operation as Ask;
  const all = counts.filter((count) => count.service === service);
  return {
    sure: all.filter(({ safe }) => safe < invoke),
    perhaps: all.filter(({ at, safe }) => at < end && safe >= invoke),
  };
}

function wrongNumbers(counts: readonly Counted[], one: RecordedOperation): readonly Violation[] {
  const { sure, perhaps } = boundsOf(counts, one);
  const { requests, bad } = answerOf(one);
  const check = (what: string, answered: number, isOf: (count: Counted) => boolean) => {
    const least = sure.filter(isOf).length;
    const most = least + perhaps.filter(isOf).length;
    const words = `${one.process} was answered ${answered} ${what}, not ${least} to ${most}`;
    if (answered < least) return [['flushed requests are in the total', words] as const];
    return answered > most ? [['nothing is counted twice', words] as const] : [];
  };
  return [
    ...check('requests', requests, () => true),
    ...check('bad requests', bad, (count) => count.bad),
  ];
}

/** The latency must be possible for some choice of the optional requests. */
function wrongTime(
  counts: readonly Counted[],
  one: RecordedOperation,
  error: number,
): readonly Violation[] {
  const { sure, perhaps } = boundsOf(counts, one);
  const { requests, time } = answerOf(one);
  const { share } = one.operation as Ask;
  const ascending = perhaps.map((count) => count.time).sort((a, b) => a - b);
  const more = requests - sure.length;
  const quantileWith = (others: readonly number[]) =>
    [...sure.map((count) => count.time), ...others]
      .sort((a, b) => a - b)
      .at(Math.max(0, Math.ceil(share * requests) - 1));
  const least = quantileWith(ascending.slice(0, more));
  const most = quantileWith(ascending.slice(ascending.length - more));
  if (time === null && requests === 0) return [];
  const isRight =
    time !== null &&
    time >= (least ?? 0) * (1 - error) - rounding &&
    time <= (most ?? 0) * (1 + error) + rounding;
  const words = `${one.process} was answered ${time}, not ${least} to ${most}`;
  return isRight ? [] : [['quantiles are within the relative error', words]];
}

const rounding = 1e-6;

function fewerThanBefore(
  asked: readonly RecordedOperation[],
  one: RecordedOperation,
): readonly Violation[] {
  const { service } = one.operation as Ask;
  const before = asked.filter(
    ({ operation, return: end = 0 }) => (operation as Ask).service === service && end < one.invoke,
  );
  const most = Math.max(0, ...before.map((other) => answerOf(other).requests));
  const { requests } = answerOf(one);
  return requests >= most
    ? []
    : [['totals never fall', `${one.process} was answered ${requests} requests, after ${most}`]];
}
