/**
 * What clients rely on. An answer has all that was flushed before it was asked for, each request once, and nothing that was not counted. Its
 * quantile is that of such requests, but for the error. And no later answer has less.
 */
import type { Condition, NodeId, RecordedOperation, World } from 'lockstep/model';
import type { Answer, Ask, Count, Flush } from '../../impl/slo-alerting/message.ts';
import { error } from './scopes.ts';

type Wrong = readonly [broken: string, words: string];

interface Counted extends Count {
  readonly host: NodeId;
  readonly at: number;
  /** When its host was told that it is safe. */
  safe: number;
}

/** Every request that a host has counted for any service. A flush tells how many of the last ones are safe. */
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

export const counted: Condition = {
  name: 'counted exactly once',
  judge({ world }) {
    const asked = world.history.filter(isAsked);
    const all = countsIn(world);
    const wrong = asked.flatMap((one) => [
      ...wrongNumbers(all, one),
      ...wrongTime(all, one),
      ...fewerThanBefore(asked, one),
    ])[0];
    if (wrong === undefined) return { verdict: 'ok' };
    const [broken, words] = wrong;
    return { verdict: 'violation', broken, words };
  },
};

/** What has to be in an answer, and what can be. */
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

function wrongNumbers(counts: readonly Counted[], one: RecordedOperation): readonly Wrong[] {
  const { sure, perhaps } = boundsOf(counts, one);
  const { requests, bad } = answerOf(one);
  const check = (what: string, told: number, isOf: (count: Counted) => boolean) => {
    const least = sure.filter(isOf).length;
    const most = least + perhaps.filter(isOf).length;
    const words = `${one.process} was told of ${told} ${what}, not ${least} to ${most}`;
    if (told < least) return [['what was flushed is in the total', words] as const];
    return told > most ? [['nothing is counted twice', words] as const] : [];
  };
  return [
    ...check('requests', requests, () => true),
    ...check('bad requests', bad, (count) => count.bad),
  ];
}

/** Whichever requests the answer is made of, its time lies between these two. */
function wrongTime(counts: readonly Counted[], one: RecordedOperation): readonly Wrong[] {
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
  const words = `${one.process} was told ${time}, not ${least} to ${most}`;
  return isRight ? [] : [['quantiles are right but for the error', words]];
}

const rounding = 1e-6;

function fewerThanBefore(
  asked: readonly RecordedOperation[],
  one: RecordedOperation,
): readonly Wrong[] {
  const { service } = one.operation as Ask;
  const before = asked.filter(
    ({ operation, return: end = 0 }) => (operation as Ask).service === service && end < one.invoke,
  );
  const most = Math.max(0, ...before.map((other) => answerOf(other).requests));
  const { requests } = answerOf(one);
  return requests >= most
    ? []
    : [['totals never fall', `${one.process} was told of ${requests} requests, after ${most}`]];
}
