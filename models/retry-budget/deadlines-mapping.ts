/** The mapping from deadline-chain.ts to specs/retry-budget/Deadlines.tla. */
import { defineSignature, type World } from 'lockstep/model';
import type { FrontState } from '../../impl/retry-budget/front.ts';
import { type Chain, type ChainInput, services } from './deadline-chain.ts';

const spec = defineSignature({
  module: 'Deadlines',
  variables: ['now', 'deadline', 'request', 'giveUp', 'spare', 'backingOff'],
  actions: {
    Call: ['timeout'],
    Forward: [],
    Enqueue: [],
    Refuse: [],
    BackOff: ['ticks'],
    Retry: [],
    Expire: ['i'],
    Tick: [],
  },
});

const unset = -1;
const chainOf = ({ nodes }: World) => nodes.get('chain')?.state as Chain;
const indexOf = (node: string): number => services.indexOf(node) + 1;

export const deadlinesMapping = spec.mapping({
  strict: true,
  abstraction(world) {
    const { now, deadline = unset, states, timers, request } = chainOf(world);
    const [call] = (states.get('front') as FrontState).calls.values();
    const { dest = '', left = 0, delay = 0 } = request ?? {};
    return {
      now,
      deadline,
      request: { to: indexOf(dest), left, delay },
      giveUp: services.map((node) => timers.get(node)?.due ?? unset),
      spare: call?.left ?? 0,
      backingOff: call?.awaited.length === 0,
    };
  },
  actions: {
    input({ event, before, after }) {
      const given = event.input as ChainInput;
      const old = chainOf(before);
      const { now, timers, request } = chainOf(after);
      if (given.type === 'call') return ['Call', given.left];
      if (given.type === 'fire') {
        const due = timers.get(given.node)?.due;
        if (due === undefined) return ['Expire', indexOf(given.node)];
        return request === old.request ? ['BackOff', due - now] : ['Retry'];
      }
      if (given.type === 'tick') return ['Tick'];
      if (request !== undefined) return ['Forward'];
      return timers.has(old.request?.dest ?? '') ? ['Enqueue'] : ['Refuse'];
    },
  },
});
