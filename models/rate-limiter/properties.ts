/**
 * What SharedLimit.tla omits: the other keys, the size of the tables, durations, and that nothing
 * is denied needlessly.
 */
import {
  durableBeforeSent,
  type NodeChecks,
  type NodeId,
  type NodeStep,
  sameData,
  setupOf,
  stepProperty,
  timerBounds,
  within,
} from 'lockstep/model';
import type { Limiter } from '../../impl/rate-limiter/limiter.ts';
import type { Message, Take } from '../../impl/rate-limiter/message.ts';
import type { Store } from '../../impl/rate-limiter/store.ts';
import { messageReaders, outcomeIn } from '../lib/step-io.ts';
import { answerIn } from './exact.ts';
import { type Setup, tableOf } from './scopes.ts';

const { received, sent } = messageReaders<Message & ({ type: 'Report' } | { type: 'Refill' })>();
const takeIn = ({ event }: NodeStep) => (event as { operation?: unknown }).operation as Take;

function refusesOnlyInvalid(step: NodeStep): boolean | string {
  const { node, before, after, world } = step;
  const { key, tokens } = takeIn(step);
  const { locals, rate, share, keysMax } = setupOf<Setup>(world);
  const kind = locals.find(([name]) => name === node)?.[1] ?? 'shared';
  const most = { bucket: rate.burst, window: rate.tokens, shared: share }[kind];
  const fits = tableOf(before).has(key) || tableOf(before).size < keysMax;
  const wanted = Number.isInteger(tokens) && tokens >= 1 && tokens <= most && fits ? 'ok' : 'fail';
  const outcome = outcomeIn(step);
  if (outcome?.type !== wanted) return `the outcome must be ${wanted}`;
  const hasPassed = outcome.type === 'ok' && outcome.output === 'passed';
  return hasPassed || sameData(before, after) || 'a request that did not pass is counted';
}

function hasAllowance(step: NodeStep<Limiter>, { share, alone }: Setup): boolean {
  const { spent, fallback } = step.before;
  const { key, tokens } = takeIn(step);
  return (
    (spent.get(key) ?? 0) + tokens <= share ||
    (fallback !== undefined && (fallback.get(key) ?? 0) + tokens <= alone)
  );
}

function chargesEachKey(step: NodeStep<Store>, { rate }: Setup): boolean {
  const granted = new Map(sent(step, 'Refill')[0]?.tokens);
  const isRepeated = sameData(step.before, step.after);
  return (
    isRepeated ||
    (received(step, 'Report')?.tokens ?? []).every(([key, spent]) => {
      const [was, is] = [step.before, step.after].map(({ buckets }) =>
        Math.max(0, (buckets.get(key) ?? 0) - step.after.now * rate.tokens),
      ) as [number, number];
      const tokens = granted.get(key) ?? 0;
      const left = rate.burst - is / rate.ticks;
      return is - was === tokens * rate.ticks && left >= 0 && (tokens === spent || left < 1);
    })
  );
}

export function checks(setup: Setup): NodeChecks {
  const { limiters, reportTicks } = setup;
  const isLimiter = (_: unknown, node: NodeId): boolean => limiters.includes(node);
  return {
    stepProperties: [
      stepProperty(
        'a request is refused exactly if its amount is invalid or the table of keys is full',
        ({ event }) => event.type === 'call',
        refusesOnlyInvalid,
      ),
      stepProperty<Limiter>(
        'a request passes exactly if the share or the fallback quota of its key has room',
        (step) => limiters.includes(step.node) && outcomeIn(step)?.type === 'ok',
        (step) => hasAllowance(step, setup) === (answerIn(step.effects) === 'passed'),
      ),
      stepProperty<Store>(
        'the store refills each key as far as its bucket allows, and charges it for that',
        (step) => received(step, 'Report') !== undefined,
        (step) => chargesEachKey(step, setup),
      ),
      // A short wait for the reply would raise the fallback quota.
      timerBounds({ report: [reportTicks, Infinity] }, (step) => sent(step, 'Report').length > 0),
      durableBeforeSent(),
    ],
    timed: [
      within('a limiter that has spent tokens reports in every period', {
        appliesTo: isLimiter,
        pending: (state) => tableOf(state).size > 0,
        closes: (step) => sent(step, 'Report').length > 0,
        ticks: reportTicks,
      }),
      within<Store>('the clock of a bucket or window runs while it has keys', {
        appliesTo: (state, node) => !isLimiter(state, node),
        pending: (state) => tableOf(state).size > 0 && state.now,
        ticks: 1,
      }),
    ],
  };
}
