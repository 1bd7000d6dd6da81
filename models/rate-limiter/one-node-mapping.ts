/**
 * The mappings to TokenBucket.tla and SlidingWindow.tla, for a service that calls the algorithm and
 * logs what passes in each tick.
 */
import { defineSignature, type Program, type Protocol, type World } from 'lockstep/model';
import { setTimer } from '../../impl/lib/effects.ts';
import { full } from '../../impl/rate-limiter/bucket.ts';
import * as slidingWindow from '../../impl/rate-limiter/sliding-window.ts';
import * as tokenBucket from '../../impl/rate-limiter/token-bucket.ts';

interface Service<Count> {
  readonly now: number;
  readonly count: Count;
  readonly passed: readonly number[];
}

/** The constants of MCTokenBucket.cfg and MCSlidingWindow.cfg. */
const rate = { tokens: 3, ticks: 4, burst: 3 };

function service<Count>(
  first: Count,
  take: (count: Count, now: number, wanted: number, limit: typeof rate) => Count | undefined,
  ticksMax: number,
): Protocol {
  const tick = setTimer('tick', 1);
  const program: Program<Service<Count>, never, never, never, number> = {
    start: () => ({ state: { now: 0, count: first, passed: [0] }, effects: [tick] }),
    receive: () => undefined,
    input(state, wanted) {
      const { now } = state;
      const count = take(state.count, now, wanted, rate);
      if (count === undefined) return undefined;
      const passed = state.passed.with(now, (state.passed[now] ?? 0) + wanted);
      return { state: { now, count, passed }, effects: [] };
    },
    timeout: ({ now, count, passed }) => ({
      state: { now: now + 1, count, passed: [...passed, 0] },
      effects: now + 1 < ticksMax ? [tick] : [],
    }),
  };
  return { name: 'service', nodes: ['service'], clients: [], program: () => program };
}

const stateOf = <Count>({ nodes }: World) => nodes.get('service')?.state as Service<Count>;
const actions = { Take: ['n'], Tick: [] } as const;
const rules = {
  input: ({ event }: { readonly event: { readonly input: unknown } }) =>
    ['Take', event.input] as const,
  timer: () => ['Tick'] as const,
};

export const tokenBucketScope = {
  config: 'MCTokenBucket.cfg',
  protocol: service(full, tokenBucket.take, 6),
  mapping: defineSignature({
    module: 'TokenBucket',
    variables: ['now', 'fullAt', 'passed'],
    actions,
  }).mapping({
    strict: true,
    abstraction(world) {
      const { now, count: fullAt, passed } = stateOf<number>(world);
      return { now, fullAt, passed };
    },
    actions: rules,
  }),
};

export const slidingWindowScope = {
  config: 'MCSlidingWindow.cfg',
  protocol: service(slidingWindow.unused, slidingWindow.take, 9),
  mapping: defineSignature({
    module: 'SlidingWindow',
    variables: ['at', 'before', 'current', 'passed'],
    actions,
  }).mapping({
    strict: true,
    abstraction(world) {
      const { now, count, passed } = stateOf<slidingWindow.Windows>(world);
      const { before, current } = slidingWindow.windowsAt(count, now, rate);
      return { at: now % rate.ticks, before, current, passed };
    },
    actions: rules,
  }),
};
