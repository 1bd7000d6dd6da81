/** What SharedLimit.tla omits: the other keys, the size of the tables, the timers, and that nodes do respond. */
import { type NodeStep, type StepProperty, sameData, stepProperty } from 'lockstep/model';
import type { Limiter } from '../../impl/rate-limiter/limiter.ts';
import type { Message, Take } from '../../impl/rate-limiter/message.ts';
import type { Store } from '../../impl/rate-limiter/store.ts';
import { expectedTimers } from '../lib/expected-timers.ts';
import { outcomeIn } from '../lib/step-io.ts';
import { setupOf, tableOf } from './scopes.ts';

const atLimiter = ({ node, world }: NodeStep): boolean => setupOf(world).limiters.includes(node);
/** Leaves out the scopes of refine, whose timers stop at a bound. */
const isEndless = ({ node, world }: NodeStep): boolean =>
  node !== 'service' && setupOf(world).reportsMax === undefined;
const takeIn = ({ event }: NodeStep) => (event as { operation?: unknown }).operation as Take;
const messageIn = ({ event }: NodeStep) => (event as { message?: unknown }).message as Message;
const sentIn = ({ effects }: NodeStep): readonly unknown[] =>
  effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : []));

/** Whether the counts differ by exactly these amounts. A count of zero must have no entry. */
function changesBy(
  before: ReadonlyMap<string, number> | undefined,
  after: ReadonlyMap<string, number> | undefined,
  amounts: Iterable<readonly [string, number]>,
): boolean {
  const wanted = new Map(before ?? []);
  for (const [key, amount] of amounts) wanted.set(key, (wanted.get(key) ?? 0) + amount);
  const entries = [...wanted].filter(([, count]) => count !== 0);
  return entries.length === (after?.size ?? 0) && entries.every(([k, n]) => after?.get(k) === n);
}

function refusesOnlyInvalid(step: NodeStep): boolean | string {
  const { node, before, after, world } = step;
  const { key, tokens } = takeIn(step);
  const { locals, rate, share, keysMax } = setupOf(world);
  const kind = locals.find(([name]) => name === node)?.[1] ?? 'shared';
  const most = { bucket: rate.burst, window: rate.tokens, shared: share }[kind];
  const fits = tableOf(before).has(key) || tableOf(before).size < keysMax;
  const wanted = Number.isInteger(tokens) && tokens >= 1 && tokens <= most && fits ? 'ok' : 'fail';
  const outcome = outcomeIn(step);
  if (outcome?.type !== wanted) return `the outcome must be ${wanted}`;
  const hasPassed = outcome.type === 'ok' && outcome.output === 'passed';
  return hasPassed || sameData(before, after) || 'a request that did not pass is counted';
}

function spendsShareThenFallback(step: NodeStep<Limiter>): boolean | string {
  const { before, after, world } = step;
  const { key, tokens } = takeIn(step);
  const { share, alone } = setupOf(world);
  const isShare = (before.spent.get(key) ?? 0) + tokens <= share;
  const isFallback =
    !isShare && before.fallback !== undefined && (before.fallback.get(key) ?? 0) + tokens <= alone;
  const output = isShare || isFallback ? 'passed' : 'denied';
  if (!sameData(outcomeIn(step), { type: 'ok', output })) return `the answer must be ${output}`;
  return (
    changesBy(before.spent, after.spent, isShare ? [[key, tokens]] : []) &&
    changesBy(before.fallback, after.fallback, isFallback ? [[key, tokens]] : [])
  );
}

function reports(step: NodeStep<Limiter>): boolean {
  const { node: source, before, after } = step;
  const number = before.number + 1;
  const fresh = { type: 'Report', source, dest: 'store', number, tokens: [...before.spent] };
  const failsOpen = after.fallback?.size === 0;
  return (
    sameData(sentIn(step), [before.open ?? fresh]) && failsOpen === (before.open !== undefined)
  );
}

function appliesRefill(step: NodeStep<Limiter>): boolean {
  const { before, after } = step;
  const { number, tokens } = messageIn(step);
  if (number !== before.open?.number) return sameData(before, after);
  const returned = tokens.map(([key, amount]) => [key, -amount] as const);
  return changesBy(before.spent, after.spent, returned) && !after.open && !after.fallback;
}

function answersReport(step: NodeStep<Store>): boolean | string {
  const { before, after, world } = step;
  const { rate } = setupOf(world);
  const { source: dest, number, tokens: reported } = messageIn(step);
  const last = before.refills.get(dest);
  if (last !== undefined && number <= last.number)
    return sameData([after, sentIn(step)], [before, number === last.number ? [last] : []]);
  const missingIn = ({ buckets, now }: Store) =>
    new Map([...buckets].map(([key, fullAt]) => [key, fullAt - now * rate.tokens]));
  const tokens = reported.map(([key, spent]) => {
    const parts = rate.burst * rate.ticks - (missingIn(before).get(key) ?? 0);
    return [key, Math.min(spent, Math.floor(parts / rate.ticks))] as const;
  });
  const refill = { type: 'Refill', source: 'store', dest, number, tokens };
  if (!sameData(sentIn(step), [refill])) return `the refill must be ${JSON.stringify(tokens)}`;
  const costs = tokens.map(([key, amount]) => [key, amount * rate.ticks] as const);
  return changesBy(missingIn(before), missingIn(after), costs);
}

export const stepProperties: readonly StepProperty[] = [
  stepProperty(
    'a request is refused exactly if its amount is invalid or the table of keys is full',
    ({ event }) => event.type === 'call',
    refusesOnlyInvalid,
  ),
  stepProperty<Limiter>(
    'a request passes from the share of its key, or else from its fallback quota',
    (step) => atLimiter(step) && outcomeIn(step)?.type === 'ok',
    spendsShareThenFallback,
  ),
  stepProperty<Limiter>(
    'a limiter reports all keys, and repeats an unanswered report while it fails open',
    (step) => atLimiter(step) && step.event.type === 'timer' && isEndless(step),
    reports,
  ),
  stepProperty<Limiter>(
    'a limiter applies the refill of its open report to every key, and ignores others',
    (step) => atLimiter(step) && step.event.type === 'deliver',
    appliesRefill,
  ),
  stepProperty<Store>(
    'the store refills each key as far as its bucket allows, and answers a repeated report again',
    ({ node, event }) => node === 'store' && event.type === 'deliver',
    answersReport,
  ),
  stepProperty<Store>(
    'a tick of the store forgets exactly the buckets that have become full',
    ({ node, event }) => node === 'store' && event.type === 'timer',
    ({ before, after, world }) => {
      const parts = (before.now + 1) * setupOf(world).rate.tokens;
      const buckets = new Map([...before.buckets].filter(([, fullAt]) => fullAt > parts));
      return sameData(after, { ...before, now: before.now + 1, buckets });
    },
  ),
  expectedTimers('a timer runs exactly while a node tracks some key', isEndless, (state, step) => {
    if (tableOf(state).size === 0) return [];
    return atLimiter(step) ? [['report', setupOf(step.world).reportTicks]] : [['tick', 1]];
  }),
];
