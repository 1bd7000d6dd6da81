/**
 * Checks each answer of a local limiter against a definition that keeps the whole log. Time is the
 * limiter's monotonic clock.
 */
import { type Applied, keyOf, timeOf } from 'lockstep/model';
import type { Rate } from '../../impl/rate-limiter/bucket.ts';
import type { Answer, Setting, Take } from '../../impl/rate-limiter/message.ts';
import { outcomeIn } from '../lib/step-io.ts';

interface Passed extends Take {
  readonly at: number;
}

/** The tokens that passed between two ticks, inclusive. */
function between(passed: readonly Passed[], from: number, to: number): number {
  const within = passed.filter(({ at }) => from <= at && at <= to);
  return within.reduce((sum, { tokens }) => sum + tokens, 0);
}

/**
 * `RateLimit!HasRoom`: no interval that ends now would exceed the burst plus the rate times its
 * length.
 */
function hasRoom(passed: readonly Passed[], now: number, wanted: number, rate: Rate): boolean {
  const { tokens, ticks, burst } = rate;
  return [now, ...passed.map(({ at }) => at)].every(
    (start) =>
      (between(passed, start, now) + wanted) * ticks <= burst * ticks + (now - start) * tokens,
  );
}

function bucketAnswer(passed: readonly Passed[], now: number, wanted: number, rate: Rate): Answer {
  // An empty bucket is full after this time. A request for more than a burst fails, so no wait is
  // longer.
  const longest = Math.ceil((rate.burst * rate.ticks) / rate.tokens);
  const waits = Array.from({ length: longest + 1 }, (_, wait) => wait);
  const wait = waits.find((ticks) => hasRoom(passed, now + ticks, wanted, rate)) ?? longest;
  return wait === 0 ? 'passed' : { wait };
}

function windowAnswer(passed: readonly Passed[], now: number, wanted: number, rate: Rate): Answer {
  const { tokens, ticks } = rate;
  const start = now - (now % ticks);
  const left = between(passed, start - ticks, start - 1) * (ticks - (now - start));
  const all = left + (between(passed, start, now) + wanted) * ticks;
  return all <= tokens * ticks ? 'passed' : 'denied';
}

/** The first wrong answer. */
export function notExact(
  steps: readonly Applied[],
  { locals, rate }: Pick<Setting, 'locals' | 'rate'>,
): { readonly broken: string; readonly words: string } | undefined {
  for (const [local, by] of locals) {
    const answerOf = by === 'bucket' ? bucketAnswer : windowAnswer;
    let passed: readonly Passed[] = [];
    for (const { node, event, before, after, effects } of steps) {
      if (node !== local) continue;
      const now = timeOf(before, node).monotonic;
      if (after.nodes.get(node)?.up !== true) passed = [];
      const answer = answerIn(effects);
      if (event.type !== 'call' || answer === undefined) continue;
      const wanted = event.operation as Take;
      const ofKey = passed.filter(({ key }) => key === wanted.key);
      const right = keyOf(answerOf(ofKey, now, wanted.tokens, rate));
      if (keyOf(answer) !== right) {
        const words = `${node} answers ${keyOf(answer)} to ${keyOf(wanted)}, and not ${right}`;
        return { broken: 'exact', words };
      }
      if (answer === 'passed') passed = [...passed, { ...wanted, at: now }];
    }
  }
  return undefined;
}

/** The answer to a call, or undefined if the call failed. */
export function answerIn(effects: Applied['effects']): Answer | undefined {
  const outcome = outcomeIn({ effects });
  return outcome?.type === 'ok' ? (outcome.output as Answer) : undefined;
}
