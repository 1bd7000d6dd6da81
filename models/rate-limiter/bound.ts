/**
 * The condition that users of a limit rely on: for every key, no interval exceeds its bound.
 * Without a clock, timers fire at any time, so the length of an interval is the least that its
 * timers need.
 */
import type { Applied, Condition, FinishedRun } from 'lockstep/model';
import type { Setting, Take } from '../../impl/rate-limiter/message.ts';
import { elapsedIn } from '../lib/clocks.ts';
import { answerIn, notExact } from './exact.ts';

type Limits = Pick<Setting, 'limiters' | 'locals' | 'rate' | 'share' | 'alone' | 'reportTicks'>;

/** The most tokens of a key that may pass in `ticks`, if limiters crash this often. */
function mostIn(ticks: number, crashes: number, limits: Limits): number {
  const { limiters, rate, share, alone, reportTicks } = limits;
  // The first tick of the store may come at once, and so may a limiter's first fallback quota.
  const ofStore = rate.burst + ((ticks + 1) * rate.tokens) / rate.ticks;
  const ofEach = share + alone * (2 + Math.floor(ticks / reportTicks));
  return Math.floor(ofStore) + limiters.length * ofEach + crashes * share;
}

export function withinBound(limits: Limits): Condition {
  return {
    name: 'within the limit',
    needsSteps: true,
    judge: ({ steps }) => {
      const broken = tooMany(steps, limits) ?? notExact(steps, limits);
      return broken === undefined ? { verdict: 'ok' } : { verdict: 'violation', ...broken };
    },
  };
}

type Broken = { readonly broken: string; readonly words: string } | undefined;

function tooMany(steps: FinishedRun['steps'], limits: Limits): Broken {
  for (const [start, first] of steps.entries()) {
    const key = limits.limiters.includes(first.node) ? passedIn(first)?.key : undefined;
    if (key === undefined) continue;
    let passed = 0;
    let crashes = 0;
    for (const { step, ticks } of timed(steps.slice(start))) {
      const taken = limits.limiters.includes(step.node) ? passedIn(step) : undefined;
      if (taken?.key === key) passed += taken.tokens;
      if (hasCrashed(step, limits)) crashes += 1;
      const most = mostIn(ticks, crashes, limits);
      if (passed <= most) continue;
      const words = `${passed} tokens of ${JSON.stringify(key)} passed in ${ticks} ticks, but the bound is ${most}`;
      return { broken: 'within the limit', words };
    }
  }
  return undefined;
}

/** The steps, each with the least time since the first one. A timer never fires early. */
function* timed(steps: readonly Applied[]) {
  const due = new Map<string, number>();
  let ticks = 0;
  for (const step of steps) {
    const { event, node, effects } = step;
    ticks += elapsedIn([step]);
    if (event.type === 'timer') ticks = Math.max(ticks, due.get(`${event.timer} ${node}`) ?? 0);
    for (const effect of effects)
      if (effect.kind === 'setTimer') due.set(`${effect.timer} ${node}`, ticks + effect.ticks);
    yield { step, ticks };
  }
}

function passedIn({ event, effects }: Applied): Take | undefined {
  return event.type === 'call' && answerIn(effects) === 'passed'
    ? (event.operation as Take)
    : undefined;
}

function hasCrashed({ node, before, after }: Applied, { limiters }: Limits): boolean {
  const isUp = (world: Applied['before']) => world.nodes.get(node)?.up === true;
  return limiters.includes(node) && isUp(before) && !isUp(after);
}
